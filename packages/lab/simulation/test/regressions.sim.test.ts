import test from 'ava'
import { ZONES } from '../src/cluster/places.ts'
import type { ProgramName } from '../src/cluster/programs.ts'
import { ground } from '../src/ground.ts'
import { runHistory } from '../src/history/run-history.ts'
import { type Fault, type Operation, type Plan, type Step } from '../src/history/steps.ts'
import { REGRESSIONS } from './regressions/all.ts'
import { runScript } from './regressions/scripted-cluster.ts'

const [A, B, C] = ZONES

/** An operation or a fault, and its time. Its index in the list is its step id. */
type Happening = readonly [at: number, who: ProgramName, operation: Operation] | readonly [at: number, fault: Fault]

const stepOf = (happening: Happening, id: number): Step =>
  happening.length === 3
    ? { kind: 'work', id, at: happening[0], program: happening[1], operation: happening[2] }
    : { kind: 'fault', id, at: happening[0], fault: happening[1] }

const planOf = (syncPeriodMillis: number, faultsEndAt: number, ...happenings: ReadonlyArray<Happening>): Plan => ({
  cryptography: 'stand-in',
  seed: 1, // Seeds the decisions that the plan leaves open. Some tests override it.
  syncPeriodMillis,
  faultsEndAt,
  faultyZone: undefined,
  fromNothing: false,
  waived: false,
  replaceAfterMillis: undefined,
  steps: happenings.map(stepOf).sort((a, b) => a.at - b.at),
})

test('a key that one application deleted cannot be used by another on an HSM that returns', async (t) => {
  const keys = [0, 1, 2]
  const plan = planOf(
    5000,
    5000,
    ...keys.map((_, i): Happening => [20 * i, 'app-1', { type: 'make-aes' }]),
    ...keys.map((key): Happening => [100 + 20 * key, 'app-2', { type: 'crypt', key }]),
    ...keys.map((key): Happening => [600 + 20 * key, 'app-1', { type: 'delete', key }]),
    [
      200,
      {
        type: 'cut',
        links: [
          [C, '*'],
          ['*', C],
        ],
        millis: 2900,
      },
    ],
    // Each call tries a different HSM first. The returning HSM has not compared its keys yet.
    ...keys.map((key): Happening => [3300 + 20 * key, 'app-2', { type: 'crypt', key }]),
  )
  const { violations, journal } = await runHistory(ground, plan)
  t.deepEqual(violations, [])
  t.is(journal.records.filter(({ outcome }) => outcome._tag === 'ok').length, 9)
})

test('an HSM whose disk fails at any point of its start does not run on the stopped log', async (t) => {
  for (const moment of [3, 5, 7, 9]) {
    const plan = planOf(
      200,
      1200,
      [50, { type: 'lose-power', zones: [A, B], proxy: false, millis: 100 }],
      [150 + moment, { type: 'disk-error', zone: B, millis: 30 }],
      [1000, 'app-1', { type: 'make-aes' }],
    )
    t.deepEqual((await runHistory(ground, plan)).violations, [], `${moment} ms after it began`)
  }
})

// Seed 3713.
test('the log of a stopped HSM can be rolled back only if it has grown since', async (t) => {
  const plan = planOf(
    200,
    3616,
    [51, { type: 'crash-hsm', zone: C, millis: 2322 }],
    [619, { type: 'lose-storage', zone: C, how: 'rolled-back', millis: 46 }],
  )
  t.deepEqual((await runHistory(ground, plan)).violations, [])
})

// Seed 4717.
test('the audit log check ignores records that are not on the disk yet', async (t) => {
  const plan = planOf(
    200,
    3410,
    [216, 'app-2', { type: 'make-aes' }],
    [453, { type: 'lose-power', zones: [A, B], proxy: false, millis: 2913 }],
    [1463, 'app-2', { type: 'make-pair' }],
    [3193, 'admin', { type: 'create-user' }],
    [3372, { type: 'lose-power', zones: [A], proxy: false, millis: 35 }],
  )
  t.deepEqual((await runHistory(ground, { ...plan, seed: 4717, fromNothing: true })).violations, [])
})

for (const { title, script, settings = {} } of REGRESSIONS) {
  test(title, (t) => t.notThrowsAsync(runScript(script, settings, 1)))
}
