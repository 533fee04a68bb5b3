import * as E from 'fp-ts/lib/Either.js'
import { type Fault, placesNamedBy } from '@hsmlab/operator-api'
import type { Turn } from '../load/client-turns.ts'
import { pause, poll } from '../ports/clock.ts'
import type { RunningInstance } from '../ports/instance.ts'

/** A fault waits for a call as long as two runs of the program take, within these limits. */
const WAIT_MILLIS_MIN = 1000
const WAIT_MILLIS_MAX = 30_000

/** An incident waits for this many runs or requests instead, however slow they are. */
const INCIDENT_CALLS = 4
const INCIDENT_MILLIS_MAX = 300_000

/**
 * Holds the program's next call to an HSM that the fault affects. Resolves to the function that releases it, which tells whether a call was
 * held until then. `undefined`: the fault affects no HSM, or the load is paused.
 */
export type HoldCall = (fault: Fault) => Promise<(() => Promise<boolean>) | undefined>

export type HoldDeps = Readonly<{
  instance: Pick<RunningInstance, 'holdCall'>
  /** Pauses all clients but one of the user's. */
  beginTurn: () => Turn
  hsms: () => ReadonlyArray<Readonly<{ hsmId: string; availabilityZone: string }>>
  /** The duration of the longest run or request so far. */
  runMillis: () => number
  /** For an incident: the number of runs or requests so far. */
  callCount?: (() => number) | undefined
  /** No call can be held while the load is paused. */
  isPaused: () => boolean
  signal: AbortSignal
}>

const settledWithin = async (work: Promise<unknown>, millis: number, signal: AbortSignal): Promise<void> => {
  const done = new AbortController()
  await Promise.race([work, pause(millis, AbortSignal.any([signal, done.signal]))])
  done.abort()
}

export const holdCall =
  ({ instance, beginTurn, hsms, runMillis, callCount, isPaused, signal }: HoldDeps): HoldCall =>
  async (fault) => {
    const places = placesNamedBy(fault).map((place) => place.replace(/^nats-/, ''))
    const hsmIds = hsms()
      .filter(({ hsmId, availabilityZone }) => places.includes(hsmId) || places.includes(availabilityZone))
      .map(({ hsmId }) => hsmId)
    if (hsmIds.length === 0 || isPaused()) return undefined
    const millis =
      callCount === undefined ? Math.min(WAIT_MILLIS_MIN + 2 * runMillis(), WAIT_MILLIS_MAX) : INCIDENT_MILLIS_MAX
    const turn = beginTurn()
    // A call of another client may hang because of an earlier fault.
    await settledWithin(turn.paused, Math.min(millis, WAIT_MILLIS_MAX), signal)
    const [begin, countBefore] = [performance.now(), callCount?.() ?? 0]
    const isHeld = await poll(millis, signal, async () => {
      const held = await instance.holdCall(hsmIds)
      // Another fault may have stopped the client proxy and the region. The report then counts no held call.
      if (E.isLeft(held) || held.right.isHeld) return E.isRight(held)
      const isOver = (callCount?.() ?? 0) >= countBefore + INCIDENT_CALLS && performance.now() > begin + WAIT_MILLIS_MIN
      return isOver ? false : undefined
    })
    // A hold that cannot be released ends by itself.
    const release = async (): Promise<void> => {
      void (await instance.holdCall([]))
      turn.end()
    }
    if (isHeld !== true) return release().then(() => async () => false)
    return async () => {
      // The hold may have ended by itself while the fault was on its way.
      const still = await instance.holdCall(hsmIds)
      await release()
      return E.isLeft(still) || still.right.isHeld
    }
  }
