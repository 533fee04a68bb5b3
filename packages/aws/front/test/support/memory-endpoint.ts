import { Readable } from 'node:stream'
import { buffer } from 'node:stream/consumers'
import * as E from 'fp-ts/lib/Either.js'
import type { CallWatch, HttpHead } from '@hsmlab/ports'
import { memoryLogger } from '@hsmlab/ports/memory'
import type { Access } from '../../src/access/access.ts'
import { openAccessFor } from '../../src/access/open-access.ts'
import { readAuthorization } from '../../src/access/read-authorization.ts'
import { openSessions, type Sessions, type SessionsEnv } from '../../src/access/sessions.ts'
import { awsFront } from '../../src/front.ts'
import { iamAccess } from '../../src/iam/iam-access.ts'
import type { RecordEnv } from '../../src/record.ts'
import type { Service } from '../../src/service.ts'
import { ACCOUNT, credentialsOf, policy, type Statement, testIam, type UserName } from './test-accounts.ts'

type Body = string | Uint8Array | undefined
type Credentials = Readonly<{ accessKeyId: string; secretAccessKey: string; sessionToken?: string }>

/** A request as the AWS SDK passes it to its HTTP handler. */
type SdkRequest = Readonly<{
  protocol: string
  method: string
  path: string
  query?: Readonly<Record<string, string | null>>
  headers: Readonly<Record<string, string>>
  body?: Body
}>

const SESSION_SECONDS = 3600

/** Evaluates the policies of `testIam`. It skips the signature check of `iamAccess`, which needs an adapter. */
const policyAccess = ({ clock }: SessionsEnv, sessions: Sessions): Access => {
  const access = iamAccess({ clock, sessions, sign: async () => '' }, testIam())
  return {
    ...access,
    authenticate: async (request, signingName) => {
      const authorization = readAuthorization(request.headers['authorization'], signingName)
      if (E.isLeft(authorization)) return authorization
      const sessionToken = request.headers['x-amz-security-token']
      const holder = access.holderOf({ ...authorization.right, sessionToken }, request)
      return E.isLeft(holder) ? holder : E.right(holder.right.caller)
    },
  }
}

const headOf = ({ protocol, method, path, query = {}, headers }: SdkRequest): HttpHead => ({
  tls: protocol === 'https:' ? { tlsVersion: 'TLSv1.3', cipherSuite: 'TLS_AES_128_GCM_SHA256' } : undefined,
  method,
  path,
  query: Object.entries(query)
    .map(([name, value]) => `${encodeURIComponent(name)}=${encodeURIComponent(value ?? '')}`)
    .join('&'),
  headers: Object.fromEntries(Object.entries(headers).map(([name, value]) => [name.toLowerCase(), value])),
})

/** The AWS endpoint for `services`, with the users and roles of `testIam`. SDK clients call it without a socket. */
export const memoryEndpoint = (
  env: SessionsEnv & Omit<RecordEnv, 'logger'>,
  services: ReadonlyArray<Service>,
  hasIam: boolean,
  watch?: CallWatch,
) => {
  const sessions = openSessions(env, new Uint8Array(32))
  const access = hasIam ? policyAccess(env, sessions) : openAccessFor(sessions)
  const front = awsFront({ ...env, logger: memoryLogger(), access, watch }, services)

  const send = async (head: HttpHead, content: Body) => {
    const { status, headers, body } = await front({ ...head, body: Readable.from([Buffer.from(content ?? '')]) })
    const bytes = typeof body === 'string' || body instanceof Uint8Array ? Buffer.from(body) : await buffer(body)
    return { status, headers, body: head.method === 'HEAD' || status === 304 ? Buffer.alloc(0) : bytes }
  }
  const handle = async (request: SdkRequest) => {
    const { status, headers, body } = await send(headOf(request), request.body)
    return { response: { statusCode: status, headers, body: Readable.from([body], { objectMode: false }) } }
  }
  const optionsFor = (credentials: Credentials, region = 'us-east-1') => ({
    // The handler never connects to this address.
    endpoint: 'http://localhost',
    requestHandler: { handle },
    region,
    credentials,
    maxAttempts: 1,
  })

  return {
    send,
    /** The options of an SDK client for a user. */
    user: (name: UserName, region?: string) => optionsFor(credentialsOf(name, hasIam), region),
    /** The options of an SDK client for a session of a role. Any `statements` become its session policy. */
    session: (role: string, ...statements: ReadonlyArray<Statement>) => {
      const identity = { account: ACCOUNT, kind: 'role', name: role, sessionName: 'job' } as const
      const session = statements.length === 0 ? { identity } : { identity, policy: policy(...statements) }
      return optionsFor(sessions.issue(session, SESSION_SECONDS))
    },
  }
}

export type ClientOptions = ReturnType<ReturnType<typeof memoryEndpoint>['user']>
