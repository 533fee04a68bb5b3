import * as E from 'fp-ts/lib/Either.js'
import { refuse, type Rejection, rejectionFor } from '@hsmlab/pkcs11'
import {
  type Asker,
  type Bodies,
  BYTES,
  OPERATION_NAMES,
  type OperationName,
  OPERATIONS,
  type OperationRules,
} from '@hsmlab/protocol'
import type { TimedRequest } from '../channel/request-times.ts'
import type { Session } from '../channel/session-table.ts'
import type { HsmCore } from '../device/hsm-core.ts'
import { auditRefusals } from './audit-refusals.ts'
import { HANDLERS } from './handlers.ts'
import { type Answer, MALFORMED, NOT_LOGGED_IN, type Refusal } from './reply.ts'

const NO_SESSION = refuse('CKR_SESSION_HANDLE_INVALID', 'This HSM has no such session.')
const NOT_SERVING = refuse('CKR_DEVICE_ERROR', 'The HSM does not serve keys now: it is joining or leaving its cluster.')
const UNKNOWN = refuse('CKR_FUNCTION_NOT_SUPPORTED', 'The HSM does not know this operation.')
const FOR_CRYPTO_USERS = refuse('CKR_USER_NOT_LOGGED_IN', 'Only a crypto user may do this.', 'Log in as a crypto user.')
const FOR_ADMINS = refuse('CKR_USER_NOT_LOGGED_IN', 'Only an admin may do this.', 'Log in with the role admin.')
/** "Known issues for hsm2m.medium" gives no code. The client neither repeats a call with this one, nor moves it to another HSM. */
const BACKUP_RUNS = E.left(
  rejectionFor(
    'backup-running',
    'CKR_FUNCTION_FAILED',
    'The cluster is taking a backup, during which some calls fail.',
    'Retry the call. To end the fault: hsmlab chaos heal backup',
  ),
)

/** The operations that can fail during a backup. Each is one call of a program, on one HSM. */
const DISTURBED_BY_BACKUP: ReadonlySet<number> = new Set(
  (
    [
      'random',
      'sign',
      'verify',
      'encrypt',
      'decrypt',
      'generateKey',
      'generateKeyPair',
      'createKey',
      'wrapKey',
    ] as const
  ).map((name) => OPERATIONS[name].code),
)

const refusalOf = (asker: Asker, { user }: Session): Refusal | undefined => {
  switch (asker) {
    case 'crypto-user':
      return user?.role === 'crypto-user' ? undefined : FOR_CRYPTO_USERS
    case 'admin':
      return user?.role === 'admin' ? undefined : FOR_ADMINS
    case 'user':
      return user === undefined ? NOT_LOGGED_IN : undefined
    case 'session':
    case 'anybody':
      return undefined
  }
}

type Result = E.Either<Rejection, unknown>
/** A `Handler` with erased types. This is safe, because each row of the table has the codecs of its own handler. */
type AnyHandler = (core: HsmCore, origin: string | Session, request: unknown) => Result | Promise<Result>
type Row = Bodies<unknown, unknown> & OperationRules

type Route = OperationRules &
  Readonly<{ answer: (core: HsmCore, origin: string | Session, body: Uint8Array) => Answer | Promise<Answer> }>

/** For a handler that repeats its replies. A body is kept as long as the handler keeps its reply. */
const oncePerReply = (encode: (reply: unknown) => Uint8Array): typeof encode => {
  const bodies = new WeakMap<object, Uint8Array>()
  return (reply) => bodies.getOrInsertComputed(reply as object, () => encode(reply))
}

/** This is the hot path of every signature. A reply that is already bytes needs no copy and no extra promise. */
const routeOf = (name: OperationName): Route => {
  const { request: requests, reply, ...rules } = OPERATIONS[name] as unknown as Row
  const handler = HANDLERS[name] as AnyHandler
  // A repeated command gets its original reply, even after a logout. The domain checks the role for new commands.
  const asker = rules.retry === 'logged' ? 'session' : rules.asker
  const isBytes = reply === (BYTES as unknown)
  const encode = name === 'getKey' ? oncePerReply(reply.encode) : reply.encode
  const encoded = (result: Result): Answer => (E.isLeft(result) ? result : E.right(encode(result.right)))

  const handle = (core: HsmCore, origin: string | Session, request: unknown): Answer | Promise<Answer> => {
    const refused = typeof origin === 'string' ? undefined : refusalOf(asker, origin)
    if (refused !== undefined) return refused
    const result = handler(core, origin, request)
    if (isBytes) return result as Answer | Promise<Answer>
    return result instanceof Promise ? result.then(encoded) : encoded(result)
  }
  const audited = auditRefusals(name)
  const answer: Route['answer'] = (core, origin, body) => {
    const request = requests.decode(body)
    if (request === undefined) return MALFORMED
    const result = handle(core, origin, request)
    return audited === undefined || typeof origin === 'string' ? result : audited(core, origin, request, result)
  }
  return { ...rules, answer }
}

const ROUTES: ReadonlyArray<Route | undefined> = OPERATION_NAMES.reduce<Array<Route | undefined>>(
  (routes, name) => {
    routes[OPERATIONS[name].code] = routeOf(name)
    return routes
  },
  Array.from({ length: 256 }),
)

/** Handles one request from `channel`. The request is untrusted input. */
export const answerRequest = (
  core: HsmCore,
  channel: string,
  serving: boolean,
  { operation, session: handle, body, times }: TimedRequest,
): Answer | Promise<Answer> => {
  const route = ROUTES[operation]
  if (route === undefined) return UNKNOWN
  if (route.asker === 'anybody') return route.answer(core, channel, body)
  const session = core.sessions.find(channel, handle)
  if (session === undefined) return NO_SESSION
  if (route.phase === 'serving' && !serving) return NOT_SERVING
  if (core.failsForBackup?.() === true && DISTURBED_BY_BACKUP.has(operation)) return BACKUP_RUNS
  if (times === undefined) return route.answer(core, session, body)
  core.atWork.times = times
  try {
    return route.answer(core, session, body)
  } finally {
    core.atWork.times = undefined
  }
}
