import * as E from 'fp-ts/lib/Either.js'
import type { Base64 } from '@hsmlab/base'
import { rejection } from '@hsmlab/pkcs11'
import type { CommandId } from '../identifiers.ts'
import { QUORUM_VALUE_MAX, type QuorumValues, type TokenTimeouts } from '../quorum/quorum-policy.ts'
import { type AdminService, isKeyService, type QuorumService } from '../quorum/quorum-service.ts'
import { done, refused } from './decision.ts'
import { INVALID_VALUE } from './key-quorum.ts'
import type { Caller, HsmDecision } from './messages.ts'
import { APPROVAL_REQUIRED, adminClearance, type Clearance } from './quorum-approval.ts'
import { repetition } from './repetition.ts'
import { type HsmState, quorumPolicyOf } from './state.ts'
import { mtlsRefusal } from './type-rules.ts'

const NO_ADMIN = rejection('CKR_USER_NOT_LOGGED_IN', 'Only an admin may do this.')

const adminCount = ({ users }: HsmState): number => [...users.values()].filter(({ role }) => role === 'admin').length

/**
 * Changing an existing value needs a token of the service `quorum` ("Change the quorum minimum value"). Such tokens exist only once that
 * service has a value itself.
 */
const valueClearance = (state: HsmState, caller: Caller, service: AdminService): Clearance => {
  const { values } = quorumPolicyOf(state)
  return values.quorum < 2 && values[service] >= 2 ? E.left(APPROVAL_REQUIRED) : adminClearance(state, caller, 'quorum')
}

/** Once `quorum` has a value, `user` may not require more approvals than it. AWS's own example sets `user` before `quorum`. */
const isInOrder = ({ user, quorum }: QuorumValues): boolean => quorum >= user

export const decideSetQuorumValue = (
  state: HsmState,
  caller: Caller,
  { commandId, service, value }: Readonly<{ commandId: CommandId; service: AdminService; value: number }>,
): HsmDecision<void> => {
  const before = repetition(state, commandId, 'QuorumValueSet', () => undefined)
  if (before !== undefined) return before
  const { session, user } = caller
  if (user?.role !== 'admin') return refused(NO_ADMIN)
  const unknown = service === 'cluster' ? mtlsRefusal(state) : undefined
  if (unknown !== undefined) return refused(unknown)
  const { values } = quorumPolicyOf(state)
  // A repetition updates HSMs that missed the change. An HSM that already has the value needs no second approval.
  if (values[service] === value) return { events: [], reply: E.right(undefined) }
  const cleared = valueClearance(state, caller, service)
  if (E.isLeft(cleared)) return refused(cleared.left)
  const isValue = Number.isInteger(value) && value >= 1 && value <= Math.min(QUORUM_VALUE_MAX, adminCount(state))
  const isFirst = values.quorum < 2 && service !== 'quorum'
  if (!isValue || !(isFirst || isInOrder({ ...values, [service]: value }))) return refused(INVALID_VALUE)
  return done({ type: 'QuorumValueSet', session, ...user, commandId, service, value }, cleared.right)
}

/** One day. AWS documents no limit. */
const TOKEN_SECONDS_MAX = 86_400

export const decideSetTokenTimeouts = (
  state: HsmState,
  { session, user }: Caller,
  { commandId, ...changed }: Readonly<{ commandId: CommandId }> & Partial<TokenTimeouts>,
): HsmDecision<void> => {
  const before = repetition(state, commandId, 'TokenTimeoutsSet', () => undefined)
  if (before !== undefined) return before
  if (user?.role !== 'admin') return refused(NO_ADMIN)
  const timeouts = { ...quorumPolicyOf(state).timeouts, ...changed }
  const isRight = Object.values(timeouts).every(
    (seconds) => Number.isInteger(seconds) && seconds >= 1 && seconds <= TOKEN_SECONDS_MAX,
  )
  if (!isRight) {
    return refused(rejection('CKR_ARGUMENTS_BAD', `A timeout is 1 to ${TOKEN_SECONDS_MAX} seconds.`))
  }
  return done({ type: 'TokenTimeoutsSet', session, ...user, commandId, timeouts })
}

/** Users register their own key. The caller has checked that they hold its private half. */
export const decideRegisterQuorumKey = (
  state: HsmState,
  { session, user }: Caller,
  { commandId, publicKey }: Readonly<{ commandId: CommandId; publicKey: Base64 }>,
): HsmDecision<void> => {
  const before = repetition(state, commandId, 'QuorumKeyRegistered', () => undefined)
  if (before !== undefined) return before
  const account = user === undefined ? undefined : state.users.get(user.username)
  if (user === undefined || account?.role !== user.role) {
    return refused(rejection('CKR_USER_NOT_LOGGED_IN', 'A user registers a key for himself.'))
  }
  if (account.signer?.mfa === true && account.signer.publicKey !== publicKey) {
    return refused(rejection('CKR_FUNCTION_FAILED', 'The user logs in with another key: one key serves both.'))
  }
  return done({ type: 'QuorumKeyRegistered', session, ...user, commandId, publicKey })
}

/** The maximum number of tokens on an HSM ("Notes about quorum authentication for CloudHSM CLI"). */
const QUORUM_TOKENS_MAX = 1024

/** `held` has the HSM's token count, and the services for which the user already has a token. */
export type IssueTokenRequest = Readonly<{
  service: QuorumService
  held: Readonly<{ count: number; services: ReadonlyArray<QuorumService> }>
}>

const tokenRefusal = (state: HsmState, { user }: Caller, { service, held }: IssueTokenRequest) => {
  if (held.count >= QUORUM_TOKENS_MAX) {
    return rejection('CKR_FUNCTION_FAILED', `The HSM holds at most ${QUORUM_TOKENS_MAX} quorum tokens.`)
  }
  if (isKeyService(service)) {
    return user?.role === 'crypto-user'
      ? undefined
      : rejection('CKR_USER_NOT_LOGGED_IN', 'Only a crypto user gets tokens for keys.')
  }
  if (user?.role !== 'admin') return NO_ADMIN
  if (quorumPolicyOf(state).values[service] < 2) {
    return rejection('CKR_FUNCTION_FAILED', `The quorum value of the service ${service} is 1: nobody needs to approve.`)
  }
  return held.services.includes(service)
    ? rejection('CKR_FUNCTION_FAILED', `The user has an active token for the service ${service} already.`)
    : undefined
}

/** A user may have one active token for each admin service, and any number for keys ("quorum token-sign generate"). */
export const decideIssueToken = (state: HsmState, caller: Caller, request: IssueTokenRequest): HsmDecision<void> => {
  const refusal = tokenRefusal(state, caller, request)
  const { session, user } = caller
  if (refusal !== undefined || user === undefined) return refused(refusal ?? NO_ADMIN)
  return done({ type: 'QuorumTokenIssued', session, ...user, service: request.service })
}
