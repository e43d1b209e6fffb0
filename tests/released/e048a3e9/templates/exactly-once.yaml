# Is each record processed exactly once if the processor dies?
# Change this first: restart_after of the processor: 70s.
# A run fails if it exceeds the limit in `expect`. `faultline lint --keys` lists every key.
version: 1
rules: kafka-4.4
cluster: {brokers: 3}
topics:
  orders: {partitions: 6, replication: 3, config: {min.insync.replicas: 2}}
  invoices: {partitions: 3, replication: 3, config: {min.insync.replicas: 2}}
clients:
  - {id: shop, type: producer, topic: orders, rate: 20/s, acks: all}
  - {id: billing, type: processor, topic: orders, to: invoices, config: {group.id: billing, auto.offset.reset: earliest}}
  - {id: mail, type: consumer, topic: invoices, config: {isolation.level: read_committed, auto.offset.reset: earliest}}
faults:
  timeline:
    - {between: [10s, 15s], kind: kill, node: billing, restart_after: 2s}
    - {at: 80s, kind: kill, node: b1, restart_after: 15s}
until: {time: 100s, settle: 60s}
expect: {read_stall_max: 60s}
