import { randomBytes } from 'node:crypto'
import { mkdir } from 'node:fs/promises'
import { Agent } from 'node:http'
import { median, type S3Rate } from './figures.ts'
import { askKms } from './kms-load.ts'
import { startServer, stopServer } from './run-tool.ts'
import { askS3, type S3Call, s3Rate } from './s3-load.ts'
import type { BenchInstance } from './targets.ts'
import { warmUp } from './warm-up.ts'

const SIZES = [1024, 64 * 1024 ** 2]
/** A large object runs the same code for each of its chunks. */
const LARGE_WARM_UP_CALLS = 2

/** A server that writes bodies to files, syncs them, and reads them again. It works in its folder and prints its port. */
const BARE_SERVER = `
const { createReadStream, createWriteStream, statSync } = require('node:fs')
const { pipeline } = require('node:stream')
const server = require('node:http').createServer((request, response) => {
  const file = request.url.replaceAll('/', '_')
  const end = (error) => error && response.destroy()
  if (request.method === 'PUT') {
    pipeline(request, createWriteStream(file, { flush: true }), (error) => (error ? end(error) : response.end()))
  } else {
    response.writeHead(200, { 'content-length': statSync(file).size })
    pipeline(createReadStream(file), response, end)
  }
})
server.listen(0, '127.0.0.1', () => console.log(server.address().port))`

type Row = Readonly<{ encryption: S3Rate['encryption']; size: number; call: S3Call }>

const rowsOf = (keyId: string): ReadonlyArray<Row> => {
  const kms = { 'x-amz-server-side-encryption': 'aws:kms', 'x-amz-server-side-encryption-aws-kms-key-id': keyId }
  return SIZES.flatMap((size) => {
    const body = randomBytes(size)
    return (['SSE-S3', 'SSE-KMS'] as const).flatMap((encryption): ReadonlyArray<Row> => {
      const path = `/bench/${encryption}-${size}`
      const headers = encryption === 'SSE-KMS' ? kms : {}
      return [
        { encryption, size, call: { method: 'PUT', path, body, headers } },
        { encryption, size, call: { method: 'GET', path } },
      ]
    })
  })
}

/** Measures object writes and reads on S3 and on the baseline server alternately. */
export const measureS3 = async (
  { endpoint }: Pick<BenchInstance, 'endpoint'>,
  folder: string,
  { rounds, millis }: Readonly<{ rounds: number; millis: number }>,
): Promise<ReadonlyArray<S3Rate>> => {
  const port = Number(new URL(endpoint).port)
  await mkdir(folder, { recursive: true })
  const program = `process.chdir(${JSON.stringify(folder)})\n${BARE_SERVER}`
  const bare = await startServer(process.execPath, ['-e', program], {}, (text) => text.endsWith('\n'))
  try {
    const barePort = Number(bare.output)
    const { KeyMetadata } = await askKms(port, { operation: 'CreateKey', input: {} })
    const rows = rowsOf((KeyMetadata as Readonly<{ KeyId: string }>).KeyId)
    const agent = new Agent()
    await askS3(port, agent, { method: 'PUT', path: '/bench' })
    agent.destroy()
    const rates: S3Rate[] = []
    for (const { encryption, size, call } of rows) {
      const calls = size === Math.max(...SIZES) ? LARGE_WARM_UP_CALLS : undefined
      for (const each of [port, barePort]) await warmUp((step) => s3Rate(each, call, step), calls)
      const measured: Array<Readonly<{ own: number; bare: number }>> = []
      for (let round = 0; round < rounds; round += 1) {
        const own = await s3Rate(port, call, millis)
        measured.push({ own, bare: await s3Rate(barePort, call, millis) })
      }
      rates.push({
        operation: call.method,
        bytes: size,
        encryption,
        perSecond: median(measured.map(({ own }) => own)),
        ratio: median(measured.map((round) => round.own / round.bare)),
      })
    }
    return rates
  } finally {
    await stopServer(bare.child)
  }
}
