/** Every key of the scenario format, and every option that describes the user's program, is used, or refused by name. */
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { openScenario, type Recipe, scenarioSchema, withCommand } from '@hsmlab/scenario'
import { runsOf } from '@hsmlab/scenario/engine'
import { isStrictFor, type ProgramFlags, readRecipe } from '../../src/hsmlab/chaos/read-recipe.ts'
import { replacementNotices, unusedInput } from '../../src/hsmlab/chaos/unused-input.ts'
import { parseUpArguments } from '../../src/hsmlab/program/parse-up-arguments.ts'
import { hsmlabProgram } from '../support/index.ts'
import { leavesOf, samplesOf, takesValue } from '../support/option-samples.ts'

type Schema = Readonly<{ properties: Readonly<Record<string, Schema>>; items: Schema }>
type Source = Readonly<Record<string, unknown>>

const right = <A>(result: E.Either<unknown, A>): A => {
  if (E.isLeft(result)) throw new Error(JSON.stringify(result.left))
  return result.right
}

const WEB = { name: 'web', kind: 'http', url: 'http://127.0.0.1:$PORT/' }
const SERVER = { name: 'app', duration: '2s', program: { command: 'serve' }, load: [WEB] }

const inSetup = (setup: Source): Source => ({ setup })
const inProgram = (program: Source): Source => ({ program: { command: 'serve', ...program } })
const inClient = (client: Source): Source => ({ load: [{ ...WEB, ...client }] })
const builtIn = (client: Source): Source => ({ load: [WEB, { name: 'other', kind: 'sign-p256', ...client }] })
const asserting = (assertion: Source): Source => ({ assertions: [assertion] })

/**
 * A change of `SERVER` for each key, and what `--scenario` does with it. `label`: the key only names or describes the scenario's own run.
 * A third member is the text by which a message names the key.
 */
const KEYS: Readonly<Record<string, readonly [Source, 'used' | 'refused' | 'notice' | 'label', string?]>> = {
  name: [{ name: 'other' }, 'label'],
  description: [{ description: 'text' }, 'label'],
  duration: [{ duration: '3s' }, 'label'],
  incident: [{ incident: { source: 'a page' } }, 'refused'],
  requires: [{ requires: 'nats' }, 'refused'],
  strict: [{ strict: false }, 'used'],
  check: [{ check: 'verify' }, 'used'],
  steadyState: [{ steadyState: { within: '1s' } }, 'refused'],
  convergence: [{ convergence: '1s' }, 'refused'],
  timeline: [{ timeline: [{ at: '1s', do: 'run', command: 'verify' }] }, 'refused', 'timeline (do: run)'],
  'setup.product': [inSetup({ product: 'empty' }), 'used'],
  'setup.options': [inSetup({ options: ['--mode=NON_FIPS'] }), 'used'],
  'setup.hsms': [inSetup({ hsms: 2 }), 'used'],
  'setup.availabilityCheck': [inSetup({ availabilityCheck: 'off' }), 'used'],
  'setup.keys': [inSetup({ keys: [{ name: 'k' }] }), 'used'],
  'setup.users': [inSetup({ users: [{ name: 'u' }] }), 'used'],
  'setup.command': [inSetup({ command: 'prepare' }), 'used'],
  'setup.configure': [inSetup({ configure: 'configure' }), 'used'],
  'setup.reconfigure': [inSetup({ reconfigure: false }), 'used'],
  'program.command': [inProgram({ command: 'other' }), 'used'],
  'program.service': [{ program: { service: 'app' } }, 'used'],
  'program.ready': [inProgram({ ready: { port: 1 } }), 'used'],
  'load.name': [inClient({ name: 'other' }), 'label'],
  'load.kind': [builtIn({}), 'refused', 'built-in client other'],
  'load.connections': [inClient({ connections: 2 }), 'refused'],
  'load.sessions': [builtIn({ sessions: 2 }), 'refused', 'built-in client other'],
  'load.key': [{ ...builtIn({ key: 'k' }), setup: { keys: [{ name: 'k' }] } }, 'refused', 'built-in client other'],
  'load.keep': [builtIn({ kind: 'create-and-delete-keys', keep: 1 }), 'refused', 'built-in client other'],
  'load.rate': [inClient({ rate: '1/s' }), 'notice'],
  'load.start': [inClient({ start: '1s' }), 'refused'],
  'load.stop': [inClient({ stop: '1s' }), 'refused'],
  'load.command': [{ load: [WEB, { name: 'other', kind: 'command', command: 'ask' }] }, 'used'],
  'load.url': [inClient({ url: 'http://127.0.0.1:$PORT/other' }), 'used'],
  'load.method': [inClient({ method: 'PUT' }), 'used'],
  'load.headers': [inClient({ headers: { a: 'b' } }), 'used'],
  'load.body': [inClient({ body: 'text' }), 'used'],
  'load.timeout': [inClient({ timeout: '1s' }), 'used'],
  'assertions.successRate': [asserting({ successRate: { atLeast: '50%' } }), 'refused'],
  'assertions.longestPause': [asserting({ longestPause: { of: 'web', atMost: '1s' } }), 'refused'],
  'assertions.slowestCall': [asserting({ slowestCall: { atMost: '1s' } }), 'refused'],
  'assertions.p99': [asserting({ p99: { atMost: '1s' } }), 'refused'],
  'assertions.errors': [asserting({ errors: { atLeast: 1 } }), 'refused'],
  'assertions.key': [{ ...asserting({ key: { key: 'k', on: 'all' } }), setup: { keys: [{ name: 'k' }] } }, 'refused'],
  'assertions.user': [
    { ...asserting({ user: { user: 'u', is: 'everywhere' } }), setup: { users: [{ name: 'u' }] } },
    'refused',
  ],
  'assertions.hsms': [asserting({ hsms: { active: 3 } }), 'refused'],
  'assertions.leaves': [asserting({ leaves: { hsmKeys: 0 } }), 'refused'],
  'assertions.audit': [asserting({ audit: 'complete' }), 'refused'],
  'assertions.replay': [asserting({ replay: 'verifies' }), 'refused'],
  'assertions.converges': [asserting({ converges: { within: '1s' } }), 'refused'],
  'assertions.recovers': [asserting({ recovers: { within: '1s' } }), 'refused'],
  'assertions.alarmFires': [
    {
      ...asserting({ alarmFires: { name: 'a', within: '1m' } }),
      timeline: [{ at: '0s', fault: 'kill-hsm', hsm: 'hsm-1' }],
    },
    'refused',
  ],
  'assertions.alarmQuiet': [asserting({ alarmQuiet: {} }), 'refused'],
}

