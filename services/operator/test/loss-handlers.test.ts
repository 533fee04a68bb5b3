import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type { Clock } from '@hsmlab/ports'
import { lossHandlers } from '../src/loss-handlers.ts'
import { HSM_A, HSM_B, sinkOf, ZONE_A } from './support/memory-operator.ts'

/** Every timeout passes at once, and the reader of the history never answers. */
const stalled = (isTemporary: boolean) => {
  const stopped: string[] = []
  const clock = {
    after: (_millis: number, run: () => void) => (void Promise.resolve().then(run), () => undefined),
  } as Clock
  const chaos = {
    active: () => [],
    killed: () => ({ zones: new Set([ZONE_A]), hsms: new Set<never>() }),
    state: () => ({ faults: [], hsms: [{ hsmId: HSM_A, availabilityZone: ZONE_A, eniIp: '' }] }),
  }
  const history = (method: string, _params: unknown, onGone: (stop: () => void) => void) =>
    new Promise<never>(() => onGone(() => stopped.push(method)))
  return { stopped, ...lossHandlers({ clock, chaos, history }, isTemporary) }
}
const NOTHING = E.right({ losses: [] })

test('a forecast that takes too long is stopped, and reported as unchecked', async (t) => {
  const { faultLosses, stopped } = stalled(false)
  const result = await faultLosses({ faults: [{ fault: 'tamper', hsm: HSM_B }] }, sinkOf())
  t.deepEqual(
    [E.isRight(result) && result.right.losses.map(({ kind }) => kind), stopped],
    [['unchecked'], ['faultLosses']],
  )
})

test('no log is read for a harmless fault, a fault that is refused, or a temporary instance', async (t) => {
  const faults = [
    { fault: 'kill-hsm', hsm: HSM_B },
    { fault: 'tamper', hsm: HSM_A },
  ] as const
  t.deepEqual(await stalled(false).faultLosses({ faults }, sinkOf()), NOTHING)
  t.deepEqual(await stalled(true).clockLosses({ millis: 1 }, sinkOf()), NOTHING)
})
