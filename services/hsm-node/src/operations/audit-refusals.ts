import * as E from 'fp-ts/lib/Either.js'
import { type AuditOpcode, HSM_RETURN, type HsmEvent } from '@hsmlab/domain/hsm'
import { type CkrName, outcomeOf, type Rejection } from '@hsmlab/pkcs11'
import type { OperationName, RequestOf } from '@hsmlab/protocol'
import type { Session } from '../channel/session-table.ts'
import type { HsmCore } from '../device/hsm-core.ts'
import type { Answer } from './reply.ts'

type Command = Pick<Extract<HsmEvent, { type: 'CommandRefused' }>, 'opcode' | 'user' | 'keyHandle'>
type Describe<Request> = (request: Request, session: Session) => Command
type Auditor = (core: HsmCore, session: Session, request: unknown, answer: Answer | Promise<Answer>) => Promise<Answer>

const onUser = (opcode: AuditOpcode, { username, role }: NonNullable<Command['user']>): Command => ({
  opcode,
  user: { username, role },
})
/** A key that was not created has the handle 0. So has a handle that no record could store. */
const onKey = (opcode: AuditOpcode, handle = 0): Command => ({
  opcode,
  keyHandle: Number.isSafeInteger(handle) ? handle : 0,
})
const byCaller =
  (opcode: AuditOpcode): Describe<unknown> =>
  (_, { user }) =>
    user === undefined ? { opcode } : onUser(opcode, user)

const CREATIONS = {
  unwrap: 'CN_UNWRAP_KEY',
  derive: 'CN_DERIVE_KEY',
  import: 'CN_CREATE_OBJECT',
  copy: 'CN_CREATE_OBJECT',
} as const

/** The commands of "AWS CloudHSM audit log reference". Logins record their own failures, and the steps of replication record none. */
const COMMANDS: { readonly [Name in OperationName]?: Describe<RequestOf<Name>> } = {
  createUser: (user) => onUser(user.role === 'admin' ? 'CN_CREATE_CO' : 'CN_CREATE_USER', user),
  deleteUser: (user) => onUser('CN_DELETE_USER', user),
  changePassword: (user) => onUser('CN_CHANGE_PSWD', user),
  generateKey: () => onKey('CN_GENERATE_KEY'),
  generateKeyPair: () => onKey('CN_GENERATE_KEY_PAIR'),
  createKey: ({ by }) => onKey(CREATIONS[by]),
  wrapKey: ({ handle }) => onKey('CN_WRAP_KEY', handle),
  changeKey: ({ handle, change }) =>
    'share' in change ? { opcode: 'CN_SHARE_OBJECT' } : onKey('CN_MODIFY_OBJECT', handle),
  destroyKey: ({ handle }) => onKey('CN_DESTROY_OBJECT', handle),
  issueToken: byCaller('CN_GET_TOKEN'),
  approveToken: byCaller('CN_APPROVE_TOKEN'),
  deleteTokens: byCaller('CN_DELETE_TOKEN'),
  setQuorumValue: byCaller('CN_SET_M_VALUE'),
}

/** The request was malformed, was abandoned, or only asked for a length. */
const NO_COMMAND: ReadonlySet<CkrName> = new Set(['CKR_ARGUMENTS_BAD', 'CKR_SESSION_CLOSED', 'CKR_BUFFER_TOO_SMALL'])

/** A client repeats a throttled request, and looks for an unknown key on other HSMs, so those commands may still succeed. */
const isFinal = (why: Rejection): boolean =>
  outcomeOf(why) === 'refused' &&
  why.hsmReturn !== HSM_RETURN.busy &&
  !NO_COMMAND.has(why._tag) &&
  !why._tag.endsWith('_HANDLE_INVALID')

/** Returns a function that logs the operation's refusals before they are answered, or `undefined` if the operation is not audited. */
export const auditRefusals = (name: OperationName): Auditor | undefined => {
  const describe = COMMANDS[name] as Describe<unknown> | undefined
  if (describe === undefined) return undefined
  return async (core, session, request, answer) => {
    const reply = await answer
    if (E.isRight(reply) || !isFinal(reply.left)) return reply
    const command = { session: session.handle, code: reply.left._tag, ...describe(request, session) }
    return core.log.commit({ events: [{ type: 'CommandRefused', ...command }], reply })
  }
}
