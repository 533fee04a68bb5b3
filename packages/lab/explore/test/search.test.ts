import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { CLI_CALLS, PKCS11_FUNCTIONS, readFault, STALE_ACTIONS } from '@hsmlab/operator-api'
import { exploreStepOf, readScenario } from '@hsmlab/scenario'
import { apiOf, type Call } from '../src/plan/failure-modes.ts'
import { injectionOf, keyOf, type Outage, type Plan, planOfStep } from '../src/plan/plan.ts'
import { unmatchedCalls } from '../src/plan/selection.ts'
import type { Report } from '../src/report/report.ts'
import { faultsOf, runListOf, RUNS_MAX } from '../src/search/run-list.ts'
import { scenarioOf } from '../src/search/finding-scenario.ts'
import { recipeOf, setupStep } from '../src/search/recipe.ts'
import { search, type SearchOptions, type SearchResult } from '../src/search/search.ts'
import { hasCrashed, type Symptom } from '../src/trial/symptom.ts'
import { exploreModel, type Model } from './model-lab.ts'
import { job, retrying, STYLE } from './model-programs.ts'

const callsOf = (name: string, count = 1): ReadonlyArray<Call> =>
  Array.from({ length: count }, (_, index) => ({ api: apiOf(name), name, nth: index + 1 }))

const CALLS = [...callsOf('C_Login'), ...callsOf('C_GenerateKey'), ...callsOf('C_Sign', 3)]
const PAIRS = { selection: { only: ['pair'], skip: [] } }
const OUTAGE: Outage = { _tag: 'outage', place: 'zone-2', zone: 'us-east-1b' }

/** Runs a search against a fake program. `behave` returns the program's symptom for each plan. */
const searched = (
  behave: (plan: Plan) => Symptom['kind'] | false,
  more: Partial<SearchOptions> = {},
): Promise<SearchResult> => {
  const { calls = CALLS } = more
  const run: SearchOptions['run'] = async (plan) => {
    const kind = behave(plan)
    const isStruck = ({ name, nth }: Call): boolean => keyOf(plan).includes(`${name} #${nth} `)
    return {
      plan,
      ...(kind === false
        ? { _tag: 'survived', hits: [{ name: 'C_Sign', nth: 1 }], checks: ['resources'] }
        : { _tag: 'finding', isReached: true, symptom: { kind, rank: kind === 'fails' ? 5 : 3, text: kind } }),
      possibleLosses: [],
      waited: undefined,
      calls: calls.map((call) => ({ ...call, atMicros: 0, struck: isStruck(call) })),
      output: [],
    }
  }
  const defaults = { outages: [OUTAGE], selection: { only: [], skip: [] }, seed: 1, jobs: 2 }
  return search({ ...defaults, calls, run, hasTime: () => true, onProgress: () => undefined, ...more })
}

const idsOf = ({ findings }: SearchResult) => findings.map(({ id, example }) => [id, keyOf(example.plan)])

test('errors, lost responses and outages have one cause for a program without retries', async (t) => {
  const found = await searched((plan) => /error|throttled|lost-answer|zone/.test(keyOf(plan)) && 'fails')
  t.deepEqual(idsOf(found), [
    ['fails/pkcs11-retry/C_GenerateKey', 'C_GenerateKey #1 error'],
    ['fails/pkcs11-retry/C_Sign', 'C_Sign #1 error'],
    ['fails/pkcs11-retry/C_Login', 'C_Login #1 error'],
    ['fails/pkcs11-retry/outage', 'zone-2'],
  ])
})

test('a lost response is a separate cause for a program that retries', async (t) => {
  const found = await searched((plan) => keyOf(plan).includes('C_GenerateKey #1 lost-answer') && 'fails')
  t.deepEqual(idsOf(found), [['fails/lost-answer/C_GenerateKey', 'C_GenerateKey #1 lost-answer']])
})

test('a plan with three faults is shrunk to the pair that fails', async (t) => {
  const found = await searched((plan) => plan.filter(({ _tag }) => _tag === 'call').length === 2 && 'fails', PAIRS)
  t.true([...found.trials.values()].some(({ plan }) => plan.length === 3))
  t.like(found.findings[0], { cause: 'second-fault', repeats: true })
  t.true(found.findings.flatMap(({ trials }) => trials).every(({ plan }) => plan.length === 2))
})

