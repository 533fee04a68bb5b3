import test from 'ava'
import { SEED } from '@hsmlab/ports/seed'
import { type Assertion, type AssertionName, ASSERTIONS } from '../../src/file/assertions.ts'
import { makeReport } from '../../src/report/make-report.ts'
import type { Report } from '../../src/report/report.ts'
import { type Case, CASES, type Outcome } from './expected-assertions.ts'
import { expectedPromises, expectedWarnings, hasWrongResult, UNCHECKED, WARNINGS } from './expected-verdict.ts'
import { play, type Run } from './play.ts'
import { drawWorld, type World } from './world.ts'

/** These worlds are the same for every seed, so that the test of the coverage cannot fail by chance. */
const FIXED_WORLDS = 100
const SEEDED_WORLDS = 15

const NAMES = Object.keys(ASSERTIONS) as ReadonlyArray<AssertionName>
const MAY_BE_UNCHECKED = ['key', 'user', 'hsms', 'leaves', 'audit', 'replay', 'converges', 'recovers']
const PROMISES = ['P1', 'P2', 'P3', 'P4', 'P5', 'P6', 'P7']

type NamedCase = Case<unknown> & Readonly<{ _tag: AssertionName }>

const casesOf = (run: Run): ReadonlyArray<NamedCase> =>
  NAMES.flatMap((_tag) => CASES[_tag](run).map((each): NamedCase => ({ _tag, ...each })))

const reportOf = ({ evidence }: Run, cases: ReadonlyArray<NamedCase>): Report => {
  const assertions = cases.map(({ _tag, params }) => ({ _tag, params }) as Assertion)
  const facts = { file: '', source: '', seed: 1, startedAt: '', environment: {}, isInterrupted: false }
  return makeReport({ ...evidence, scenario: { ...evidence.scenario, assertions } }, facts)
}

const outcomeOf = ({ holds, isUnchecked }: Report['assertions'][number]): Outcome =>
  holds ? 'held' : isUnchecked === true ? 'not checked' : 'broken'

/** The assertions whose result differs from the truth. */
const mismatches = (run: Run, cases: ReadonlyArray<NamedCase>): ReadonlyArray<string> => {
  // The implied assertion of a command comes first.
  const assertions = reportOf(run, cases).assertions.slice(-cases.length)
  return cases.flatMap(({ _tag, params, outcome }, i) => {
    const result = assertions[i]
    if (result !== undefined && outcomeOf(result) === outcome) return []
    return `${_tag} ${JSON.stringify(params)} should be ${outcome}: ${result?.found}`
  })
}

const promisesOf = ({ promises }: Report) =>
  Object.fromEntries(promises.map(({ id, verdict, isBlocked }) => [id, isBlocked === true ? 'blocked' : verdict]))

const warningsOf = ({ unchecked = [], warning }: Report): ReadonlyArray<string> => [
  ...new Set(
    [...unchecked, ...(warning?.split('; ') ?? [])].map(
      (text) => Object.entries(WARNINGS).find(([, form]) => form.test(text))?.[0] ?? text,
    ),
  ),
]

const shouldPass = (world: World): boolean =>
  !hasWrongResult(world) && !Object.values(expectedPromises(world)).includes('broken')

const expectedVerdict = (world: World): Report['verdict'] => {
  if (!shouldPass(world)) return 'failed'
  return expectedWarnings(world).some((name) => UNCHECKED.has(name)) ? 'inconclusive' : 'passed'
}

/** Without this assertion, any failure of a command fails the run. */
const MAY_FAIL: NamedCase = { _tag: 'successRate', params: { atLeast: 0 }, outcome: 'held' }

const described = (world: World): string => `\nThe world: ${JSON.stringify(world)}`

const runs: Run[] = []
const seededRuns = (): ReadonlyArray<Run> => runs.slice(FIXED_WORLDS)

test.serial('the timeline and the load play every generated world to its end', async (t) => {
  for (let i = 0; i < FIXED_WORLDS + SEEDED_WORLDS; i += 1) {
    const run = await play(drawWorld(i < FIXED_WORLDS ? `fixed ${i}` : `${SEED} ${i}`))
    const late = run.world.episodes.reduce((sum, { late: own }) => sum + own.before + own.inject + own.heal, 0)
    t.is(run.evidence.endedAt, run.world.duration + late, described(run.world))
    runs.push(run)
  }
})

