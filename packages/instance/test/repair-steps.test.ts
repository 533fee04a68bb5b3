import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { CLOUDTRAIL, EVENTS_LOG } from '@hsmlab/aws-cloudtrail'
import { foldOf } from '@hsmlab/aws-kit'
import { parseJsonBytes, utf8Bytes } from '@hsmlab/base'
import { KEY_USES_LOG } from '@hsmlab/client-proxy/key-uses'
import { quickEngine } from '@hsmlab/crypto/testing'
import type { Fact } from '@hsmlab/event-sourcing'
import { inspectLog, startFold, type StateFold } from '@hsmlab/event-store'
import { failing, IO_ERROR, withEachFailure } from '@hsmlab/event-store/testing'
import { OPERATOR_LOG } from '@hsmlab/operator-api'
import type { Disk, DiskReplacement } from '@hsmlab/ports'
import { memoryDisk, memoryLogger, seededRandom, virtualClock } from '@hsmlab/ports/memory'
import { planAndRepair, type RepairOptions } from '../src/repair/repair-logs.ts'
import type { StoredLog } from '../src/repair/stored-logs.ts'
import { memoryLog, ROOT_KEY } from './support/memory-log.ts'
import { refusedWith, right } from './support/results.ts'

const engine = quickEngine({ random: seededRandom(1) })
const TRAILS = foldOf(CLOUDTRAIL)

/** The state joins the events, which are letters. */
const LETTERS: StateFold<string, string> = {
  empty: () => '',
  evolve: (state, { event }) => state + event,
  facts: {
    encode: (fact) => utf8Bytes(JSON.stringify(fact)),
    decode: (bytes) => E.right(parseJsonBytes(bytes) as Fact<string>),
  },
  snapshots: { version: 1, stringify: JSON.stringify, revive: String },
}
const ABC = ['a', 'b', 'c'].map((event) => LETTERS.facts.encode({ at: 0, event }))
const SNAPSHOT_AB = { revision: 2, state: utf8Bytes(JSON.stringify({ version: 1, at: 0, causes: [], state: 'ab' })) }

const repair = (logs: ReadonlyArray<StoredLog>, options: Partial<RepairOptions> = {}) =>
  planAndRepair({ clock: virtualClock(), logger: memoryLogger(), engine, rootKey: ROOT_KEY, now: () => 1 }, logs, {
    dataDirectory: 'data',
    log: undefined,
    isReset: false,
    confirm: async () => E.right(undefined),
    ...options,
  })

/** The state with which the service of a log starts. */
const stateOf = async <State, Event>(stored: StoredLog, fold: StateFold<State, Event>): Promise<State> => {
  const { replay, result } = startFold(fold)
  right(await inspectLog({ ...stored, primitives: engine }, { ...stored, replay }))
  return right(result()).state
}

/** The log of trails, and the log `abc` of a service, which has lost its first record. */
const damagedLogs = async (snapshot?: typeof SNAPSHOT_AB) => {
  const trails = await memoryLog(CLOUDTRAIL.name, TRAILS as StoredLog['fold'])
  const service = await memoryLog('kms', LETTERS as StoredLog['fold'], ABC, snapshot)
  await service.loseRecord(0)
  const recorded = async () => (await stateOf(trails.stored, TRAILS)).repairs
  return { trails, service, recorded, logs: [trails.stored, service.stored] }
}

const withSteps = (stored: StoredLog, steps: Partial<DiskReplacement>): StoredLog => ({
  ...stored,
  replacement: { ...stored.replacement, ...steps },
})

test('a repair keeps the intact records, and records the loss', async (t) => {
  const { service, logs, recorded } = await damagedLogs()
  const { repaired, left } = right(await repair(logs))
  t.like(repaired, [{ log: 'kms', kept: 2, lost: 1, dropped: 0, isLossUnknown: undefined, isStateKept: undefined }])
  t.deepEqual([left, await stateOf(service.stored, LETTERS)], [[], 'bc'])
  t.like(await recorded(), [{ log: 'kms', lost: 1, keptIn: 'damaged-1' }])
})

test('intact logs are not replaced, and need no confirmation', async (t) => {
  const { trails } = await damagedLogs()
  const confirm = async () => E.left({ code: 'Asked', message: '' })
  t.deepEqual(await repair([trails.stored], { confirm }), E.right({ repaired: [], left: [] }))
})

