// SPDX-License-Identifier: Apache-2.0
// The declarations of the Node module fit KafkaJS, and reject mistakes. This file is only compiled.
import { type Broker, start } from 'faultline'
import { Kafka } from 'kafkajs'

export async function connect(): Promise<Kafka> {
  const cluster = await start({ brokers: 3, security: 'SASL_SSL', config: { 'num.partitions': 4 } })
  const leader: Broker = await cluster.leader('orders')
  await leader.fail('Produce', 'delay', { times: 2, delay_ms: 5 })
  await cluster.waitForRecords('orders', (await cluster.triggered()).length, { timeout: 100 })
  // @ts-expect-error: there is no such option
  await start({ broker: 3 })
  // @ts-expect-error: the topic is missing
  await cluster.waitForGroup('billing')
  return new Kafka({ brokers: cluster.addresses, ssl: cluster.ssl, sasl: cluster.sasl })
}
