# Do clients notice a rolling restart?
# Change this first: restart_after: 45s, so that two brokers are down at once.
# A run fails if it exceeds the limit in `expect`. `faultline lint --keys` lists every key.
version: 1
rules: kafka-4.4
cluster: {brokers: 3}
topics:
  orders: {partitions: 6, replication: 3, config: {min.insync.replicas: 2}}
clients:
  - {id: shop, type: producer, topic: orders, rate: 20/s, acks: all}
  - {id: billing, count: 2, type: consumer, topic: orders, config: {group.id: billing, auto.offset.reset: earliest}}
faults:
  timeline:
    - {at: 10s, kind: stop, node: b1, restart_after: 15s}
    - {at: 40s, kind: stop, node: b2, restart_after: 15s}
    - {at: 70s, kind: stop, node: b3, restart_after: 15s}
until: {time: 100s, settle: 60s}
expect: {write_stall_max: 10s}
