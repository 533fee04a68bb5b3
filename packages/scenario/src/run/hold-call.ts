import * as E from 'fp-ts/lib/Either.js'
import { type Fault, placesNamedBy } from '@hsmlab/protocol/local'
import { poll } from '../ports/clock.ts'
import type { RunningInstance } from '../ports/instance.ts'

/** A fault waits for a call as long as two runs of the program take, within these limits. */
const WAIT_MILLIS_MIN = 1000
const WAIT_MILLIS_MAX = 30_000

/** Holds the program's next call to an HSM that the fault affects. Resolves to the function that releases it, or `undefined` if none came. */
export type HoldCall = (fault: Fault) => Promise<(() => Promise<void>) | undefined>

export type HoldDeps = Readonly<{
  instance: Pick<RunningInstance, 'holdCall'>
  hsms: () => ReadonlyArray<Readonly<{ hsmId: string; availabilityZone: string }>>
  /** The duration of the longest run or request so far. */
  runMillis: () => number
  /** No call can be held while the load is paused. */
  isPaused: () => boolean
  signal: AbortSignal
}>

export const holdCall =
  ({ instance, hsms, runMillis, isPaused, signal }: HoldDeps): HoldCall =>
  async (fault) => {
    const places = placesNamedBy(fault).map((place) => place.replace(/^nats-/, ''))
    const hsmIds = hsms()
      .filter(({ hsmId, availabilityZone }) => places.includes(hsmId) || places.includes(availabilityZone))
      .map(({ hsmId }) => hsmId)
    if (hsmIds.length === 0 || isPaused()) return undefined
    // A hold that cannot be released ends by itself.
    const release = async (): Promise<void> => void (await instance.holdCall([]))
    const isHeld = await poll(Math.min(WAIT_MILLIS_MIN + 2 * runMillis(), WAIT_MILLIS_MAX), signal, async () => {
      const held = await instance.holdCall(hsmIds)
      // Another fault may have stopped the client proxy and the region. The report then counts no held call.
      if (E.isLeft(held)) return false
      return held.right.isHeld ? true : undefined
    })
    if (isHeld === true) return release
    await release()
    return undefined
  }
