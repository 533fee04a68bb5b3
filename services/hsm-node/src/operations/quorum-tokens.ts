import type { Base64 } from '@hsmlab/base'
import type { Username } from '@hsmlab/domain'
import type { Approval, Caller, HsmDecision, QuorumService } from '@hsmlab/domain/hsm'
import type * as E from 'fp-ts/lib/Either.js'
import type { Rejection } from '@hsmlab/pkcs11'
import type { HsmCore } from '../device/hsm-core.ts'
import { callerOf, type Session } from '../channel/session-table.ts'

/** A quorum token. It allows one operation when enough users have signed `record`. It ends with the login. */
export type QuorumToken = Readonly<{
  service: QuorumService
  /** The handle of its key; 0 for the services of admins. */
  key: number
  record: Base64
  approvals: number
  /** The users who have signed it. */
  approvers: ReadonlyArray<Username>
  isApproved: boolean
  /** Monotonic time in milliseconds. */
  expiresAt: number
}>

/** The valid tokens of a session. Expired ones are removed. */
export const liveTokens = ({ clock }: HsmCore, session: Session): ReadonlyArray<QuorumToken> => {
  const now = clock.monotonicMillis()
  if (session.tokens.some(({ expiresAt }) => expiresAt <= now)) {
    session.tokens = session.tokens.filter(({ expiresAt }) => expiresAt > now)
  }
  return session.tokens
}

/** The user of the session with the approved tokens. */
export const approvedCaller = (core: HsmCore, session: Session): Caller =>
  session.tokens.length === 0
    ? callerOf(session)
    : { ...callerOf(session), approvals: liveTokens(core, session).filter(({ isApproved }) => isApproved) }

/** Removes a used approval. It allows only one operation. */
export const spend = (session: Session, uses: Approval | undefined): void => {
  if (uses === undefined) return
  const used = session.tokens.find(
    ({ service, key, isApproved }) => isApproved && service === uses.service && key === uses.key,
  )
  session.tokens = session.tokens.filter((token) => token !== used)
}

/** Commits a decision, and consumes the approval that it used. */
export const commitApproved = <Reply>(
  { log }: HsmCore,
  session: Session,
  decision: HsmDecision<Reply>,
  applied?: () => void,
): Promise<E.Either<Rejection, Reply>> =>
  log.commit(decision, () => {
    spend(session, decision.uses)
    applied?.()
  })
