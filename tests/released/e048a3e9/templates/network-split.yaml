# What is lost if a leader is cut off from the other brokers?
# Change this first: acks: 1.
# A run fails if it exceeds the limit in `expect`. `faultline lint --keys` lists every key.
version: 1
rules: kafka-4.4
cluster: {brokers: 3}
topics:
  orders: {partitions: 6, replication: 3, config: {min.insync.replicas: 2}}
clients:
  - {id: shop, type: producer, topic: orders, rate: 20/s, acks: all}
faults:
  timeline:
    - {at: 10s, kind: partition, groups: [[b1], [b2, b3]], for: 30s}
until: {time: 50s, settle: 60s}
expect: {write_stall_max: 60s}
