import { type IncomingHttpHeaders, request } from 'node:http'
import { text } from 'node:stream/consumers'

export type RawRequest = Readonly<{
  method: string
  /** Includes the query string. */
  path: string
  headers?: Readonly<Record<string, string>>
  body?: string | Uint8Array
}>
export type RawAnswer = Readonly<{ status: number; headers: IncomingHttpHeaders; body: string }>

/** The headers of a signed request. Any signature is accepted while IAM is off. */
export const signedFor = (signingName: string, account = '000000000000'): Readonly<Record<string, string>> => {
  const date = new Date().toISOString().replaceAll(/[-:]|\.\d+/g, '')
  const scope = `${account}/${date.slice(0, 8)}/us-east-1/${signingName}/aws4_request`
  return {
    'x-amz-date': date,
    'x-amz-content-sha256': 'UNSIGNED-PAYLOAD',
    authorization: `AWS4-HMAC-SHA256 Credential=${scope}, SignedHeaders=host;x-amz-date, Signature=${'0'.repeat(64)}`,
  }
}

/** Sends a request unchanged, to test input that no SDK would send. */
export const sendRaw = (endpoint: string, { method, path, headers, body = '' }: RawRequest): Promise<RawAnswer> =>
  new Promise((resolve, reject) => {
    const bytes = Buffer.from(body)
    const all = { ...headers, 'content-length': bytes.length }
    const asked = request(endpoint, { method, path, headers: all }, (answer) => {
      text(answer).then(
        (responseBody) => resolve({ status: answer.statusCode ?? 0, headers: answer.headers, body: responseBody }),
        reject,
      )
    })
    // With `end(bytes)`, Node mangles Latin-1 in Content-Disposition.
    asked.on('error', reject).write(bytes)
    asked.end()
  })
