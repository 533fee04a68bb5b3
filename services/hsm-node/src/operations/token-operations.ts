import * as E from 'fp-ts/lib/Either.js'
import { fromBase64, toBase64 } from '@hsmlab/base'
import {
  APPROVAL_NONCE_SIZE,
  APPROVAL_REQUIRED,
  approvalRecord,
  approvalRecords,
  decideIssueToken,
  isKeyService,
  quorumPolicyOf,
  type UserRecord,
  visibility,
} from '@hsmlab/domain/hsm'
import type { KeyHandle, Username } from '@hsmlab/domain'
import type { HeldToken } from '@hsmlab/operator-api'
import { refuse, type Rejection, rejection } from '@hsmlab/pkcs11'
import type { ApprovalSignature, RequestOf } from '@hsmlab/protocol'
import type { HsmCore } from '../device/hsm-core.ts'
import { visibleKey } from '../keys/key-use-checks.ts'
import type { UsableKey } from '../keys/open-keys.ts'
import { liveTokens, type QuorumToken } from './quorum-tokens.ts'
import type { Handler, Outcome } from './handler.ts'
import { done, MALFORMED, NOT_LOGGED_IN, type Refusal } from './reply.ts'
import { callerOf, type Session } from '../channel/session-table.ts'
import { isSigned } from './signed-digest.ts'
import { goneSince } from './still-there.ts'
import { whenSettled } from './when-settled.ts'

const MICROS = 1_000_000
const MILLIS = 1000

type TokenPurpose = Pick<QuorumToken, 'service' | 'key'>

/** The key of a token, if this session can see it. Tokens for admins' services have no key. */
const keyOf = (
  core: HsmCore,
  session: Session,
  { service, key }: TokenPurpose,
): E.Either<Rejection, UsableKey | undefined> =>
  isKeyService(service) ? visibleKey(core, session, key) : E.right(undefined)

const heldTokens = (core: HsmCore, { user }: Session) => {
  const all = [...core.sessions.all()].flatMap((other) =>
    liveTokens(core, other).map(({ service }) => ({ service, isOwn: other.user?.username === user?.username })),
  )
  return { count: all.length, services: all.filter(({ isOwn }) => isOwn).map(({ service }) => service) }
}

/** "quorum token-sign generate": this HSM's part of the token file. */
export const issueToken: Handler<'issueToken'> = async (core, session, purpose) => {
  const { user } = session
  if (user === undefined) return NOT_LOGGED_IN
  const guarded = keyOf(core, session, purpose)
  if (E.isLeft(guarded)) return guarded
  const held = heldTokens(core, session)
  const { service } = purpose
  const decision = decideIssueToken(core.log.state, callerOf(session), { service, held })
  const key = isKeyService(service) ? purpose.key : 0
  const record = toBase64(
    approvalRecord({
      service,
      key,
      serial: core.sessions.nextTokenSerial(),
      nonce: core.random.bytes(APPROVAL_NONCE_SIZE),
      requester: user.username,
      epochSeconds: Math.floor(core.clock.wallMicros() / MICROS),
    }),
  )
  const expiresAt = core.clock.monotonicMillis() + quorumPolicyOf(core.log.state).timeouts.generated * MILLIS
  const committed = await core.log.commit(decision, () => {
    session.tokens = [
      ...session.tokens,
      { service, key, record, approvals: 0, approvers: [], isApproved: false, expiresAt },
    ]
  })
  return E.isLeft(committed) ? committed : E.right({ record })
}

/** Admins approve admins' services. Users of a key approve its use. */
const mayApprove = ({ username, role }: UserRecord, key: UsableKey | undefined): boolean =>
  key === undefined ? role === 'admin' : role === 'crypto-user' && visibility(key, { username, role }) === 'all'

/** The signers by their public keys; `undefined`: a signature is invalid, or its user may not approve. */
const signersOf = async (
  core: HsmCore,
  key: UsableKey | undefined,
  digest: Uint8Array,
  signatures: ReadonlyArray<ApprovalSignature>,
): Promise<ReadonlyMap<string, Username> | undefined> => {
  const signers = new Map<string, Username>()
  for (const { username, role, signature } of signatures) {
    const user = core.log.state.users.get(username)
    if (user?.signer === undefined || (role ?? user.role) !== user.role || !mayApprove(user, key)) return undefined
    const { publicKey } = user.signer
    if (!(await isSigned(core, publicKey, digest, signature))) return undefined
    signers.set(publicKey, user.username)
  }
  return signers
}

const approvalsRequired = ({ log }: HsmCore, { service }: TokenPurpose, key: UsableKey | undefined): number => {
  if (!isKeyService(service)) return quorumPolicyOf(log.state).values[service]
  const { manage = 0, use = 0 } = key?.fixed.quorum ?? {}
  return service === 'key-usage' ? use : manage
}