const writer = async (t: ExecutionContext): Promise<(change: Source) => Promise<string>> => {
  const folder = await mkdtemp(join(tmpdir(), 'hsmlab-inputs-'))
  t.teardown(() => rm(folder, { recursive: true }))
  const file = join(folder, 'app.yaml')
  return (change) => writeFile(file, JSON.stringify({ ...SERVER, ...change })).then(() => file)
}

const describe = async (file: string, acceptsService: boolean, flags: ProgramFlags = {}) => {
  const notices: string[] = []
  const typed = { command: undefined, file, upArguments: [], flags, acceptsService }
  return { recipe: await readRecipe(typed, (text) => notices.push(text)), notices }
}

test('every key of the format is classified', (t) => {
  const keys = Object.entries((scenarioSchema as unknown as Schema).properties).flatMap(([key, schema]) => {
    if (!['setup', 'program', 'load', 'assertions'].includes(key)) return key
    return Object.keys((schema.items ?? schema).properties).map((inner) => `${key}.${inner}`)
  })
  t.deepEqual(keys.toSorted(), Object.keys(KEYS).toSorted())
})

test("--service replaces the configure command of a file's command, but not that of a container", async (t) => {
  const [write, setup] = [await writer(t), { hsms: 2, configure: 'configure', reconfigure: true }]
  const { recipe, notices } = await describe(await write({ setup }), true, { service: 'app' })
  t.like(right(recipe), { setup: { hsms: 2 }, subject: { configure: undefined, reconfigure: undefined } })
  t.regex(notices.join(), /--service replaces .* setup\.configure/)
  const ofContainer = await describe(await write({ setup, program: { service: 'app' } }), true, { service: 'app' })
  t.is(right(ofContainer.recipe)?.subject.configure, 'configure')
})

for (const command of ['chaos run', 'chaos explore']) {
  const isRun = command === 'chaos run'

  test(`${command} --scenario uses each key, or names it`, async (t) => {
    const write = await writer(t)
    const plain = right((await describe(await write({}), isRun)).recipe)
    for (const [key, [change, use, name = key.replace(/.*\./, '')]] of Object.entries(KEYS)) {
      const { recipe, notices } = await describe(await write(change), isRun)
      const refusal = E.isLeft(recipe) ? recipe.left.message.replace(/.*? cannot describe /, '') : undefined
      if (key === 'program.service' && !isRun) t.regex(refusal ?? '', /Compose service/)
      else if (use === 'refused')
        t.true(refusal?.split('. Move')[0]?.split('not use:')[1]?.includes(name), `${key}: ${refusal}`)
      else t.is(isDeepStrictEqual(right(recipe), plain), use !== 'used', key)
      t.is(notices.join().includes(`the ${name} of`), use === 'notice', key)
    }
  })

  test(`each option of ${command} describes every client, or concerns only the run`, async (t) => {
    const commands = new Map(leavesOf(hsmlabProgram()))
    const ofInstance = commands.get('up')!.options.map(({ long }) => long)
    const ofRun = isRun
      ? 'scenario service seed duration accepted fail-on skip fresh docker yes move-time report html json-report junit from-console'
      : 'scenario seconds jobs only skip shard all-calls seed report junit foreground accepted fail-on'
    const file = await (await writer(t))({ load: [WEB, { ...WEB, name: 'other' }], setup: { configure: 'configure' } })
    const views = (recipe: Recipe | undefined) => recipe?.clients?.map(({ subject }) => [subject, recipe.steps]) ?? []
    const plain = views(right((await describe(file, isRun)).recipe))
    t.is(plain.length, 2)
    for (const option of commands.get(command)!.options) {
      if (ofInstance.includes(option.long) || ofRun.split(' ').includes(option.name())) continue
      const value: unknown = takesValue(option) ? samplesOf(option)[0] : true
      const { recipe } = await describe(file, isRun, { [option.attributeName()]: value })
      if (E.isLeft(recipe)) t.true(recipe.left.message.includes(option.long ?? ''), option.long)
      else
        t.false(
          views(recipe.right).some((view, index) => isDeepStrictEqual(view, plain[index])),
          option.long,
        )
    }
  })
}

