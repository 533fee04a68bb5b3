import * as E from 'fp-ts/lib/Either.js'
import type { Username } from '@hsmlab/domain'
import { isOverruled } from '@hsmlab/domain/hsm'
import { ABSENT_MILLIS } from '../limits.ts'
import { ask } from '../link/ask.ts'
import type { ApplicationState, Cluster, HsmSession } from '../state.ts'

/** Returns a strictly increasing timestamp for an account change, in microseconds of Unix time. All HSMs get the same timestamp. */
export const changeTime = (cluster: Cluster): number => {
  cluster.lastChangedAt = Math.max(Math.floor(cluster.env.clock.wallMicros()), cluster.lastChangedAt + 1)
  return cluster.lastChangedAt
}

/** Reads when each HSM last changed or deleted the account. The time is 0 if the HSM has no such change or does not respond. */
const timesOn = (
  { cluster }: ApplicationState,
  username: Username,
  hsmSessions: ReadonlyArray<HsmSession>,
): Promise<ReadonlyArray<number>> =>
  Promise.all(
    hsmSessions.map(async ({ link, session }) => {
      const answer = await ask(cluster, link, 'userChange', { username }, { session, silenceTimeout: ABSENT_MILLIS })
      // An HSM that cannot prove a later change does not overrule the others, just like an unreachable HSM.
      return E.isRight(answer) ? (answer.right.changedAt ?? 0) : 0
    }),
  )

/** True if an HSM that refuses the login has a later account change than every HSM that accepts it. */
export const isOutdated = async (
  application: ApplicationState,
  username: Username,
  { accepted, refused }: Readonly<{ accepted: ReadonlyArray<HsmSession>; refused: ReadonlyArray<HsmSession> }>,
): Promise<boolean> => {
  if (accepted.length === 0 || refused.length === 0) return false
  const [before, after] = await Promise.all([
    timesOn(application, username, accepted),
    timesOn(application, username, refused),
  ])
  return isOverruled(before, after)
}
