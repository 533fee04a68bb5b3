import test from 'ava'
import type { Plan, Step } from '../src/history/steps.ts'
import { shrinkPlan } from '../src/shrink.ts'

const step = (id: number): Step => ({ kind: 'work', id, at: id, program: 'app-1', operation: { type: 'find' } })
const planOf = (count: number): Plan => ({
  seed: 1,
  cryptography: 'stand-in',
  syncPeriodMillis: 1000,
  faultsEndAt: 1000,
  faultyZone: undefined,
  fromNothing: false,
  waived: false,
  replaceAfterMillis: undefined,
  steps: Array.from({ length: count }, (_, id) => step(id)),
})
const idsOf = ({ steps }: Plan): ReadonlyArray<number> => steps.map(({ id }) => id)
const contains =
  (...wanted: ReadonlyArray<number>) =>
  (plan: Plan): Promise<boolean> =>
    Promise.resolve(wanted.every((id) => idsOf(plan).includes(id)))

test('steps that the failure does not need are removed, wherever they are', async (t) => {
  t.deepEqual(idsOf(await shrinkPlan(planOf(40), contains(3, 17, 39), 500)), [3, 17, 39])
})

test('a failure that needs no step shrinks to an empty history', async (t) => {
  t.deepEqual(idsOf(await shrinkPlan(planOf(10), contains(), 500)), [])
})

test('the number of shrinking trials is limited', async (t) => {
  let trials = 0
  const shortest = await shrinkPlan(
    planOf(64),
    (plan) => {
      trials += 1
      return contains(...Array.from({ length: 30 }, (_, i) => 2 * i))(plan)
    },
    25,
  )
  t.is(trials, 25)
  t.true(shortest.steps.length >= 30)
})