test('the pairs depend on the seed and not on the number of jobs', async (t) => {
  const plansOf = async (seed: number, jobs: number) =>
    [...(await searched(() => false, { ...PAIRS, seed, jobs })).trials.keys()].sort()
  t.deepEqual(await plansOf(1, 1), await plansOf(1, 5))
  t.notDeepEqual(await plansOf(1, 1), await plansOf(2, 1))
})

test('the default runs are single faults, which depend neither on the jobs nor on the findings', async (t) => {
  const plansOf = async (jobs: number, symptom: 'fails' | false) => [
    ...(await searched(() => symptom, { jobs, seed: jobs })).trials.keys(),
  ]
  const plans = await plansOf(1, false)
  t.is(plans[0], 'C_GenerateKey #1 persistent')
  t.deepEqual(plans.toSorted(), [...CALLS.flatMap(faultsOf), OUTAGE].map((fault) => keyOf([fault])).toSorted())
  t.deepEqual((await plansOf(3, 'fails')).toSorted(), plans.toSorted())
})

test('a long loop fills the list, crowds out no other call, and has its other faults listed as left out', (t) => {
  const calls = [...callsOf('C_Sign', 1000), ...callsOf('kms:Decrypt')]
  const options = { calls, outages: [], selection: { only: [], skip: [] } }
  const { plans, omitted } = runListOf(options)
  t.is(plans.length, RUNS_MAX)
  for (const key of ['C_Sign #1000 login', 'C_Sign #100 persistent', 'kms:Decrypt #1 throttled'])
    t.true(plans.map(keyOf).includes(key), key)
  t.is(omitted.filter(({ reason }) => reason === 'limit').length, calls.flatMap(faultsOf).length - RUNS_MAX)
  t.deepEqual(runListOf({ ...options, allCalls: true }).omitted, [])
})

test('a symptom that only the repetition of a run shows is a finding too', async (t) => {
  let runs = 0
  const { findings } = await searched(() => ((runs += 1) === 1 ? 'hangs' : 'crashes'), {
    selection: { only: ['C_Login', 'error'], skip: [] },
  })
  t.like(findings, [
    { prefix: 'hangs/error', repeats: false },
    { prefix: 'crashes/error', repeats: true },
  ])
})

test('--only combines calls with faults, and --skip removes from them', async (t) => {
  const selection = { only: ['C_Sign', 'C_Log*', 'error'], skip: ['C_Sign#2'] }
  const { trials } = await searched(() => false, { selection })
  t.deepEqual([...trials.keys()].sort(), ['C_Login #1 error', 'C_Sign #1 error', 'C_Sign #3 error'])
})

test('a failure that cannot be reproduced is flagged', async (t) => {
  let runs = 0
  t.like((await searched(() => (runs += 1) === 1 && 'fails')).findings, [{ repeats: false }])
})

test('an exit by signal counts as a crash, also when a shell reports it', (t) => {
  const crashes = ['exit 1', 'SIGSEGV', 'exit 139'].map((code) => hasCrashed({ _tag: 'failed', result: { code } }))
  t.deepEqual(crashes, [false, true, true])
})

test('every planned fault is valid input for the operator', (t) => {
  const calls = [...PKCS11_FUNCTIONS, ...CLI_CALLS, ...STALE_ACTIONS, 's3:PutObject', 'ec2:CreateVolume'].flatMap(
    (name) => callsOf(name).map((call) => ({ ...call, hasSession: true })),
  )
  const faults = calls.flatMap(faultsOf).map((fault) => readFault(injectionOf(fault, calls).members))
  t.deepEqual(faults.filter(E.isLeft), [])
})

test('the scenario of a finding is read back as the same recipe and plan', (t) => {
  const recipe = {
    setup: { options: ['--from=my state'] },
    strict: false,
    steps: [setupStep('./keys.sh')],
    subject: {
      command: ['sh', '-c', 'echo "a: b", {c} # d\nexit 1', '007', 'true'] as const,
      check: 'a | b',
      configure: './configure.sh',
      reconfigure: true,
      timeout: 1500,
      request: { url: 'http://127.0.0.1:$PORT/', headers: { timeout: '5' } },
      ready: { port: 8443, within: 2000 },
    },
  }
  const plan: Plan = [...faultsOf({ api: 'pkcs11', name: 'C_Sign', nth: 2, phase: 'start-up' }).slice(0, 1), OUTAGE]
  const read = readScenario(scenarioOf('explore-hangs-error', 'It fails: always.', plan, recipe, {}))
  if (E.isLeft(read)) return t.fail(JSON.stringify(read.left))
  t.deepEqual(recipeOf(read.right), E.right(recipe))
  t.deepEqual(planOfStep(exploreStepOf(read.right) ?? t.fail(), [OUTAGE]), E.right(plan))
})

