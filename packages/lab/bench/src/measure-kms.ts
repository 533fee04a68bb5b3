import { type KmsRate, median } from './figures.ts'
import { askKms, type KmsCall, kmsRate } from './kms-load.ts'
import { startServer, stopServer } from './run-tool.ts'
import type { BenchInstance } from './targets.ts'
import { warmUp } from './warm-up.ts'

const CALLERS = [1, 8]
const PLAINTEXT = Buffer.alloc(32, 'plain').toString('base64')

/** A baseline server that only parses and returns JSON. It prints its port. */
const BARE_SERVER = `
const answer = JSON.stringify({ KeyId: 'x'.repeat(75), CiphertextBlob: 'x'.repeat(200) })
const headers = { 'content-type': 'application/x-amz-json-1.1', 'content-length': answer.length }
const server = require('node:http').createServer((request, response) => {
  const chunks = []
  request.on('data', (chunk) => chunks.push(chunk))
  request.on('end', () => {
    JSON.parse(Buffer.concat(chunks).toString())
    response.writeHead(200, headers).end(answer)
  })
})
server.listen(0, '127.0.0.1', () => console.log(server.address().port))`

type Row = Readonly<{ keys: KmsRate['keys']; call: KmsCall }>

const newKey = async (port: number, input: Readonly<Record<string, unknown>>): Promise<string> => {
  const { KeyMetadata } = await askKms(port, { operation: 'CreateKey', input })
  return (KeyMetadata as Readonly<{ KeyId: string }>).KeyId
}

const callsWith = async (port: number, keys: KmsRate['keys'], KeyId: string): Promise<ReadonlyArray<Row>> => {
  const encrypt: KmsCall = { operation: 'Encrypt', input: { KeyId, Plaintext: PLAINTEXT } }
  const { CiphertextBlob } = await askKms(port, encrypt)
  return [
    { keys, call: encrypt },
    { keys, call: { operation: 'Decrypt', input: { CiphertextBlob } } },
    { keys, call: { operation: 'GenerateDataKey', input: { KeyId, KeySpec: 'AES_256' } } },
  ]
}

const callsOf = async (port: number): Promise<ReadonlyArray<Row>> => {
  const signing = await newKey(port, { KeySpec: 'ECC_NIST_P256', KeyUsage: 'SIGN_VERIFY' })
  const input = { KeyId: signing, Message: PLAINTEXT, SigningAlgorithm: 'ECDSA_SHA_256' }
  return [
    ...(await callsWith(port, 'standard', await newKey(port, {}))),
    { keys: 'standard', call: { operation: 'Sign', input } },
    ...(await callsWith(port, 'key store', 'alias/hsmlab')),
  ]
}

/** Measures KMS over HTTP and the baseline server alternately. */
export const measureKms = async (
  { endpoint }: BenchInstance,
  { rounds, millis }: Readonly<{ rounds: number; millis: number }>,
): Promise<ReadonlyArray<KmsRate>> => {
  const port = Number(new URL(endpoint).port)
  const bare = await startServer(process.execPath, ['-e', BARE_SERVER], {}, (text) => text.endsWith('\n'))
  try {
    const barePort = Number(bare.output)
    const rows = await callsOf(port)
    for (const { call } of rows) {
      for (const each of [port, barePort]) await warmUp((step) => kmsRate(each, call, Math.max(...CALLERS), step))
    }
    const rates: KmsRate[] = []
    for (const callers of CALLERS) {
      for (const { keys, call } of rows) {
        const measured: Array<Readonly<{ own: number; bare: number }>> = []
        for (let round = 0; round < rounds; round += 1) {
          const own = await kmsRate(port, call, callers, millis)
          measured.push({ own, bare: await kmsRate(barePort, call, callers, millis) })
        }
        rates.push({
          operation: call.operation,
          keys,
          callers,
          perSecond: median(measured.map(({ own }) => own)),
          ratio: median(measured.map((round) => round.own / round.bare)),
        })
      }
    }
    return rates
  } finally {
    await stopServer(bare.child)
  }
}
