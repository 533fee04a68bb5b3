import { setImmediate as settle } from 'node:timers/promises'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type { Leftovers, LocalError, ScenarioRun } from '@hsmlab/operator-api'
import { KEYS_LISTED_MAX, leftoversIn } from '../src/operator/scenario-leftovers.ts'
import {
  LEFTOVERS_MILLIS,
  LINES_MAX,
  type RunListener,
  scenarioRuns,
  STOP_MILLIS_MAX,
} from '../src/operator/scenario-runs.ts'
import { refusedWith, right } from './support/results.ts'

const FOOTPRINT = { keyPrefix: 'here-1-', users: ['bob'], effects: [] }
const NOTHING: Leftovers = { keyCount: 0, users: [], commands: [] }
const UNSUITABLE = { code: 'ScenarioNotRun', message: 'here needs 3 HSMs.\nAdd --fresh.' }
const NO_EVENTS = { emit: async () => true, onGone: () => undefined }

type Launched = RunListener & { isFresh: boolean; signals: string[]; end: (problem?: LocalError) => Promise<void> }
type Disk = { run?: ScenarioRun; isFull?: boolean }

const open = (disk: Disk = {}) => {
  const launched: Launched[] = []
  const world = { millis: 0, searches: 0, left: NOTHING, timers: new Map<() => void, number>() }
  const runs = scenarioRuns({
    clock: {
      monotonicMillis: () => world.millis,
      after: (millis, run) => {
        world.timers.set(run, millis)
        return () => void world.timers.delete(run)
      },
    },
    newId: () => `run-${launched.length}`,
    list: async () =>
      E.right({ scenarios: ['here', 'apart'].map((name) => ({ name, description: '', isFresh: name === 'apart' })) }),
    launch: (_name, isFresh, listener) => {
      const { promise: ended, resolve } = Promise.withResolvers<E.Either<LocalError, unknown>>()
      const signals: string[] = []
      const end = (problem?: LocalError): Promise<void> => {
        resolve(problem === undefined ? E.right(undefined) : E.left(problem))
        return settle()
      }
      launched.push({ ...listener, isFresh, signals, end })
      const kill = (): void => {
        signals.push('kill')
        void end(UNSUITABLE)
      }
      return { ended, stop: () => void signals.push('stop'), kill }
    },
    load: async () => E.right(disk.run),
    store: async (run) => (disk.isFull === true ? E.left({ code: 'Full', message: '' }) : E.right((disk.run = run))),
    sendReport: async () => E.right({}),
    findLeftovers: async () => {
      world.searches += 1
      return world.left
    },
  })
  const { handlers } = runs
  const current = async (): Promise<ScenarioRun | undefined> => {
    right(await handlers.scenarioRun({}, NO_EVENTS))
    await settle()
    return right(await handlers.scenarioRun({}, NO_EVENTS)).run
  }
  const ask = (name: string) => handlers.runScenario({ name }, NO_EVENTS)
  const start = async (name = 'here'): Promise<Launched> => {
    right(await ask(name))
    return launched.at(-1) as Launched
  }
  const stop = (id = 'run-0') => handlers.stopScenario({ id }, NO_EVENTS)
  const report = (id = 'run-0') => handlers.scenarioReport({ id, format: 'json' }, NO_EVENTS)
  return { ...runs, launched, world, current, ask, start, stop, report }
}

test('only one listed scenario runs at a time', async (t) => {
  const { ask, launched, current } = open()
  t.is(await current(), undefined)
  t.like(await ask('mine.yaml'), refusedWith('NoSuchScenario'))
  t.like(await Promise.all([ask('here'), ask('apart')]), [{ right: {} }, refusedWith('ScenarioRunning')])
  await launched[0]?.end()
  right(await ask('apart'))
  t.deepEqual(
    launched.map(({ isFresh }) => isFresh),
    [false, true],
  )
})

test('a run does not start unless its record is stored', async (t) => {
  const { ask, launched, current } = open({ isFull: true })
  t.like(await ask('here'), refusedWith('Full'))
  t.deepEqual([launched, await current()], [[], undefined])
})

test('a finished run keeps its last lines and its report across a restart', async (t) => {
  const disk = {}
  const { start, report } = open(disk)
  const run = await start()
  for (let i = 0; i <= LINES_MAX; i += 1) run.onLine(String(i))
  t.like(await report(), refusedWith('NoReport'))
  await run.end()
  const next = open(disk)
  t.like(await next.current(), { state: 'finished', lines: ['1'] })
  t.like([await next.report(), await next.report('older')], [{ right: {} }, refusedWith('NoSuchRun')])
})

