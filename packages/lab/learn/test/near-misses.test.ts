import test from 'ava'
import { EXERCISES } from '../src/index.ts'
import { inTurn, type Logged, notesOf } from './support/actions.ts'
import { STEP_CASES } from './support/steps.ts'

for (const { name, steps } of EXERCISES) {
  const cases = STEP_CASES[name] ?? []
  for (const [index, { title }] of steps.entries()) {
    test(`${name}: "${title}" is completed by its actions, and by no near miss`, (t) => {
      const [done = [], misses = {}] = cases[index] ?? []
      const earlier = cases.slice(0, index).flatMap(([actions]) => actions)
      const ticksAfter = (actions: ReadonlyArray<Logged>): number =>
        notesOf(name, inTurn(...earlier, ...actions)).length
      t.is(ticksAfter(done), index + 1)
      t.not(Object.keys(misses).length, 0, 'the step needs a near miss in support/steps.ts')
      for (const [miss, actions] of Object.entries(misses)) t.is(ticksAfter(actions), index, miss)
    })
  }

  test(`${name}: the last step is not completed before the others`, (t) => {
    const [first, ...others] = cases.map(([actions]) => actions).toReversed()
    const actions = inTurn(...(first ?? []), ...others.toReversed().flat())
    t.true(notesOf(name, actions).length < steps.length)
  })
}
