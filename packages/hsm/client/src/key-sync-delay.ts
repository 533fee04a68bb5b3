import { handleText } from '@hsmlab/domain'
import { type Rejection, rejectionFor } from '@hsmlab/pkcs11'
import type { Clock } from '@hsmlab/ports'
import { PLACEMENTS_MAX } from './limits.ts'
import type { ApplicationState, Link } from './state.ts'

/** A new key that one HSM seems to lack. `users` are the applications that have tried to use it. */
type LateKey = Readonly<{ hsmId: string; createdAt: number; users: WeakSet<ApplicationState> }>

/**
 * The fault `key-sync-delay`. On CloudHSM a call may go to any HSM, and fails on one that a new key has not reached yet ("Understanding AWS
 * CloudHSM key synchronization"). hsmlab replicates the key as usual, so the fault cannot lose it, and fails the calls in the client.
 */
export interface KeySyncDelay {
  /** Sets the delay. 0 ends the fault. */
  readonly set: (millis: number) => void
  /** Records a new key that reaches `late` only after the delay. */
  readonly created: (handle: number, late: Link) => void
  /** Whether the key has not reached this HSM yet. */
  readonly isMissing: (application: ApplicationState, handle: number, link: Link) => boolean
  /**
   * Returns the failure of a use of the key on `link`, if there is one. An application's first use counts as sent to the late HSM, so that
   * a program without retries always fails.
   */
  readonly failure: (application: ApplicationState, handle: number, link: Link) => Rejection | undefined
}

export const keySyncDelay = (clock: Clock): KeySyncDelay => {
  /** By handle. Clusters can have equal handles, so each entry is a list. */
  const lateKeys = new Map<number, ReadonlyArray<LateKey>>()
  let delayMillis = 0
  const isRecent = ({ createdAt }: LateKey): boolean => clock.monotonicMillis() - createdAt < delayMillis
  const lateKey = ({ hsmSessions }: ApplicationState, handle: number): LateKey | undefined =>
    lateKeys
      .get(handle)
      ?.find((key) => isRecent(key) && hsmSessions.some(({ link }) => link.member.hsmId === key.hsmId))

  return {
    set: (millis) => {
      delayMillis = millis
      if (millis === 0) lateKeys.clear()
    },
    created: (handle, { member: { hsmId } }) => {
      if (delayMillis === 0) return
      for (const [oldest, keys] of lateKeys) {
        if (keys.some(isRecent) && lateKeys.size < PLACEMENTS_MAX) break
        lateKeys.delete(oldest)
      }
      const key = { hsmId, createdAt: clock.monotonicMillis(), users: new WeakSet<ApplicationState>() }
      lateKeys.set(handle, [...(lateKeys.get(handle) ?? []), key])
    },
    isMissing: (application, handle, link) => lateKey(application, handle)?.hsmId === link.member.hsmId,
    failure: (application, handle, link) => {
      const key = lateKey(application, handle)
      if (key === undefined || (key.users.has(application) && key.hsmId !== link.member.hsmId)) return undefined
      key.users.add(application)
      return rejectionFor(
        'key-not-synchronized',
        'CKR_FUNCTION_FAILED',
        `The new key ${handleText(handle)} has not reached ${key.hsmId}, which got the call. The fault key-sync-delay delays new keys by ${delayMillis} ms.`,
        'Retry the first uses of a new key, with backoff. To end the fault: hsmlab chaos heal',
      )
    },
  }
}

/** Returns the failure of an operation with these keys on `link`, while the fault lasts. */
export const lateKeyFailure = (
  application: ApplicationState,
  handles: ReadonlyArray<number>,
  link: Link,
): Rejection | undefined =>
  handles.map((handle) => application.cluster.env.keySyncDelay?.failure(application, handle, link)).find(Boolean)
