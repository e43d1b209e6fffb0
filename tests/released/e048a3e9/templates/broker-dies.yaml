# How long do writes stop if a broker dies?
# Change this first: kind: power_loss, which closes no connection.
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
    - {at: 10s, kind: kill, node: b1, restart_after: 60s}
until: {time: 80s, settle: 60s}
expect: {write_stall_max: 20s}
