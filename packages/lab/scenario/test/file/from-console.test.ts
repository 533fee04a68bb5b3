import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { testsOwnProgram } from '../../src/file/uses.ts'
import { openShippedScenarios } from '../../src/run/open-scenario.ts'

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
