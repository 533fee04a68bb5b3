import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { limitProblem, profileOf, profilePage, summaryLines } from '../src/index.ts'
import { profiled, times } from './model-programs.ts'

const limit = (name: string, max: number) => ({ name, max })

const awsActions = async () => ['kms:Decrypt']

test('a million calls of many programs are all counted, in a profile of bounded size', async (t) => {
  const world = await profiled()
  times(1000, (index) => {
    const own = world.start(`program ${index}`)
    times(998, () => own.sign())
    world.aws('s3:HeadObject', index, `Error${index}`)
    own.kill()
  })
  const profile = await world.end([limit('calls', 999_999)])
  t.like(profile.limits, [{ value: 1_000_000, outcome: 'exceeded' }])
  t.like(profile.programs.at(-1), { program: 'other programs', operations: 950 * 998 })
  t.true(JSON.stringify(profile).length < 40_000)
})

test('a recording that the program starts and stops does not disturb the profile', async (t) => {
  const world = await profiled()
  const own = world.start('tests')
  t.true(E.isRight(await world.recorder.startRecording()))
  own.sign()
  t.true(E.isRight(await world.recorder.stopRecording()))
  own.sign()
  t.like((await world.end()).calls[0], { name: 'C_Sign', count: 2 })
})

test('a limit holds up to its value', async (t) => {
  const world = await profiled()
  const own = world.start('signer')
  own.open()
  times(20, () => [own.find(0), own.sign(), own.sign(), world.aws('kms:Sign', 0)])
  const values = {
    warnings: 1,
    'repeated-search': 1,
    'not-strict': 0,
    calls: 82,
    'kms:*': 20,
    C_Login: 0,
    'searches-per-operation': 0.5,
    'sessions-per-operation': 0.025,
  }
  const { limits } = await world.end(
    Object.entries(values).flatMap(([name, value]) => [limit(name, value), limit(name, value - 0.001)]),
  )
  t.deepEqual(
    limits.map(({ outcome }) => outcome),
    Object.keys(values).flatMap(() => ['held', 'exceeded']),
  )
})

test('a limit for each operation is not checked without operations', async (t) => {
  const world = await profiled()
  world.start('lister').find(0)
  t.like((await world.end([limit('searches-per-operation', 1)])).limits, [{ outcome: 'not-checked' }])
})

test('without calls or without counts, no limit holds and no text claims that there are no warnings', async (t) => {
  const world = await profiled()
  const empty = await world.end([limit('warnings', 0)])
  const ended = await world.profiler.api.endProfile()
  if (E.isRight(ended)) return t.fail('A profile that does not run has counts.')
  const lost = profileOf(
    { command: 'model', exitCode: 0, atMicros: 0, micros: 1, refusals: empty.refusals, rulesOff: [] },
    ended,
    [limit('warnings', 0)],
  )
  t.deepEqual([empty.verdict, lost.verdict, 'warnings' in lost], ['no-calls', 'not-recorded', false])
  for (const profile of [empty, lost]) {
    t.like(profile.limits, [{ outcome: 'not-checked' }])
    t.notRegex(summaryLines(profile).join() + profilePage(profile), /no warnings|badge passed/i)
  }
})

test('the text and the page name the default rules that were off', async (t) => {
  const profile = await (await profiled()).end([])
  const lenient = { ...profile, rulesOff: ['failover'] }
  for (const text of [summaryLines(lenient).join(), profilePage(lenient)]) t.regex(text, /rule is off \(failover\)/)
  t.notRegex(summaryLines(profile).join(), /off/)
})

test('a limit with an unknown name is refused with the nearest name', async (t) => {
  t.is(
    await limitProblem(
      ['warnings', 'C_Find*', 'kms:decrypt'].map((name) => limit(name, 1)),
      awsActions,
    ),
    undefined,
  )
  t.regex((await limitProblem([limit('kms:Decrpyt', 1)], awsActions)) ?? '', /Did you mean kms:Decrypt\?$/)
  t.regex((await limitProblem([limit('warning', 1)], awsActions)) ?? '', /Did you mean warnings\?$/)
})

test("the names of the user's programs stay text in the page", async (t) => {
  const [world, name] = [await profiled(), '"><script>alert(1)</script>']
  const own = world.start(name)
  times(20, () => own.sign('CKR_DEVICE_ERROR'))
  const page = profilePage(await world.end([], name))
  t.true(page.includes('alert(1)'))
  t.false(page.includes('<script'))
})
