version: 1
written_by: "0.8.0"
name: scenario-shrunk
symptom: reordered
until: {time: 2s, settle: 5s}
schedule: fifo
cluster: {brokers: [b1, b2, b3, b4]}
topics: {mails: {}, orders: {}}
clients: [{id: shop, type: producer, topic: orders, rate: 1/s, arrivals: even, acks: "1"}]
faults: {timeline: [{kind: power_loss, at: 1s, role: "leader of mails-0"}]}
placement_seed: 7
rules: kafka-4.4