test.serial('every assertion holds at the planted value, and fails just beyond it', (t) => {
  for (const run of runs) t.deepEqual(mismatches(run, casesOf(run)), [], described(run.world))
})

test.serial('the promises, the verdict and its warnings match the planted truth', (t) => {
  for (const run of runs) {
    const { world } = run
    // A scenario about alarms has no warning for a fault that hit no call.
    const holding = casesOf(run).filter(({ _tag, outcome }) => outcome === 'held' && !_tag.startsWith('alarm'))
    const report = reportOf(run, [MAY_FAIL, ...holding.filter((_, i) => i % 10 === 0)])
    const hasProblem = report.events.some(({ isUnexpected }) => isUnexpected === true)
    t.is(hasProblem, hasWrongResult(world), described(world))
    t.deepEqual(
      { promises: promisesOf(report), verdict: report.verdict, warnings: warningsOf(report) },
      {
        promises: expectedPromises(world),
        verdict: expectedVerdict(world),
        warnings: shouldPass(world) ? expectedWarnings(world) : [],
      },
      described(world),
    )
  }
})

test.serial('one assertion that is broken or not checked fails the run', (t) => {
  const pending = new Set(NAMES.flatMap((name) => [`${name} broken`, `${name} not checked`]))
  for (const run of runs.filter(({ world }) => shouldPass(world)))
    for (const each of casesOf(run).filter(({ _tag, outcome }) => pending.delete(`${_tag} ${outcome}`)))
      t.is(reportOf(run, [each]).verdict, 'failed', `${each._tag} in ${described(run.world)}`)
})

test.serial('the worlds reach every result of every assertion and promise, and every warning', (t) => {
  const reached = new Set(
    runs
      .slice(0, FIXED_WORLDS)
      .flatMap((run) => [
        ...casesOf(run).map(({ _tag, outcome }) => `${_tag} ${outcome}`),
        ...Object.entries(expectedPromises(run.world)).map(([id, outcome]) => `${id} ${outcome}`),
        ...(shouldPass(run.world) ? expectedWarnings(run.world) : []),
        ...(hasWrongResult(run.world) ? ['wrong result'] : []),
      ]),
  )
  const wanted = [
    ...[...NAMES, ...PROMISES].flatMap((name) => [`${name} held`, `${name} broken`]),
    ...[...MAY_BE_UNCHECKED, 'P1', 'P2', 'P5'].map((name) => `${name} not checked`),
    ...PROMISES.map((id) => `${id} blocked`),
    ...Object.keys(WARNINGS),
    'wrong result',
  ]
  t.deepEqual(
    wanted.filter((each) => !reached.has(each)),
    [],
  )
  const passed = runs.filter(({ world }) => shouldPass(world)).length
  t.true(passed > runs.length / 4 && passed < (runs.length * 3) / 4, `${passed} runs pass`)
})

test.serial('a slower machine gives the same results for the same assertions and promises', async (t) => {
  for (const run of seededRuns()) {
    const episodes = run.world.episodes.map((episode) => {
      const [{ before, inject, heal }, extra] = [episode.late, episode.cause === 'zone' ? 3350 : 0]
      return { ...episode, late: { before: before + 4150, inject: inject + extra, heal: heal + extra } }
    })
    const slower = await play({ ...run.world, episodes })
    const cases = casesOf(run).filter(({ dependsOnPace }) => dependsOnPace !== true)
    t.deepEqual(mismatches(slower, cases), [], described(slower.world))
    t.deepEqual(promisesOf(reportOf(slower, [])), expectedPromises(run.world), described(slower.world))
  }
})

for (const unrelated of ['controller', 'audit', 'aws'] as const) {
  test.serial(`an unrelated fault (${unrelated}) changes no assertion or promise, and fails no run`, async (t) => {
    // Without both the controller and the log, a run cannot know of an outage from outside.
    for (const run of seededRuns().filter(({ world }) => world.ending.silent !== 'outage log')) {
      const disturbed = await play({ ...run.world, unrelated })
      const report = reportOf(disturbed, [MAY_FAIL])
      t.deepEqual(mismatches(disturbed, casesOf(run)), [], described(disturbed.world))
      t.deepEqual(promisesOf(report), expectedPromises(run.world), described(disturbed.world))
      // No client calls KMS, so the fault `aws` is never reached.
      const isIdle = unrelated === 'aws' && shouldPass(run.world)
      t.is(report.verdict, isIdle ? 'inconclusive' : expectedVerdict(run.world), described(disturbed.world))
    }
  })
}