test('a new log that is not written completely does not replace the old one, and no repair is recorded', async (t) => {
  const { trails, service, recorded } = await damagedLogs()
  const runs = await withEachFailure(memoryDisk, async (disk: Disk) => {
    const begin = async () => E.right({ disk, keptIn: 'damaged-1' })
    let isFinished = false
    const finish = async () => E.right(void (isFinished = true))
    const result = await repair([trails.stored, withSteps(service.stored, { begin, finish })])
    return { ...result, isFinished, recorded: (await recorded()).length }
  })
  for (const { failed, result } of runs)
    t.like(result, { ...refusedWith('NotRepaired'), isFinished: false, recorded: 0 }, failed)
})

test('a log is never replaced without a record of its repair', async (t) => {
  const runs: Array<Awaited<ReturnType<typeof damagedLogs>>> = []
  const results = await withEachFailure(
    async () => runs[runs.push(await damagedLogs()) - 1]!.trails.stored.disk,
    (disk) => repair([{ ...runs.at(-1)!.trails.stored, disk }, runs.at(-1)!.service.stored]),
  )
  for (const [index, { failed, result }] of results.entries()) {
    const { service, recorded } = runs[index]!
    t.is(service.isReplaced(), E.isRight(result), failed)
    if (service.isReplaced()) t.is((await recorded()).length, 1, failed)
  }
})

for (const step of ['recover', 'salvage', 'begin', 'finish'] as const) {
  test(`a repair fails if the step ${step} of the replacement fails`, async (t) => {
    const { trails, service } = await damagedLogs()
    const broken = withSteps(service.stored, { [step]: async () => E.left(IO_ERROR) })
    t.like(await repair([trails.stored, broken]), refusedWith('StoreUnavailable'))
    t.false(service.isReplaced())
  })
}

test('a log that cannot be read at the moment is not taken for a damaged one', async (t) => {
  const { trails } = await damagedLogs()
  const service = await memoryLog('kms', LETTERS as StoredLog['fold'], ABC)
  const disk = failing(service.stored.disk, (call) => (call === 'iterate' ? IO_ERROR : undefined))
  t.like(await repair([trails.stored, { ...service.stored, disk }]), refusedWith('StoreUnavailable'))
  t.false(service.isReplaced())
})

test('a log whose service still starts from a snapshot is repaired only if it is named', async (t) => {
  const { service, logs } = await damagedLogs(SNAPSHOT_AB)
  const { repaired, left } = right(await repair(logs))
  t.deepEqual([repaired, left.map(({ log }) => log), await stateOf(service.stored, LETTERS)], [[], ['kms'], 'abc'])
  t.like(right(await repair(logs, { log: 'kms' })).repaired, [{ kept: 2, lost: 1, isStateKept: undefined }])
  t.is(await stateOf(service.stored, LETTERS), 'bc')
})

test('a service that does not start keeps its whole state if a snapshot covers the lost records', async (t) => {
  const { service, logs } = await damagedLogs(SNAPSHOT_AB)
  await service.damageHeadFile()
  t.like(right(await repair(logs)).repaired, [{ kept: 2, lost: 1, dropped: 0, isStateKept: true, isLossUnknown: true }])
  t.is(await stateOf(service.stored, LETTERS), 'abc')
})

test('a reset empties only the named log, also if a snapshot could have kept its state', async (t) => {
  const { trails, service, logs, recorded } = await damagedLogs(SNAPSHOT_AB)
  await trails.damageHeadFile()
  await service.damageHeadFile()
  right(await repair(logs, { log: 'kms', isReset: true }))
  t.is(await stateOf(service.stored, LETTERS), '')
  t.like(await recorded(), [
    { log: CLOUDTRAIL.name, isReset: false },
    { log: 'kms', isReset: true, dropped: 2 },
  ])
})

test('no log is repaired without the log of trails', async (t) => {
  const { service } = await damagedLogs()
  t.like(await repair([service.stored]), refusedWith('NoTrailLog'))
})

for (const identity of [EVENTS_LOG, KEY_USES_LOG, OPERATOR_LOG]) {
  test(`the log ${identity} is repaired by its service, and a failure of that repair is reported`, async (t) => {
    const { trails, recorded } = await damagedLogs()
    const own = await memoryLog(identity, undefined)
    await own.damageHeadFile()
    for (const step of ['salvage', 'begin'])
      t.true(
        E.isLeft(await repair([trails.stored, withSteps(own.stored, { [step]: async () => E.left(IO_ERROR) })])),
        step,
      )
    t.false(own.isReplaced())
    t.like(right(await repair([trails.stored, own.stored])).repaired, [{ log: identity, kept: undefined }])
    t.deepEqual(right(await repair([trails.stored, own.stored])).repaired, [])
    t.deepEqual([own.isReplaced(), await recorded()], [true, []])
    t.is((await stateOf(trails.stored, TRAILS)).losses.length > 0, identity === EVENTS_LOG)
  })
}