/** The maximum number of signatures in one request. No key has more approvers. */
const SIGNATURES_MAX = 64
// The texts that CloudHSM CLI 5.18 prints.
const NO_SIGNATURES = refuse('CKR_ARGUMENTS_BAD', 'No token signatures provided')
const INVALID_PAIR = refuse('CKR_SIGNATURE_INVALID', 'Invalid username-signature pair for quorum authorization')
const tooFew = (given: number, required: number): Refusal =>
  refuse(
    'CKR_FUNCTION_FAILED',
    `Too few quorum approvals: currently ${given} approvals, but ${required} approvals required`,
  )

/** Checks the signatures of a token file. With enough of them the token allows its operation once. */
export const approveToken: Handler<'approveToken'> = async (core, session, request) => {
  const { user } = session
  if (request.signatures.length > SIGNATURES_MAX) return MALFORMED
  if (request.signatures.length === 0) return NO_SIGNATURES
  const approvalData = fromBase64(request.approvalData)
  const records = approvalRecords(approvalData).map(toBase64)
  const token = liveTokens(core, session).find(({ record }) => records.includes(record))
  if (token === undefined || user === undefined) return E.left(APPROVAL_REQUIRED)
  const key = keyOf(core, session, token)
  if (E.isLeft(key)) return key
  const signers = await signersOf(core, key.right, core.engine.sha256(approvalData), request.signatures)
  if (signers === undefined) return INVALID_PAIR
  const required = approvalsRequired(core, token, key.right)
  if (signers.size < required) return tooFew(signers.size, required)
  const gone = goneSince(core, session, user)
  if (gone !== undefined) return gone
  if (!session.tokens.includes(token)) return E.left(APPROVAL_REQUIRED)
  return approve(core, session, user, token, [...signers.values()])
}

const approve = (
  core: HsmCore,
  session: Session,
  user: NonNullable<Session['user']>,
  token: QuorumToken,
  approvers: ReadonlyArray<Username>,
): Promise<Outcome<'approveToken'>> => {
  const { service } = token
  const approvals = approvers.length
  const event = {
    type: 'QuorumTokenApproved',
    session: session.handle,
    ...user,
    service,
    approvals,
    approvers: approvers.toSorted(),
    ...(isKeyService(service) && { key: token.key as KeyHandle }),
  } as const
  const expiresAt = core.clock.monotonicMillis() + quorumPolicyOf(core.log.state).timeouts.approved * MILLIS
  return core.log.commit({ events: [event], reply: done }, () => {
    session.tokens = session.tokens.map((other) =>
      other === token ? { ...token, approvals, approvers, isApproved: true, expiresAt } : other,
    )
  })
}

const viewsOf = (core: HsmCore, session: Session): ReadonlyArray<HeldToken> => {
  const { user } = session
  if (user === undefined) return []
  const now = core.clock.monotonicMillis()
  return liveTokens(core, session).map((token) => {
    const key = core.openKeys.find(session, token.key)
    return {
      username: user.username,
      service: token.service,
      key: token.key,
      required: approvalsRequired(core, token, E.isRight(key) ? key.right : undefined),
      approvals: token.approvals,
      approvers: token.approvers,
      seconds: Math.ceil((token.expiresAt - now) / MILLIS),
    }
  })
}

/** The tokens of all users. */
export const tokensHeld = (core: HsmCore): ReadonlyArray<HeldToken> =>
  [...core.sessions.all()].flatMap((each) => viewsOf(core, each))

/** Lists the tokens of all users for a client ("quorum token-sign list"). */
export const listTokens: Handler<'listTokens'> = (core) =>
  whenSettled(core, () => E.right({ tokens: tokensHeld(core).map(({ approvers: _approvers, ...view }) => view) }))

/** Selects the tokens to delete. */
const chosen = (
  session: Session,
  request: RequestOf<'deleteTokens'>,
): E.Either<Rejection, (owner: Session, token: QuorumToken) => boolean> => {
  if ('approvalData' in request) {
    const records = approvalRecords(fromBase64(request.approvalData)).map(toBase64)
    return E.right((owner, { record }) => owner === session && records.includes(record))
  }
  if (session.user?.role !== 'admin') {
    return E.left(rejection('CKR_USER_NOT_LOGGED_IN', 'Only an admin may delete quorum tokens.'))
  }
  const { username } = session.user
  return E.right((owner) => request.scope === 'all' || owner.user?.username === username)
}

export const deleteTokens: Handler<'deleteTokens'> = async (core, session, request) => {
  const { user } = session
  if (user === undefined) return NOT_LOGGED_IN
  const isChosen = chosen(session, request)
  if (E.isLeft(isChosen)) return isChosen
  const event = { type: 'QuorumTokensDeleted', session: session.handle, ...user } as const
  return core.log.commit({ events: [event], reply: done }, () => {
    for (const owner of core.sessions.all()) {
      owner.tokens = owner.tokens.filter((token) => !isChosen.right(owner, token))
    }
  })
}