test('a scenario that cannot use the instance gets a temporary one, once', async (t) => {
  const { start, launched, current } = open()
  await (await start()).end(UNSUITABLE)
  const lines = ['here gets a temporary instance, because it cannot use this one: here needs 3 HSMs.']
  t.like(await current(), { state: 'running', isFresh: true, lines })
  await launched[1]?.end(UNSUITABLE)
  t.like(await current(), { state: 'not run', problem: UNSUITABLE.message })
  t.deepEqual(
    launched.map(({ isFresh }) => isFresh),
    [false, true],
  )
})

test('a run that fails after its first change is interrupted, and is not repeated', async (t) => {
  const { start, launched, current } = open()
  const run = await start()
  run.onBegin(FOOTPRINT)
  await run.end(UNSUITABLE)
  t.like(await current(), { state: 'interrupted', leftovers: NOTHING })
  t.is(launched.length, 1)
})

test('a run is asked to stop once, and is killed if it does not', async (t) => {
  const { start, stop, current, world } = open()
  const run = await start()
  t.like(await stop('older'), refusedWith('NoSuchRun'))
  t.like([await stop(), await stop(), await current()], [{ right: {} }, { right: {} }, { state: 'stopping' }])
  t.deepEqual([...world.timers.values()], [STOP_MILLIS_MAX])
  for (const fire of world.timers.keys()) fire()
  t.like(await current(), { state: 'interrupted' })
  t.deepEqual(run.signals, ['stop', 'kill'])
})

test('a run that is stopped before its first change does not move to a temporary instance', async (t) => {
  const { start, stop, current, launched, world } = open()
  const run = await start()
  right(await stop())
  await run.end(UNSUITABLE)
  t.like(await current(), { state: 'interrupted' })
  t.deepEqual([launched.length, world.timers.size], [1, 0])
})

for (const how of ['is killed', 'stops'] as const) {
  test(`a run is interrupted if the instance ${how}, and its leftovers are listed until they are gone`, async (t) => {
    const disk = {}
    const first = open(disk)
    const run = await first.start()
    run.onBegin(FOOTPRINT)
    await (how === 'stops' ? first.close() : settle())
    t.deepEqual(run.signals, how === 'stops' ? ['kill'] : [])
    const { current, world } = open(disk)
    world.left = { ...NOTHING, keyCount: 9 }
    t.like(await current(), { state: 'interrupted', footprint: FOOTPRINT, leftovers: { keyCount: 9 } })
    world.left = NOTHING
    t.like(await current(), { leftovers: { keyCount: 9 } })
    for (const _ of [1, 2]) {
      world.millis += LEFTOVERS_MILLIS
      t.like(await current(), { leftovers: NOTHING })
    }
    t.is(world.searches, 2)
  })
}

test('a reset interrupts a run, unless the run has its own instance', async (t) => {
  for (const [name, state] of [
    ['here', 'interrupted'],
    ['apart', 'running'],
  ] as const) {
    const { start, interruptByReset, current } = open()
    await start(name)
    interruptByReset()
    t.like(await current(), { state })
  }
})

const replayed = (keys: ReadonlyArray<readonly [string, string]>, broken: ReadonlyArray<object> = []) => ({
  clusters: [{ hsms: [{ hsmId: 'a' }, { hsmId: 'b' }] }],
  hsms: ['a', 'b', 'deleted'].map((hsmId) => ({
    hsmId,
    keys: (hsmId === 'deleted' ? [['0x9', 'here-1-old']] : keys).map(([keyReference, label]) => ({
      keyReference,
      label,
    })),
    users: ['bob', 'bobby'].map((username) => ({ username, role: 'crypto-user' })),
  })),
  broken,
})

test("leftovers are the run's own keys and users on HSMs that still exist", (t) => {
  const { commands, ...found } = leftoversIn(
    replayed([
      ['0x1', 'here-1-a'],
      ['0x2', 'here-12-a'],
    ]),
    FOOTPRINT,
  )
  t.deepEqual(found, { keyCount: 1, users: ['bob'] })
  t.regex(
    commands.join('\n'),
    /^for key in 0x1; do .* key delete .*\n.* user delete --username bob --role crypto-user$/,
  )
  const many = Array.from({ length: KEYS_LISTED_MAX + 1 }, (_, i) => [`0x${i}`, 'here-1-a'] as const)
  t.is(leftoversIn(replayed(many), FOOTPRINT).commands[0]?.match(/0x/g)?.length, KEYS_LISTED_MAX)
})

test('logs that cannot be read are not taken for an absence of leftovers', (t) => {
  for (const output of [undefined, replayed([], [{}])]) t.not(leftoversIn(output, FOOTPRINT).problem, undefined)
})
