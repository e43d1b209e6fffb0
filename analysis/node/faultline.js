// SPDX-License-Identifier: Apache-2.0
// Starts Kafka-compatible brokers for a test, and makes them fail:
//
//   const cluster = await start({ brokers: 3, config: { 'num.partitions': 4 } })
//   const kafka = new Kafka({ brokers: cluster.addresses })
//   await (await cluster.leader('orders')).kill()
//   await cluster.close()
//
// It runs the program faultline-broker, which is beside $FAULTLINE or on the PATH. If there is none, it starts the container image
// that $FAULTLINE_IMAGE names. faultline.d.ts describes each call.

'use strict' // CommonJS, because Jest loads no ES modules by default. `import` works, too.

const { spawn } = require('node:child_process')
const { accessSync, constants } = require('node:fs')
const { request } = require('node:http')
const { createServer } = require('node:net')
const { delimiter, dirname, join } = require('node:path')
const { createInterface } = require('node:readline')
const { text } = require('node:stream/consumers')

const PROGRAM = 'faultline-broker'

async function start({ brokers = 1, config = {}, security = 'PLAINTEXT' } = {}) {
  checkOptions(arguments[0], ['brokers', 'config', 'security'])
  checkOptions(config)
  const [program, ...options] = await findProgram(brokers)
  if (security !== 'PLAINTEXT') options.push('--security', security)
  for (const [name, value] of Object.entries(config)) options.push('--set', `${name}=${value}`)
  const child = spawn(program, options, { stdio: ['pipe', 'pipe', 'inherit'] })
  const found = {}
  const ended = new Promise((resolve) => child.on('close', resolve))
  child.on('error', () => {}) // "close" follows
  for await (const line of createInterface({ input: child.stdout })) {
    const [, name, value] = line.match(/^(control|listening) on (.*)$/) ?? []
    found[name] = value
    if (!found.listening) continue
    const cluster = new Cluster(child, ended, found.control.replace('0.0.0.0', '127.0.0.1'), found.listening.split(','))
    if (security !== 'PLAINTEXT') {
      const { ca, username, password } = await cluster.ask('GET', '/security')
      if (ca) cluster.ssl = { ca }
      if (username) cluster.sasl = { mechanism: 'plain', username, password }
    }
    return cluster
  }
  throw new Error(`faultline: the brokers did not start; see the error output of ${program}`)
}

class Cluster {
  #child
  #ended
  #control

  constructor(child, ended, control, addresses) {
    this.#child = child
    this.#ended = ended
    this.#control = control
    this.addresses = addresses
    this.ssl = undefined
    this.sasl = undefined
  }

  broker(id) {
    return new Broker(this, id)
  }

  async leader(topic, partition = 0) {
    return this.broker((await this.ask('GET', `/topics/${topic}/${partition}/leader`)).broker)
  }

  async heal() {
    await this.ask('POST', '/heal')
  }

  async fail(api, error, options = {}) {
    checkOptions(options) // the brokers check the names
    await this.ask('POST', '/errors', { api, error, ...options })
  }

  async triggered() {
    return (await this.ask('GET', '/errors')).triggered
  }

  async waitForRecords(topic, count, options = {}) {
    await this.#wait({ topic, records: count }, options)
  }

  async waitForGroup(group, topic, options = {}) {
    await this.#wait({ topic, group }, options)
  }

  async close() {
    this.#child.stdin.end()
    await this.#ended
  }

  // Not with fetch(), which many tests replace with a mock.
  async ask(method, path, body) {
    const content = body ? JSON.stringify(body) : ''
    const options = { method, agent: false, headers: { 'Content-Length': Buffer.byteLength(content) } }
    const response = await new Promise((resolve, reject) => {
      request(`http://${this.#control}${path}`, options, resolve).on('error', reject).end(content)
    })
    const answer = JSON.parse(await text(response))
    if (response.statusCode !== 200) throw new Error(`faultline: ${answer.message}`)
    return answer
  }

  async #wait(goal, options) {
    checkOptions(options, ['timeout'])
    await this.ask('POST', '/wait', { ...goal, timeout_ms: options?.timeout })
  }
}

class Broker {
  constructor(cluster, id) {
    this.cluster = cluster
    this.id = id
  }

  kill = () => this.#act('kill')
  stop = () => this.#act('stop')
  start = () => this.#act('start')
  restart = () => this.#act('restart')
  pause = () => this.#act('pause')
  resume = () => this.#act('resume')
  cut = () => this.#act('cut')

  async fail(api, error, options = {}) {
    checkOptions(options)
    await this.cluster.fail(api, error, { ...options, broker: this.id })
  }

  async #act(action) {
    await this.cluster.ask('POST', `/brokers/${this.id}/${action}`)
  }
}

function checkOptions(options = {}, known = undefined) {
  if (options !== null && Object.prototype.toString.call(options) !== '[object Object]')
    throw new TypeError(`faultline: expected an object with options, not ${options}`)
  const unknown = known && Object.keys(options ?? {}).find((name) => !known.includes(name))
  if (unknown) throw new TypeError(`faultline: unknown option ${unknown}; use ${known.join(', ')}`)
}

async function findProgram(brokers) {
  const mode = ['--test-cluster', String(brokers)]
  const beside = process.env.FAULTLINE ? [dirname(process.env.FAULTLINE)] : []
  for (const folder of [...beside, ...(process.env.PATH ?? '').split(delimiter)]) {
    const path = join(folder, PROGRAM)
    if (isProgram(path)) return [path, ...mode]
  }
  const image = process.env.FAULTLINE_IMAGE
  if (!image) throw new Error(`faultline: there is no ${PROGRAM} beside $FAULTLINE or on the PATH, and $FAULTLINE_IMAGE names no container image`)
  console.error(`faultline: starting the container image ${image}`)
  let port = 20_000
  while (!(await areFree(port, brokers + 1))) port += brokers + 1
  const ports = `127.0.0.1:${port}-${port + brokers}:${port}-${port + brokers}`
  return ['docker', 'run', '--rm', '--interactive', '--publish', ports, '--entrypoint', `/usr/bin/${PROGRAM}`, image, ...mode,
    '--control', `0.0.0.0:${port}`, '--listen', `0.0.0.0:${port + 1}`, '--advertise', `127.0.0.1:${port + 1}`]
}

function isProgram(path) {
  try {
    accessSync(path, constants.X_OK)
    return true
  } catch {
    return false
  }
}

async function areFree(port, count) {
  const server = createServer()
  const isFree = await new Promise((resolve) => {
    server.once('error', () => resolve(false))
    server.listen(port, '127.0.0.1', () => resolve(true))
  })
  const result = isFree && (count === 1 || (await areFree(port + 1, count - 1)))
  if (isFree) await new Promise((resolve) => server.close(resolve))
  return result
}

module.exports = { start, Cluster, Broker }
