import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { footprintOf } from '../../src/file/footprint.ts'
import { testsOwnProgram } from '../../src/file/uses.ts'
import { openScenario, openShippedScenarios } from '../../src/run/open-scenario.ts'

test('no shipped scenario needs a program of the user, so the console can start each of them', async (t) => {
  const opened = await openShippedScenarios()
  if (E.isLeft(opened)) return t.fail(opened.left.message)
  t.true(opened.right.length > 40)
  for (const { scenario } of opened.right) {
    t.false(testsOwnProgram(scenario), scenario.name)
    // The footprint of a run does not name the users of such a client.
    t.false(
      (scenario.load ?? []).some(({ kind }) => kind === 'create-users'),
      scenario.name,
    )
  }
})

test('the effects in a footprint omit the keys and users that it names', async (t) => {
  const [users, tamper] = [await openScenario('user-while-away'), await openScenario('tamper')]
  if (E.isLeft(users) || E.isLeft(tamper)) return t.fail()
  t.deepEqual(footprintOf(users.right.scenario, 'a-'), { keyPrefix: 'a-', users: ['bob'], effects: [] })
  t.deepEqual(footprintOf(tamper.right.scenario, 'a-').effects, ['a replaced HSM', "a possible gap in that HSM's log"])
})