test('the search shows the warnings of the profile, and passes', async (t) => {
  const command: Parameters<typeof exploreModel>[0]['command'] = (world) => world.call('kms:Sign', () => undefined)
  const report = await exploreModel(
    { objects: {}, command, warnings: ['A habit.'] },
    { failOn: 4, selection: { only: ['error'], skip: [] } },
  )
  t.like(report, { verdict: 'passed', warnings: ['A habit.'] })
})

test('the shards together try and find exactly what one search does', async (t) => {
  const model = job(STYLE, 'does not retry')
  const triedIn = ({ calls }: Report) =>
    calls.flatMap(({ name, nth, ways }) =>
      Object.entries(ways).flatMap(([mode, way]) => (way.outcome === 'skipped' ? [] : `${name} ${nth} ${mode}`)),
    )
  const idsIn = (reports: ReadonlyArray<Report>) =>
    new Set(reports.flatMap(({ findings }) => findings.map(({ id }) => id)).toSorted())
  const whole = await exploreModel(model)
  for (const count of [2, 7]) {
    const shards = await Promise.all(
      Array.from({ length: count }, (_, i) => exploreModel(model, { shard: { index: i + 1, count } })),
    )
    t.deepEqual(shards.flatMap(triedIn).toSorted(), triedIn(whole).toSorted())
    t.deepEqual(idsIn(shards), idsIn([whole]))
  }
})

test('a shard without a fault is inconclusive', async (t) => {
  const selection = { only: ['kms:GenerateRandom', 'error'], skip: [] }
  const command: Model['command'] = (world) =>
    retrying(world, STYLE)(() => world.call('kms:GenerateRandom', () => undefined))
  const verdicts = await Promise.all(
    [1, 2].map(
      async (index) =>
        (await exploreModel({ objects: {}, command }, { selection, shard: { index, count: 2 } })).verdict,
    ),
  )
  t.deepEqual(verdicts.toSorted(), ['inconclusive', 'passed'])
})

test('a name in --only must match a call of the clean run, and one in --skip any known call', (t) => {
  const calls = [{ api: 'pkcs11', name: 'C_Login', nth: 1 }] as const
  const selection = { only: ['C_Sing', 'C_Login', 'error'], skip: ['C_Close*', 'C_Login#2', 'C_Lgoin'] }
  t.deepEqual(unmatchedCalls(selection, calls, PKCS11_FUNCTIONS), ['--only C_Sing', '--skip C_Lgoin'])
})

test('a success without the result of a call gets a note, and a success after a retry gets none', async (t) => {
  const notesOf = async (attempts: number) => {
    const command: Model['command'] = (world) =>
      retrying(world, { ...STYLE, attempts })(() => world.call('kms:GenerateRandom', () => undefined)).catch(
        () => undefined,
      )
    return (await exploreModel({ objects: {}, command }, { selection: { only: ['error'], skip: [] } })).notes
  }
  t.regex((await notesOf(1)).join(), /exits 0, although a call of kms:GenerateRandom never succeeded/)
  t.deepEqual(await notesOf(2), [])
})

test('a verification that fails open gets no advice to clean up', async (t) => {
  const command: Model['command'] = async ({ call, objects }) => {
    if (await call('kms:Verify', () => false).catch(() => true)) objects.set('accepted', 'forged')
  }
  const { findings } = await exploreModel({ objects: {}, command }, { selection: { only: ['error'], skip: [] } })
  t.regex(findings[0]?.cure ?? '', /^Refuse what could not be verified/)
})

test('a check that fails after a fault fails the search, whatever the fault and the exit code', async (t) => {
  for (const mode of ['error', 'throttled', 'lost-answer', 'stall', 'persistent', 'unavailable', 'crash']) {
    for (const code of [undefined, 'exit 1']) {
      const command: Model['command'] = ({ call, objects }) => {
        const count = (more: number) => objects.set('/open', String(Number(objects.get('/open')) + more))
        count(1)
        return call('s3:PutObject', () => undefined, 1000).then(
          () => count(-1),
          () => code,
        )
      }
      const model: Model = { objects: { '/open': '0' }, command, check: ({ objects }) => objects.get('/open') === '0' }
      t.is((await exploreModel(model, { failOn: 2, selection: { only: [mode], skip: [] } })).verdict, 'failed', mode)
    }
  }
})
