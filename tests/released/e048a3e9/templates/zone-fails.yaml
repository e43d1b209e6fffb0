# Does a cluster in three zones survive the loss of one?
# Change this first: min.insync.replicas: 3.
# A run fails if it exceeds the limit in `expect`. `faultline lint --keys` lists every key.
version: 1
rules: kafka-4.4
placement_seed: seed
cluster:
  brokers: [{id: b1, rack: a}, {id: b2, rack: b}, {id: b3, rack: c}]
topics:
  orders: {partitions: 6, replication: 3, config: {min.insync.replicas: 2}}
clients:
  - {id: shop, type: producer, topic: orders, rate: 20/s, acks: all}
  - {id: billing, count: 2, type: consumer, topic: orders, config: {group.id: billing, auto.offset.reset: earliest}}
faults:
  timeline:
    - {at: 10s, kind: power_loss, rack: a, restart_after: 90s}
until: {time: 110s, settle: 60s}
expect: {write_stall_max: 45s}
