import { joinBytes } from '@hsmlab/base'
import type { LocalUser } from './local-user.ts'

/** The request line and headers. Header names are in lower case. */
export type HttpHead = Readonly<{
  method: string
  path: string
  /** The raw query string, without the question mark. */
  query?: string
  headers: Readonly<Record<string, string | undefined>>
  /** The client's IP address, if the request arrived over a network. */
  sourceIp?: string | undefined
  /** Whether the request arrived over TLS. */
  isTls?: boolean
  /** The negotiated parameters, with OpenSSL's names: `TLSv1.3` and `TLS_AES_256_GCM_SHA384`. */
  tls?: Readonly<{ tlsVersion: string; cipherSuite: string }> | undefined
}>

/** Where a connection comes from. `published-port`: through the host of the container in which this process runs. */
export type Peer = 'this-machine' | 'published-port' | 'other-machine'

/** A request with its whole body. */
export type HttpRequest = HttpHead & Readonly<{ body: Uint8Array }>

export const withBody = ({ method, path, query, headers, sourceIp }: HttpHead, body: Uint8Array): HttpRequest =>
  query === undefined ? { method, path, headers, sourceIp, body } : { method, path, query, headers, sourceIp, body }

/** Thrown while reading a request body if the client disconnects or times out before the end. */
export class ClientGone extends Error {}

/** A request whose body is read as the client sends it. Reading it may throw `ClientGone`. */
export type HttpIncoming = HttpHead &
  Readonly<{
    body: AsyncIterable<Uint8Array>
    /** Reads the whole body at once, which is faster. Returns `undefined` if it is longer than `sizeMax`. */
    whole?: (sizeMax: number) => Promise<Uint8Array | undefined>
    /** Looks up who has opened the connection, if it comes from this machine. */
    localUser?: () => Promise<LocalUser>
    /** Why the process has no room for the connection, which is closed soon. A handler should start no long work. */
    refusal?: string | undefined
  }>

export type HttpResponse = Readonly<{
  status: number
  headers: Readonly<Record<string, string>>
  /** Chunks are streamed. An error from the iterable aborts the connection. */
  body: string | Uint8Array | AsyncIterable<Uint8Array>
}>

/** Closes a streamed body, so that its source frees what it holds. The body may be unread, or read to its end. */
export const closeBody = async (body: HttpResponse['body'] | undefined): Promise<void> => {
  if (typeof body === 'object' && Symbol.asyncIterator in body) await body[Symbol.asyncIterator]().return?.()
}

/** Answers one request; never rejects. */
export type HttpHandler<Request extends HttpHead = HttpRequest> = (request: Request) => Promise<HttpResponse>

/** `b.s3.localhost:4580`, `b.s3.us-east-1.localhost`, `b.s3.us-east-1.amazonaws.com`. The name of a bucket may have dots. */
const BUCKET_AT_S3 = /^(.+)\.s3[.-][^:]+(?::\d+)?$/
const BUCKET_AT_LOCALHOST = /^(?!s3[.-])(.+)\.localhost(?::\d+)?$/

/** The bucket that a request's host names ("Virtual hosting of buckets", Amazon S3 User Guide). */
export const bucketOfHost = ({ headers }: HttpHead): string | undefined => {
  const host = (headers['host'] ?? '').toLowerCase()
  return (BUCKET_AT_S3.exec(host) ?? BUCKET_AT_LOCALHOST.exec(host))?.[1]
}

/** Whether a request is for an AWS service: it is signed (in a header or as a presigned URL), or sent to a bucket's own host. */
export const isForAws = (head: HttpHead): boolean =>
  head.headers['authorization']?.startsWith('AWS') === true ||
  /(^|&)(X-Amz-Credential|AWSAccessKeyId)=/.test(head.query ?? '') ||
  bucketOfHost(head) !== undefined

/**
 * The request with its body, of which at most `sizeMax + 1` bytes are read: the last one shows that the body is too long. A
 * body whose `Content-Length` is too long is not read.
 */
export const readWhole = async (incoming: HttpIncoming, sizeMax: number): Promise<HttpRequest> => {
  // Allocated only when needed, because it is larger than the largest allowed body.
  const tooLong = (): HttpRequest => withBody(incoming, new Uint8Array(sizeMax + 1))
  if (Number(incoming.headers['content-length'] ?? 0) > sizeMax) return tooLong()
  if (incoming.whole !== undefined) {
    const body = await incoming.whole(sizeMax)
    return body === undefined ? tooLong() : withBody(incoming, body)
  }
  const chunks: Uint8Array[] = []
  let size = 0
  for await (const chunk of incoming.body) {
    chunks.push(chunk)
    size += chunk.length
    if (size > sizeMax) return tooLong()
  }
  return withBody(incoming, joinBytes(chunks))
}