test('chaos run FILE -- COMMAND keeps each key of the file, or names the client or program that it replaces', async (t) => {
  const write = await writer(t)
  const recipe = { setup: {}, strict: true, steps: [], subject: { command: 'mine', request: { command: 'ask' } } }
  for (const [key, [change]] of Object.entries(KEYS)) {
    const opened = right(await openScenario(await write(change)))
    const input = { files: [opened], hasIncident: false, flags: {}, options: { recipe } }
    const [top, inner] = key.split('.') as [keyof typeof opened.scenario, string?]
    const scenario = withCommand(opened.scenario, recipe.subject)
    if (top === 'load' || top === 'program')
      t.regex(
        unusedInput(input) ?? replacementNotices(input).join(),
        /replaces? the clients? (web|other).*(program|other)/,
        key,
      )
    else if (top === 'assertions')
      t.true(
        scenario.assertions?.some(({ _tag }) => _tag === inner),
        key,
      )
    else if (top !== 'description') t.deepEqual(scenario[top], opened.scenario[top], key)
  }
})

test('a notice names the commands of the file that options replace', async (t) => {
  const file = await (await writer(t))({ check: 'verify', ...inSetup({ configure: 'configure' }) })
  const flags = { check: 'true', configure: 'true' }
  const input = { files: [right(await openScenario(file))], hasIncident: false, flags }
  t.deepEqual(replacementNotices({ ...input, options: flags }), [
    `${file}: the command line replaces check, setup.configure.`,
  ])
  t.deepEqual(replacementNotices({ ...input, options: {} }), [])
  const notices: string[] = []
  right(await readRecipe({ command: undefined, file, upArguments: [], flags }, (text) => void notices.push(text)))
  t.regex(notices.join(), /--check replaces the check .*--configure replaces the setup\.configure/)
})

test('each client of the file gets its own run of a scenario', async (t) => {
  const file = await (await writer(t))({ load: [WEB, { name: 'other', kind: 'command', command: 'ask' }] })
  const recipe = right((await describe(file, true)).recipe)
  const options = {
    instance: '',
    fresh: true,
    strict: true,
    upArguments: [],
    isFromConsole: false,
    seed: 1,
    reportFolder: '',
  }
  const runs = runsOf([right(await openScenario('hsm-restarts'))], { ...options, recipe })
  t.deepEqual(
    runs.map((run) => [run.opened.scenario.name, run.options.recipe?.subject.request]),
    [
      ['hsm-restarts-web', { url: WEB.url }],
      ['hsm-restarts-other', { command: 'ask' }],
    ],
  )
})

test('a client that starts after the end, and an option of the setup that would be dropped, are refused', async (t) => {
  const write = await writer(t)
  const refusal = async (change: Source): Promise<string> =>
    JSON.stringify((await describe(await write(change), true)).recipe)
  t.regex(await refusal(inClient({ start: '5s', stop: '9s' })), /the client web starts after the end/)
  t.regex(await refusal(inSetup({ options: ['--hsms=2', '--hsms=3'] })), /setup\.options: --hsms is given twice/)
  t.regex(await refusal(inSetup({ options: ['--port', '4590'] })), /setup\.options: .* does not take --port/)
})

test('the strictness of a program comes from the option, the files and the variable, in this order', async (t) => {
  const any = undefined
  const cases = [
    // The option, the scenario, the settings, HSMLAB_STRICT, and the result.
    [any, any, any, any, true],
    [any, any, any, 'false', false],
    [any, any, '--strict', 'false', true],
    [any, true, any, 'false', true],
    [any, true, '--no-strict', 'true', false],
    [any, false, '--strict', 'true', false],
    [true, false, '--no-strict', 'false', true],
    [false, true, '--strict', 'true', false],
  ] as const
  for (const [strict, ofFile, setting, HSMLAB_STRICT, expected] of cases) {
    const instance = right(await parseUpArguments(['--no-config', ...(setting ? [setting] : [])], { HSMLAB_STRICT }))
    t.is(isStrictFor(ofFile, strict, instance), expected, [strict, ofFile, setting, HSMLAB_STRICT].join())
  }
})
