import type { Clock } from '@hsmlab/ports'
import { type Member, OPERATION } from '@hsmlab/protocol'

/** The operations that one HSM serves alone. A login or a search goes to all HSMs, and does not depend on a single one. */
const HOLDABLE: ReadonlySet<number> = new Set([
  OPERATION.sign,
  OPERATION.verify,
  OPERATION.encrypt,
  OPERATION.decrypt,
  OPERATION.random,
  OPERATION.generateKey,
  OPERATION.generateKeyPair,
  OPERATION.createKey,
  OPERATION.wrapKey,
])

/** A hold ends this long after it was last set, because its owner may have crashed. The time is below the timeout of a call. */
const HOLD_MILLIS = 8000

/**
 * Keeps one call in flight to a chosen HSM, so that a fault of that HSM hits it. A call takes about a millisecond, and a fault would
 * otherwise almost always begin between two calls. The request stays pending on its link, and is sent when the hold ends.
 */
export interface CallHold {
  /** Starts or renews the hold for these HSMs. An empty list ends it. Returns whether a call is held. */
  readonly set: (hsmIds: ReadonlyArray<string>) => boolean
  /** Whether the next call should go to this HSM. */
  readonly attracts: (hsm: Member) => boolean
  /** Whether a new request to this HSM becomes the held one. */
  readonly takes: (hsm: Member, operation: number) => boolean
  readonly isHolding: () => boolean
}

export const callHold = (clock: Clock): CallHold => {
  let wanted: ReadonlyArray<string> = []
  let isTaken = false
  let endsAt = 0
  const isOn = (): boolean => wanted.length > 0 && clock.monotonicMillis() < endsAt
  const attracts = ({ hsmId }: Member): boolean => !isTaken && wanted.includes(hsmId) && isOn()
  return {
    attracts,
    set: (hsmIds) => {
      isTaken &&= isOn() && hsmIds.length > 0
      wanted = hsmIds
      endsAt = clock.monotonicMillis() + HOLD_MILLIS
      return isTaken
    },
    takes: (hsm, operation) => {
      if (!attracts(hsm) || !HOLDABLE.has(operation)) return false
      isTaken = true
      return true
    },
    isHolding: () => isTaken && isOn(),
  }
}
