import { Agent, request } from 'node:http'
import { BenchFailure } from './run-tool.ts'

export type S3Call = Readonly<{
  method: 'PUT' | 'GET'
  /** `/bucket/key`. */
  path: string
  body?: Uint8Array
  headers?: Readonly<Record<string, string>>
}>

/** Headers like a real client's. The signature is not verified. */
const signedHeaders = (): Readonly<Record<string, string>> => {
  const date = new Date().toISOString().replaceAll(/[-:]|\.\d+/g, '')
  const scope = `000000000000/${date.slice(0, 8)}/us-east-1/s3/aws4_request`
  return {
    authorization: `AWS4-HMAC-SHA256 Credential=${scope}, SignedHeaders=host, Signature=${'0'.repeat(64)}`,
    'x-amz-date': date,
    'x-amz-content-sha256': 'UNSIGNED-PAYLOAD',
  }
}

/** Sends one request, and resolves when the whole response has been read. */
export const askS3 = (port: number, agent: Agent, { method, path, body, headers }: S3Call): Promise<void> =>
  new Promise((resolve, reject) => {
    const length = { 'content-length': body?.length ?? 0 }
    const options = {
      port,
      host: '127.0.0.1',
      agent,
      method,
      path,
      headers: { ...signedHeaders(), ...headers, ...length },
    }
    const sent = request(options, (response) => {
      const isWell = response.statusCode === 200
      let answer = ''
      response.on('data', (chunk: Buffer) => {
        if (!isWell) answer += chunk.toString()
      })
      response.once('error', reject)
      response.once('end', () => {
        if (isWell) resolve()
        else reject(new BenchFailure(`${method} ${path}: ${answer}`))
      })
    })
    sent.once('error', reject)
    sent.end(body)
  })

/** Sequential requests per second on one connection. */
export const s3Rate = async (port: number, call: S3Call, millis: number): Promise<number> => {
  const agent = new Agent({ keepAlive: true, maxSockets: 1 })
  let calls = 0
  const begun = performance.now()
  while (calls === 0 || performance.now() - begun < millis) {
    await askS3(port, agent, call)
    calls += 1
  }
  const rate = (calls * 1000) / (performance.now() - begun)
  agent.destroy()
  return rate
}
