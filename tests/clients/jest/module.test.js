// SPDX-License-Identifier: Apache-2.0
// The Node module under Jest without any configuration, with KafkaJS as the client.
const { readFileSync } = require('node:fs')
const { start } = require('faultline')
const { Kafka, logLevel } = require('kafkajs')

jest.setTimeout(120_000)
let cluster
afterEach(() => cluster.close())

const connect = (more) => new Kafka({ brokers: cluster.addresses, ssl: cluster.ssl, sasl: cluster.sasl, logLevel: logLevel.NOTHING, ...more })

test.each([['SSL', 1], ['SASL_PLAINTEXT', 1], ['SASL_SSL', 3]])('waits for records and a group with %s', async (security, brokers) => {
  cluster = await start({ brokers, security, config: { 'group.initial.rebalance.delay.ms': 0, 'offsets.topic.num.partitions': 1 } })
  const written = cluster.waitForRecords('orders', 2)
  const producer = connect().producer()
  await producer.connect()
  await producer.send({ topic: 'orders', messages: [{ value: 'one' }, { value: 'two' }] })
  await producer.disconnect()
  await written
  await expect(cluster.waitForRecords('orders', 3, { timeout: 0 })).rejects.toThrow('orders has 2 of 3 records')
  await expect(cluster.waitForGroup('billing', 'orders', { timeout: 0 })).rejects.toThrow('has not caught up')
  const values = []
  const consumer = connect().consumer({ groupId: 'billing', maxWaitTimeInMs: 100 })
  await consumer.subscribe({ topic: 'orders', fromBeginning: true })
  await consumer.run({ eachMessage: async ({ message }) => values.push(String(message.value)) })
  await cluster.waitForGroup('billing', 'orders')
  expect(values).toEqual(['one', 'two'])
  await consumer.disconnect()
})

test('a wrong password is rejected', async () => {
  cluster = await start({ security: 'SASL_SSL' })
  const admin = connect({ sasl: { ...cluster.sasl, password: 'wrong' }, retry: { retries: 0 } }).admin()
  await expect(admin.connect()).rejects.toThrow(/authentication failed/i)
  await admin.disconnect()
})

test('no unknown option is ignored', async () => {
  cluster = await start()
  await expect(start({ broker: 3 })).rejects.toThrow('unknown option broker')
  await expect(start(3)).rejects.toThrow('expected an object')
  await expect(start({ config: ['num.partitions=4'] })).rejects.toThrow('expected an object')
  await expect(start({ security: 'TLS' })).rejects.toThrow('did not start')
  await expect(cluster.fail('Produce', 'disconnect', { time: 2 })).rejects.toThrow('unknown key "time"')
  await expect(cluster.broker(1).fail('Produce', 'disconnect', 2)).rejects.toThrow('expected an object')
  await expect(cluster.waitForRecords('orders', 1, { seconds: 1 })).rejects.toThrow('unknown option seconds')
})

test('the declarations have exactly the members of the classes', async () => {
  cluster = await start()
  const text = readFileSync(require.resolve('faultline').replace(/js$/, 'd.ts'), 'utf8')
  for (const object of [cluster, cluster.broker(1)]) {
    const body = text.split(`export class ${object.constructor.name} `)[1].split('\n}')[0]
    const declared = [...body.matchAll(/^ {2}(?:readonly |private )?(\w+)/gm)].map((each) => each[1])
    expect(declared.sort()).toEqual([...Object.keys(object), ...Object.getOwnPropertyNames(Object.getPrototypeOf(object))].sort())
  }
})
