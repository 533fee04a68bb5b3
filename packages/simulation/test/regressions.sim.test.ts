import test from 'ava'
import { ZONES } from '../src/cluster/places.ts'
import type { ProgramName } from '../src/cluster/programs.ts'
import { ground } from '../src/ground.ts'
import { planHistory } from '../src/history/plan.ts'
import { runHistory } from '../src/history/run-history.ts'
import { type Fault, type Operation, type Plan, STEADY_AES, type Step } from '../src/history/steps.ts'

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

// Seed 2737.
test('events that a slow disk failed to write are not part of the state', async (t) => {
  const plan = planOf(
    200,
    1585,
    [18, 'app-1', { type: 'crypt', key: STEADY_AES }],
    [71, 'app-1', { type: 'make-aes' }],
    [227, 'app-1', { type: 'make-aes' }],
    [384, { type: 'disk-slow', zones: [B], factor: 300, millis: 278 }],
    [417, 'app-1', { type: 'make-aes' }],
    [883, { type: 'disk-error', zone: B, millis: 45 }],
  )
  t.deepEqual((await runHistory(ground, { ...plan, seed: 2737, waived: true })).violations, [])
})

// Seed 3830.
test('events that a slow disk had no room for are not part of the state', async (t) => {
  const plan = planOf(
    200,
    2081,
    [750, { type: 'disk-slow', zones: [B], factor: 300, millis: 253 }],
    [806, 'admin', { type: 'create-user' }],
    [1087, 'admin', { type: 'create-user' }],
    [1120, { type: 'disk-full', zone: B, millis: 390 }],
  )
  t.deepEqual((await runHistory(ground, { ...plan, seed: 3830 })).violations, [])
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

// A returning HSM was asked for its keys before the deletion, and replied after it.
test('a key that is deleted while an application locates it is not used (seed 50451)', async (t) => {
  t.deepEqual((await runHistory(ground, planHistory(50451))).violations, [])
})

// With four HSMs, two returning HSMs satisfied the availability check. Neither knew of the deletion.
test('a key that was deleted while HSMs were offline is not found (seed 128328898)', async (t) => {
  t.deepEqual((await runHistory(ground, planHistory(128_328_898))).violations, [])
})

// The proxy died before the tombstone reached the third HSM. After its restart, it lists that HSM's copy until the next sync.
test('a key stays deleted when the proxy dies right after the deletion (seed 974216558552)', async (t) => {
  t.deepEqual((await runHistory(ground, planHistory(974_216_558_552))).violations, [])
})

// In these seeds recovery is slow: a program that is logged in on only one HSM finds fewer keys, a login is lost on a low-bandwidth link,
// or a handover request is lost.
for (const seed of [910_000_237, 910_000_676, 910_001_577, 2_709_134_165, 933_952_892_619]) {
  test(`the checks wait for a slow recovery (seed ${seed})`, async (t) => {
    t.deepEqual((await runHistory(ground, planHistory(seed))).violations, [])
  })
}

// A replaced HSM returned and served the address of its successor.
for (const seed of [1013, 1079]) {
  test(`a replaced HSM that returns does not block its successor (seed ${seed})`, async (t) => {
    t.deepEqual((await runHistory(ground, planHistory(seed))).violations, [])
  })
}

// The controller was cut off from all HSMs, considered them unresponsive, and replaced a working HSM.
test('a controller that is cut off replaces no HSM (seed 2401406271)', async (t) => {
  t.deepEqual((await runHistory(ground, planHistory(2_401_406_271))).violations, [])
})

// A lost handshake blocked the controller for longer than the HSM timeout, so it considered a working HSM unresponsive.
test('the controller reaches all HSMs after a short cut (seed 933952892255)', async (t) => {
  t.deepEqual((await runHistory(ground, planHistory(933_952_892_255))).violations, [])
})

test('the outcome of a change counts as unknown when the HSM that executed it is lost (seed 933952888036)', async (t) => {
  t.deepEqual((await runHistory(ground, planHistory(933_952_888_036))).violations, [])
})
