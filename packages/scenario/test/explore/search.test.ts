import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { PKCS11_FUNCTIONS, readFault } from '@hsmlab/protocol/local'
import { faultMembers, keyOf, type Outage, type Plan } from '../../src/explore/plan.ts'
import { scenarioOf } from '../../src/explore/scenario-file.ts'
import { search, type SearchResult, type SearchOptions } from '../../src/explore/search.ts'
import { type Symptom, symptomOfProgram } from '../../src/explore/symptom.ts'
import { type Call, failureModesOf } from '../../src/explore/failure-modes.ts'
import { readScenario } from '../../src/file/read-scenario.ts'

const callsOf = (name: string, count = 1): ReadonlyArray<Call> =>
  Array.from({ length: count }, (_, index) => ({ api: name.includes(':') ? 'aws' : 'pkcs11', name, nth: index + 1 }))

const CALLS = [...callsOf('C_Login'), ...callsOf('C_GenerateKey'), ...callsOf('C_Sign', 3)]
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
    const made = calls.map((call) => ({ ...call, atMicros: 0, struck: isStruck(call) }))
    return {
      plan,
      symptom: kind === false ? undefined : { kind, text: kind },
      isReached: true,
      calls: made,
      output: [],
    }
  }
  return search({
    calls,
    outages: [OUTAGE],
    seed: 1,
    jobs: 2,
    run,
    hasTime: () => true,
    onProgress: () => undefined,
    ...more,
  })
}

const told = ({ findings }: SearchResult) => findings.map(({ cause, example }) => [cause, keyOf(example.plan)])

test('errors, lost responses and outages give one finding for a program without retries', async (t) => {
  const found = await searched((plan) => /error|throttled|lost-answer|zone/.test(keyOf(plan)) && 'fails')
  t.deepEqual(told(found), [['pkcs11-retry', 'C_GenerateKey #1 error']])
})

test('a lost response is a separate cause for a program that retries', async (t) => {
  const found = await searched((plan) => keyOf(plan).includes('C_GenerateKey #1 lost-answer') && 'leaves-more')
  t.deepEqual(told(found), [['lost-answer', 'C_GenerateKey #1 lost-answer']])
})

test('a plan with three faults is shrunk to the pair that fails', async (t) => {
  const found = await searched((plan) => plan.filter(({ _tag }) => _tag === 'call').length === 2 && 'hangs')
  t.true(found.trials.some(({ plan }) => plan.length === 3))
  t.like(found.findings, [{ cause: 'second-fault', repeats: true }])
  t.true(found.findings.flatMap(({ trials }) => trials).every(({ plan }) => plan.length === 2))
})

test('the pairs depend on the seed and not on the number of jobs', async (t) => {
  const plansOf = async (seed: number, jobs: number) =>
    (await searched(() => false, { seed, jobs })).trials.map(({ plan }) => keyOf(plan)).sort()
  t.deepEqual(await plansOf(1, 1), await plansOf(1, 5))
  t.notDeepEqual(await plansOf(1, 1), await plansOf(2, 1))
})

test('a small budget covers each kind of call, and the other plans are reported as not tried', async (t) => {
  let left = 2
  const calls = [...callsOf('C_Sign', 1000), ...callsOf('kms:Decrypt')]
  const { trials, untried } = await searched(() => false, { calls, hasTime: () => (left -= 1) >= 0 })
  t.deepEqual(
    trials.map(({ plan }) => keyOf(plan)),
    ['C_Sign #1 error', 'kms:Decrypt #1 error'],
  )
  t.true(untried.length > calls.flatMap(failureModesOf).length - 2)
})

test('a failure that cannot be reproduced is flagged', async (t) => {
  let runs = 0
  t.like((await searched(() => (runs += 1) === 1 && 'fails')).findings, [{ repeats: false }])
})

test('an exit by signal counts as a crash, also when a shell reports it', (t) => {
  const kinds = ['CKR_OK', 'exit 1', 'SIGSEGV', 'exit 139', 'no answer'].map(
    (code) => symptomOfProgram({ code }, 1000)?.kind,
  )
  t.deepEqual(kinds, [undefined, 'fails', 'crashes', 'crashes', 'hangs'])
})

test('every planned fault is valid input for the operator', (t) => {
  const calls = [...PKCS11_FUNCTIONS, 'kms:CreateKey', 's3:PutObject', 'ec2:CreateVolume'].flatMap((name) =>
    callsOf(name),
  )
  const faults = calls.flatMap((call) =>
    failureModesOf(call).map((mode) => readFault(faultMembers({ _tag: 'call', call, mode }, false))),
  )
  t.deepEqual(faults.filter(E.isLeft), [])
})

test('the scenario of a finding keeps commands and options as they were typed', async (t) => {
  const [finding = t.fail()] = (await searched((plan) => plan.length > 1 && keyOf(plan).includes('zone') && 'fails'))
    .findings
  const command = ['sh', '-c', 'echo "a: b", {c} # d\nexit 1', '007', 'true'] as const
  const recipe = {
    command,
    setup: './keys.sh',
    check: 'a | b',
    upArguments: ['--from=my state'],
    isEmpty: false,
    timeout: 1500,
  }
  const read = readScenario(scenarioOf(finding, 'It fails: always.', recipe))
  if (E.isLeft(read)) return t.fail(JSON.stringify(read.left))
  t.deepEqual(read.right.setup?.options, recipe.upArguments)
  const runs = read.right.timeline?.flatMap((step) => (step._tag === 'action' ? [step.action] : []))
  t.like(runs, [{ command: './keys.sh' }, { command, timeout: 1500 }, { command: 'a | b' }])
})
