import { once } from 'node:events'
import { connect } from 'node:net'
import { BenchFailure } from './run-tool.ts'

export type KmsCall = Readonly<{ operation: string; input: Readonly<Record<string, unknown>> }>

const END_OF_HEADERS = '\r\n\r\n'

/** Builds a request like the AWS CLI's. The signature is not verified. */
const requestOf = (port: number, { operation, input }: KmsCall): string => {
  const body = JSON.stringify(input)
  const scope = '000000000000/20260101/us-east-1/kms/aws4_request'
  return [
    'POST / HTTP/1.1',
    `host: 127.0.0.1:${port}`,
    'content-type: application/x-amz-json-1.1',
    `x-amz-target: TrentService.${operation}`,
    `authorization: AWS4-HMAC-SHA256 Credential=${scope}, SignedHeaders=host, Signature=${'0'.repeat(64)}`,
    `content-length: ${Buffer.byteLength(body)}`,
    '',
    body,
  ].join('\r\n')
}

/** The body of a complete response. `undefined` if the response is still incomplete. */
const bodyOf = (answer: string): string | undefined => {
  const end = answer.indexOf(END_OF_HEADERS)
  const length = Number(/content-length: (\d+)/i.exec(answer)?.[1])
  const body = answer.slice(end + END_OF_HEADERS.length)
  return end >= 0 && body.length >= length ? body : undefined
}

/** Repeats a request on one connection while `mayGoOn` returns true. Resolves to the last body. */
const caller = async (port: number, call: KmsCall, mayGoOn: () => boolean): Promise<string> => {
  const socket = connect({ port, host: '127.0.0.1', noDelay: true })
  await once(socket, 'connect')
  const request = requestOf(port, call)
  return new Promise((resolve, reject) => {
    let answer = ''
    socket.on('error', reject)
    socket.on('data', (chunk: Buffer) => {
      answer += chunk.toString('latin1')
      const body = bodyOf(answer)
      if (body === undefined) return
      if (!answer.startsWith('HTTP/1.1 200')) reject(new BenchFailure(`${call.operation}: ${body}`))
      answer = ''
      if (mayGoOn()) socket.write(request)
      else socket.end(() => resolve(body))
    })
    socket.write(request)
  })
}

/** Sends one call and resolves to its response. */
export const askKms = async (port: number, call: KmsCall): Promise<Readonly<Record<string, unknown>>> =>
  JSON.parse(await caller(port, call, () => false)) as Readonly<Record<string, unknown>>

/** Calls per second of `callers`, each with its own connection. */
export const kmsRate = async (port: number, call: KmsCall, callers: number, millis: number): Promise<number> => {
  let calls = 0
  const begun = performance.now()
  const mayGoOn = (): boolean => {
    calls += 1
    return performance.now() - begun < millis
  }
  await Promise.all(Array.from({ length: callers }, () => caller(port, call, mayGoOn)))
  return (calls * 1000) / (performance.now() - begun)
}
