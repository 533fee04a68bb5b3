import test from 'ava'
import { ZONES } from '../../src/cluster/places.ts'
import { ground } from '../../src/ground.ts'
import { runHistory } from '../../src/history/run-history.ts'
import { type Plan, STEADY_AES, type Step } from '../../src/history/steps.ts'

const planOf = (steps: ReadonlyArray<Step>): Plan => ({
  cryptography: 'stand-in',
  seed: 1,
  syncPeriodMillis: 500,
  faultsEndAt: 3000,
  faultyZone: undefined,
  fromNothing: false,
  waived: false,
  replaceAfterMillis: undefined,
  steps,
})

test('many programs on low-bandwidth links through two proxies are all eventually served', async (t) => {
  const { violations, journal } = await runHistory(
    ground,
    planOf([
      { kind: 'fault', id: 0, at: 50, fault: { type: 'networkFaults', faults: { bandwidth: 20 }, millis: 1500 } },
      { kind: 'fault', id: 1, at: 100, fault: { type: 'herd', programs: 30, millis: 2000 } },
      { kind: 'work', id: 2, at: 150, program: 'app-1', operation: { type: 'crypt', key: STEADY_AES } },
      { kind: 'work', id: 3, at: 200, program: 'app-3', operation: { type: 'make-aes' } },
      { kind: 'work', id: 4, at: 3200, program: 'app-1', operation: { type: 'find' } },
    ]),
  )
  t.deepEqual(violations, [])
  t.true(journal.records.every(({ outcome }) => outcome._tag !== 'pending'))
})

test('the last change through a proxy wins, even if the clocks of the HSMs jump', async (t) => {
  const [A, B] = ZONES
  const labels = [0, 1, 2, 3].map((id): Step => ({
    kind: 'work',
    id,
    at: 100 + 200 * id,
    program: 'app-1',
    operation: { type: 'label', key: STEADY_AES },
  }))
  const jumps: ReadonlyArray<Step> = [
    { kind: 'fault', id: 10, at: 50, fault: { type: 'shift-clock', zone: A, micros: 5_000_000 } },
    { kind: 'fault', id: 11, at: 250, fault: { type: 'shift-clock', zone: A, micros: -9_000_000 } },
    { kind: 'fault', id: 12, at: 450, fault: { type: 'shift-clock', zone: B, micros: 5_000_000 } },
  ]
  const plan = planOf([...labels, ...jumps].sort((a, b) => a.at - b.at))
  const { violations, journal } = await runHistory(ground, plan)
  t.deepEqual(violations, [])
  t.is(journal.records.filter(({ outcome }) => outcome._tag === 'ok').length, 4)
})
