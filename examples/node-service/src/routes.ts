import { hash, randomUUID, timingSafeEqual } from 'node:crypto'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { buffer } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'
import { type Hsm, HsmError } from './hsm.ts'
import { currentRequest, log } from './log.ts'
import { decryptRecord, encryptRecord } from './records.ts'
import type { Tokens } from './tokens.ts'

const BODY_BYTES_MAX = 1 << 20
/** A JWE is Base64, and has a header. */
const JWE_BYTES_MAX = 2 * BODY_BYTES_MAX
const ROTATION_WAIT_MILLIS = 1000

export type Service = Readonly<{ hsm: Hsm; tokens: Tokens; apiToken: string }>
type Reply = Readonly<{ status?: number; body: object | Buffer }>

const refuse = (status: number, error: string): Reply => ({ status, body: { error } })

const isAuthorized = (request: IncomingMessage, apiToken: string): boolean =>
  timingSafeEqual(
    hash('sha256', request.headers.authorization ?? '', 'buffer'),
    hash('sha256', `Bearer ${apiToken}`, 'buffer'),
  )

async function route({ hsm, tokens, apiToken }: Service, request: IncomingMessage, name: string): Promise<Reply> {
  // The health check does not call the HSMs: a restart during an outage would lose the handles that still work.
  if (name === 'GET /health') return { body: { status: 'ok' } }
  if (name === 'GET /.well-known/jwks.json') return { body: tokens.jwks }
  if (!isAuthorized(request, apiToken)) return refuse(401, 'The bearer token is missing or wrong.')

  if (name === 'POST /keys') {
    const rotation = tokens.rotate().catch((error: Error) => log('rotation-failed', { error: error.message }))
    await Promise.race([rotation, sleep(ROTATION_WAIT_MILLIS)])
    return { status: tokens.isRotating ? 202 : 201, body: tokens.jwks }
  }

  const [, subject] = /^POST \/tokens\/([\w.@-]{1,128})$/.exec(name) ?? []
  if (subject) return { body: { token: await tokens.issue(subject) } }

  const [, id, action] = /^POST \/records\/([\w.@-]{1,128})\/(encrypt|decrypt)$/.exec(name) ?? []
  if (!id) return refuse(404, 'There is no such route.')
  if (request.headers['transfer-encoding']) return refuse(411, 'The request needs a Content-Length.')
  const limit = action === 'encrypt' ? BODY_BYTES_MAX : JWE_BYTES_MAX
  if (Number(request.headers['content-length']) > limit) return refuse(413, `The body has more than ${limit} bytes.`)
  const body = await buffer(request)
  if (action === 'encrypt') return { body: Buffer.from(await encryptRecord(hsm, id, body)) }
  return { body: await decryptRecord(hsm, id, body.toString()) }
}

function toReply(error: Error): Reply {
  log('request-failed', { error: error.message })
  if (!(error instanceof HsmError)) return refuse(500, 'The request failed.')
  if (error.kind === 'invalid-ciphertext') return refuse(400, 'The body is not a ciphertext of this record.')
  return refuse(error.kind === 'unavailable' ? 503 : 500, error.message)
}

export async function serve(service: Service, request: IncomingMessage, response: ServerResponse): Promise<void> {
  const name = `${request.method} ${request.url?.split('?', 1)[0]}`
  const context = { requestId: randomUUID(), route: name, client: request.socket.remoteAddress ?? '' }
  const { status = 200, body } = await currentRequest.run(context, () => route(service, request, name).catch(toReply))
  const isBytes = body instanceof Buffer
  response.writeHead(status, {
    'content-type': isBytes ? 'application/octet-stream' : 'application/json',
    'x-request-id': context.requestId,
  })
  response.end(isBytes ? body : JSON.stringify(body))
}
