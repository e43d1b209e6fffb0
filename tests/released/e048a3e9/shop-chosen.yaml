version: 1
written_by: "0.8.0"
name: shop
until: {time: 90s, settle: "1m"}
scale: auto
cluster:
  brokers:
    - {id: b1, rack: a}
    - {id: b2, rack: b}
    - {id: b3, rack: c}
    - {id: b4, rack: a}
    - {id: b5, rack: b}
    - {id: b6, rack: c}
  controllers: [{id: k1, rack: a}, {id: k2, rack: b}, {id: k3, rack: c}]
  config: {min.insync.replicas: 2}
  disk: {capacity: "4TB", throughput: "250MB"}
  network: {card: "125MB"}
topics:
  clicks:
    partitions: 4
    replication: 3
    replicas: [[b1, b2, b6], [b5, b3, b4], [b6, b1, b2], [b4, b5, b3]]
    config: {retention.ms: 86400000}
  orders:
    partitions: 5
    replication: 3
    replicas: [[b5, b6, b4], [b3, b1, b2], [b4, b5, b6], [b2, b3, b1], [b6, b4, b5]]
    config: {retention.ms: 604800000}
  payments: {partitions: 2, replication: 3, replicas: [[b1, b2, b3], [b5, b6, b4]], config: {retention.ms: 2592000000}}
clients:
  - {id: shop1, type: producer, topic: orders, start: 10s, rate: 400/s, keys: {count: 100000}, value_size: "2kB"}
  - {id: shop2, type: producer, topic: orders, start: 10s, rate: 400/s, keys: {count: 100000}, value_size: "2kB"}
  - {id: web1, type: producer, topic: clicks, start: 10s, rate: 2000/s, keys: {distribution: none}, value_size: "8kB", batch_size: 131072}
  - {id: web2, type: producer, topic: clicks, start: 10s, rate: 2000/s, keys: {distribution: none}, value_size: "8kB", batch_size: 131072}
  - {id: till, type: producer, topic: payments, start: 10s, rate: 200/s, keys: {count: 5000}, value_size: "1kB"}
  - {id: billing1, type: consumer, topic: orders, record_time: 4ms, config: {group.id: billing}}
  - {id: billing2, type: consumer, topic: orders, record_time: 4ms, config: {group.id: billing}}
  - {id: stats, type: consumer, topic: clicks, config: {group.id: stats}}
  - {id: ledger, type: consumer, topic: payments, record_time: 5ms, config: {group.id: ledger}}
  - {id: billing3, type: consumer, topic: orders, record_time: 4ms, config: {group.id: billing}}
  - {id: billing4, type: consumer, topic: orders, record_time: 4ms, config: {group.id: billing}}
  - {id: billing5, type: consumer, topic: orders, record_time: 4ms, config: {group.id: billing}}
  - {id: ledger2, type: consumer, topic: payments, record_time: 5ms, config: {group.id: ledger}}
faults: {timeline: [{kind: power_loss, at: 20s, rack: a, restart_after: 70s}]}
placement_seed: seed
rules: kafka-4.4
rules_on: [first_batch_goes_alone]
expect: {write_stall_max: 35s, read_stall_max: 35s, lost_max: 0}
