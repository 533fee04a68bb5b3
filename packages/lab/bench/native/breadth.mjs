/**
 * The Node load generator of the benchmark's section "breadth". It reads and prints the same lines as p11-breadth.c.
 *
 *   node breadth.mjs CLIENT_URL CONNECT_OPTIONS    measures hsmlab/client
 *   node breadth.mjs                               measures node:crypto
 *
 * Each operation takes the input, prepares what it needs, and returns the call that is timed.
 */

import * as crypto from 'node:crypto'
import { createInterface } from 'node:readline'

const expectValid = (isValid) => {
  if (!isValid) throw new Error('the result is wrong')
}

const cryptoOperations = () => {
  const sign = (key, input) => crypto.sign(null, input, key)
  return {
    'ml-dsa-sign': (input) => {
      const { privateKey } = crypto.generateKeyPairSync('ml-dsa-65')
      return () => sign(privateKey, input)
    },
    'ml-dsa-verify': (input) => {
      const { privateKey, publicKey } = crypto.generateKeyPairSync('ml-dsa-65')
      const signature = sign(privateKey, input)
      return () => expectValid(crypto.verify(null, input, publicKey, signature))
    },
  }
}

const clientOperations = (hsm) => {
  const keys = new Map()
  const ensure = async (type, generate) => keys.get(type) ?? keys.set(type, await generate()).get(type)
  const pair = (type) => ensure(type, () => hsm.generateKeyPair(type, { label: 'breadth' }))
  const secret = (type, usages) => ensure(type, () => hsm.generateKey(type, { label: 'breadth', usages }))
  const aes = () => secret('AES-256', ['encrypt', 'wrapKey', 'unwrapKey'])
  const hmac = () => secret('HMAC', ['sign'])

  const signing = (type, algorithm, method) => async (input) => {
    const { privateKey } = await pair(type)
    return () => hsm[method](privateKey, algorithm, input)
  }
  const verifying = (signMethod, method) => async (input) => {
    const { privateKey, publicKey } = await pair('P-256')
    const signature = await hsm[signMethod](privateKey, 'ECDSA-SHA256', input)
    return async () => expectValid(await hsm[method](publicKey, 'ECDSA-SHA256', input, signature))
  }
  const wrapping = async () => {
    const [wrappingKey, key] = [await aes(), await hmac()]
    return () => hsm.wrapKey(wrappingKey, 'AES-KW', key)
  }
  return {
    'p256-sign-digest': signing('P-256', 'ECDSA-SHA256', 'signDigest'),
    'p256-verify-digest': verifying('signDigest', 'verifyDigest'),
    'p256-sign': signing('P-256', 'ECDSA-SHA256', 'sign'),
    'p256-verify': verifying('sign', 'verify'),
    'ed25519-sign': signing('Ed25519', 'Ed25519', 'sign'),
    'rsa-sign': signing('RSA-2048', 'RSA-PKCS1-SHA256', 'sign'),
    'aes-gcm': async (input) => {
      const key = await aes()
      return () => hsm.encrypt(key, 'AES-GCM', input)
    },
    hmac: async (input) => {
      const key = await hmac()
      return () => hsm.sign(key, 'HMAC-SHA256', input)
    },
    wrap: wrapping,
    unwrap: async () => {
      const [key, wrapped] = [await aes(), await (await wrapping())()]
      return async () => hsm.deleteKey(await hsm.unwrapKey(key, 'AES-KW', wrapped, 'AES', { token: false }))
    },
    list: (input) => async () => expectValid((await hsm.findKeys('filling')).length === input.length),
  }
}

const measure = async (call, millis) => {
  const begun = performance.now()
  let calls = 0
  do {
    await call()
    calls += 1
  } while (performance.now() - begun < millis)
  return (1000 * (performance.now() - begun)) / calls
}

const [clientUrl, options] = process.argv.slice(2)
await using hsm = clientUrl === undefined ? undefined : await (await import(clientUrl)).connect(JSON.parse(options))
const operations = hsm === undefined ? cryptoOperations() : clientOperations(hsm)
for await (const line of createInterface(process.stdin)) {
  const [name, size, millis] = line.split(' ')
  try {
    const call = await operations[name](Buffer.alloc(Number(size), 0x5a))
    console.log(JSON.stringify({ micros: await measure(call, Number(millis)) }))
  } catch (error) {
    console.log(JSON.stringify({ error: error.message }))
  }
}
