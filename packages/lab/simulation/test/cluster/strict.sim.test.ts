import test from 'ava'
import { ZONES } from '../../src/cluster/places.ts'
import { ground } from '../../src/ground.ts'
import { planHistory } from '../../src/history/plan.ts'
import { runHistory } from '../../src/history/run-history.ts'
import { type Plan, STEADY_AES, type Step } from '../../src/history/steps.ts'

test('a paused zone fails calls in strict mode only, and the cluster keeps its promises', async (t) => {
  const [zone] = ZONES
  const work = Array.from({ length: 12 }, (_, id): Step => ({
    kind: 'work',
    id,
    // The first call looks up which HSMs have the key.
    at: id === 0 ? 0 : 100 + 5 * id,
    program: 'app-1',
    operation: id % 4 === 3 ? { type: 'make-aes' } : { type: 'crypt', key: STEADY_AES },
  }))
  const pause: Step = {
    kind: 'fault',
    id: 20,
    at: 90,
    fault: { type: 'pause', who: zone, slice: undefined, millis: 900 },
  }
  const plan: Plan = {
    ...planHistory(1),
    faultsEndAt: 1200,
    faultyZone: zone,
    steps: [pause, ...work].sort((a, b) => a.at - b.at),
  }
  for (const strict of [false, true]) {
    const { violations, journal } = await runHistory(ground, { ...plan, strict })
    t.deepEqual(violations, [])
    const codes = journal.records.flatMap(({ outcome }) => (outcome._tag === 'failed' ? [outcome.ckr] : []))
    t.deepEqual([...new Set(codes)], strict ? ['CKR_DEVICE_ERROR'] : [])
  }
})
