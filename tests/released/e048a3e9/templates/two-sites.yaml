# Does a cluster at two sites survive the loss of one?
# Change this first: the rack that fails: north has most of the controllers.
# A run fails if it exceeds the limit in `expect`. `faultline lint --keys` lists every key.
version: 1
rules: kafka-4.4
placement_seed: seed
cluster:
  brokers: [{id: b1, rack: north}, {id: b2, rack: north}, {id: b3, rack: south}, {id: b4, rack: south}]
  controllers: [{id: k1, rack: north}, {id: k2, rack: north}, {id: k3, rack: south}]
  config: {offsets.topic.replication.factor: 4}
topics:
  orders: {partitions: 6, replication: 4, config: {min.insync.replicas: 2}}
clients:
  - {id: shop, type: producer, topic: orders, rate: 20/s, acks: all}
  - {id: billing, count: 2, type: consumer, topic: orders, config: {group.id: billing, auto.offset.reset: earliest}}
faults:
  timeline:
    - {at: 10s, kind: power_loss, rack: south, restart_after: 90s}
until: {time: 110s, settle: 60s}
expect: {write_stall_max: 45s}
