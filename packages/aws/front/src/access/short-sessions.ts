/**
 * The fault `short-session`. It tells a program that renews its role session in time from a program that never does.
 *
 * A short duration alone would make that depend on speed: a quick program ends before the expiration, and a slow one misses it with its
 * first call. The first call with a short session therefore always succeeds, and its response waits until the session has expired. Calls
 * that arrive during that wait are treated alike. An SDK's retry of such a call reuses the credentials, and succeeds without a wait.
 */

import { type Clock, sleep } from '@hsmlab/ports'
import type { Identity } from './identity.ts'

/** Another thread may have checked the expiration just in time. Its call gets this long to arrive. */
const GRACE_MILLIS = 500
/** The most sessions that are remembered, and the most calls of each. */
const REMEMBERED_MAX = 1000

type ShortSession = {
  readonly expiresAtMicros: number
  /** When the waiting responses are sent. The first call sets it. */
  releaseAtMicros?: number
  readonly invocationIds: Set<string>
  callsInProgress: number
}

export interface ShortSessions {
  /** Sets the duration of short sessions. 0 ends the fault, but does not change the sessions that exist. */
  readonly set: (millis: number) => void
  /** Returns the expiration for a new session, if that session is to be short. Pass it to `add` with the token. */
  readonly shorten: (identity: Identity) => number | undefined
  readonly add: (sessionToken: string, expiresAtMicros: number) => void
  /** Begins a call. If the call must succeed, the result is a function that the caller awaits before it responds. */
  readonly admit: (
    sessionToken: () => string | undefined,
    invocationId: string | undefined,
  ) => (() => Promise<void>) | undefined
  /** True while an admitted call is in progress. */
  readonly isInUse: (sessionToken: string) => boolean
}

export const shortSessions = (clock: Clock): ShortSessions => {
  const roles = new Set<string>()
  const sessions = new Map<string, ShortSession>()
  let durationMillis = 0
  return {
    set: (millis) => {
      durationMillis = millis
      if (millis === 0) roles.clear()
    },
    shorten: ({ kind, account, name }) => {
      const role = `${account}/${name}`
      if (durationMillis === 0 || kind !== 'role' || roles.has(role) || roles.size >= REMEMBERED_MAX) return undefined
      roles.add(role)
      return Math.floor((clock.wallMicros() + durationMillis * 1000) / 1_000_000) * 1_000_000
    },
    add: (sessionToken, expiresAtMicros) => {
      const [oldest = ''] = sessions.keys()
      if (sessions.size >= REMEMBERED_MAX) sessions.delete(oldest)
      sessions.set(sessionToken, { expiresAtMicros, invocationIds: new Set(), callsInProgress: 0 })
    },
    admit: (sessionToken, invocationId) => {
      const session = sessions.size === 0 ? undefined : sessions.get(sessionToken() ?? '')
      if (session === undefined) return undefined
      const { expiresAtMicros, invocationIds } = session
      const now = clock.wallMicros()
      const releaseAtMicros = (session.releaseAtMicros ??= Math.max(now, expiresAtMicros) + GRACE_MILLIS * 1000)
      const isRetry = invocationId !== undefined && invocationIds.has(invocationId)
      if (!isRetry && now >= releaseAtMicros) return undefined
      if (invocationId !== undefined && invocationIds.size < REMEMBERED_MAX) invocationIds.add(invocationId)
      session.callsInProgress += 1
      return async () => {
        session.callsInProgress -= 1
        if (isRetry) return
        await sleep(clock, Math.max(0, (releaseAtMicros - clock.wallMicros()) / 1000))
        // A timer can fire early, and the program's next call must not be admitted.
        session.releaseAtMicros = 0
      }
    },
    isInUse: (sessionToken) => (sessions.get(sessionToken)?.callsInProgress ?? 0) > 0,
  }
}
