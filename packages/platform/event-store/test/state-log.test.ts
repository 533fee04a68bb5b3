import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type { Cause } from '@hsmlab/event-sourcing'
import type { StoreFailure } from '@hsmlab/ports'
import { memoryDisk, memoryLogger, virtualClock } from '@hsmlab/ports/memory'
import { isDamage, mayPass } from '../src/failure.ts'
import { keepSnapshots } from '../src/keep-snapshots.ts'
import { snapshotKey } from '../src/layout.ts'
import { openStateLog, type StateLogEnv, type StateLogOptions } from '../src/open-state-log.ts'
import { PAYLOAD_BYTES_MAX } from '../src/record.ts'
import { startReplay } from '../src/state-fold.ts'
import { causedBy, damagedLog, logProblem, type StateLog } from '../src/state-log.ts'
import { failing, gate, type Interference, interfering, IO_ERROR } from './faulty-disk.ts'
import { append, left, open, payload, primitives, reopen, right, textOf } from './fixture.ts'
import { diskWith, factText, OWNER, removeRecords, snapshotText, storedValue, textFold } from './stored-logs.ts'

type TextLog = StateLog<string, string>

const UNAVAILABLE = E.left({ _tag: 'LogUnavailable' })
const FULL: StoreFailure = { _tag: 'StoreFull' }
const CAUSE: Cause = { id: 'call', records: '', position: 0, oldest: 0, changes: [] }

const machine = (disk = memoryDisk()) => {
  const clock = virtualClock({ settle: () => new Promise((resolve) => void setImmediate(resolve)) })
  const storage: { isLow: boolean; hasReserve: boolean; onWrite?: Interference } = { isLow: false, hasReserve: false }
  const space = {
    isLow: () => storage.isLow,
    keepReserve: () => void (storage.hasReserve ||= !storage.isLow),
    releaseReserve: () => void (storage.hasReserve = false),
  }
  const env = {
    clock,
    primitives,
    space,
    logger: memoryLogger(),
    create: true,
    disk: interfering(disk, (write) => storage.onWrite?.(write)),
  }
  const tryStart = (options: Partial<StateLogOptions<string, string>> = {}, ports: Partial<StateLogEnv> = {}) =>
    openStateLog(
      { ...env, ...ports },
      { ...OWNER, fold: textFold, now: () => 10, makesRoom: (event) => event === '-', ...options },
    )
  return { clock, disk, storage, tryStart, start: async () => right(await tryStart()) }
}

const add = (log: TextLog, letters: string, at?: number) =>
  log.submit((state) => E.right({ events: letters.split(''), reply: state, at }))

const ABC = ['a', 'b', 'c'].map((letter, at) => factText(letter, at))

test('commands are decided on the newest state, and listeners get each durable state', async (t) => {
  const { start } = machine()
  const log = await start()
  const durable: unknown[] = []
  log.onDurable((each) => durable.push(each))
  t.deepEqual((await Promise.all([add(log, 'ab'), add(log, 'c'), add(log, '')])).map(right), ['', 'ab', 'abc'])
  t.deepEqual(durable, [
    { state: 'ab', length: 2 },
    { state: 'abc', length: 3 },
  ])
  t.deepEqual(await log.submit(() => E.left('refused')), E.left('refused'))
  await log.close()
  t.deepEqual([await add(log, ''), log.settled()], [UNAVAILABLE, false])
  t.is((await start()).state(), 'abc')
})

test('a record has the time of its decision, or the current time, but is never older than the one before it', async (t) => {
  const log = await machine().start()
  for (const at of [5, undefined, 20, 15, undefined]) right(await add(log, 'a', at))
  const stored: string[] = []
  right(await log.store.read(0, Infinity, (_, record) => void stored.push(textOf(record))))
  t.deepEqual(
    stored,
    [5, 10, 20, 20, 20].map((at) => factText('a', at)),
  )
  t.is(log.lastAt(), 20)
})

test('refusals, empty decisions and reads wait for the write that they have seen, and fail with it', async (t) => {
  const { start, storage } = machine()
  const log = await start()
  storage.onWrite = () => FULL
  const results = Promise.all([
    add(log, 'a'),
    log.submit(() => E.left('refused')),
    add(log, ''),
    log.readable(),
    log.settled(),
  ])
  t.is(log.length(), 1)
  t.deepEqual(await results, [UNAVAILABLE, UNAVAILABLE, UNAVAILABLE, false, false])
})

for (const [failed, recovered] of [
  ['batch', 'abc'],
  ['cell', 'abcd'],
] as const) {
  test(`after a failed write of a ${failed}, the confirmed state is readable until the log has reopened`, async (t) => {
    const { start, storage, clock } = machine(await diskWith(ABC, { 2: snapshotText('ab') }))
    const log = await start()
    const durable: string[] = []
    log.onDurable(({ state }) => durable.push(state))
    t.true(storage.hasReserve)
    storage.onWrite = ({ what }) => (what === failed ? FULL : undefined)
    t.deepEqual(await add(log, 'd'), UNAVAILABLE)
    await clock.advance(60_000)
    t.deepEqual(
      [log.state(), log.length(), log.readable(), log.settled(), log.isDamaged()],
      ['abc', 3, true, false, false],
    )
    t.deepEqual(
      [log.trouble(), storage.hasReserve, await add(log, '')],
      [{ kind: 'not-writable', cause: FULL }, false, UNAVAILABLE],
    )
    delete storage.onWrite
    await clock.advance(5000)
    t.deepEqual([durable, log.trouble()], [[recovered], undefined])
    t.deepEqual([right(await add(log, 'e')), storage.hasReserve], [recovered, true])
  })
}

test('after a failed write, a log that cannot read its confirmed records does not offer a partial state', async (t) => {
  let isBroken = false
  const { start, clock } = machine(failing(await diskWith(ABC), () => (isBroken ? IO_ERROR : undefined)))
  const log = await start()
  isBroken = true
  t.deepEqual(await add(log, 'd'), UNAVAILABLE)
  await clock.advance(1000)
  t.false(log.readable())
  isBroken = false
  await clock.advance(5000)
  t.deepEqual([log.readable(), log.state()], [true, 'abc'])
})

test('a command whose record is too large is not confirmed, and leaves the state unchanged', async (t) => {
  const log = await machine(await diskWith(ABC)).start()
  const events = ['x'.repeat(PAYLOAD_BYTES_MAX)]
  t.deepEqual(await log.submit(() => E.right({ events, reply: 'done' })), UNAVAILABLE)
  t.is(log.state(), 'abc')
})

test('a log that is closed while it reopens releases its store', async (t) => {
  const { start, storage, clock, disk } = machine(await diskWith(ABC))
  const [log, slow] = [await start(), gate()]
  const writes = [FULL, slow.opened]
  storage.onWrite = () => writes.shift()
  left(await add(log, 'd'))
  await clock.advance(0)
  const closing = log.close()
  slow.release()
  await closing
  await clock.advance(0)
  t.is(left(await open(disk)), 'no failure')
})

const afterFailedWrite = async () => {
  const { start, storage, clock, disk } = machine(await diskWith(ABC))
  const log = await start()
  storage.onWrite = () => FULL
  left(await add(log, 'd'))
  await clock.advance(0)
  delete storage.onWrite
  return { log, clock, disk }
}

test('a log that is found damaged when it reopens stays stopped, and reports that once', async (t) => {
  const { log, clock, disk } = await afterFailedWrite()
  let reports = 0
  log.onDamaged(() => void (reports += 1))
  await removeRecords(disk, 1)
  await clock.advance(10_000)
  t.deepEqual([reports, log.isDamaged(), log.readable(), clock.pending()], [1, true, false, 0])
})

test('a closed log does not reopen', async (t) => {
  const { log, clock, disk } = await afterFailedWrite()
  await log.close()
  await clock.advance(10_000)
  t.is(left(await open(disk)), 'no failure')
})

test('on a nearly full disk, only a command that frees space is written, and it gets the reserve', async (t) => {
  const { start, storage } = machine(await diskWith(ABC))
  const log = await start()
  storage.isLow = true
  t.deepEqual(left(await add(log, 'x')), { _tag: 'LogUnavailable', isDiskLow: true })
  t.deepEqual(
    [log.trouble(), storage.hasReserve, right(await add(log, ''))],
    [{ kind: 'not-writable', cause: FULL }, true, 'abc'],
  )
  right(await add(log, 'd-'))
  t.deepEqual([log.state(), storage.hasReserve], ['abcd-', false])
})

test('the last events before a stop are written although space is low', async (t) => {
  const { start, storage } = machine(await diskWith(ABC))
  const log = await start()
  storage.isLow = true
  right(await log.submit(() => E.right({ events: ['x'], reply: undefined, isLastChance: true })))
  t.is(log.state(), 'abcx')
})

test('a log of a later version is refused at its first unknown record, and is not kept locked', async (t) => {
  const { tryStart, disk } = machine(await diskWith([...ABC, factText('?'), factText('?')]))
  t.like(await tryStart(), { left: { _tag: 'RecordUnreadable', position: 3 } })
  t.is(left(await open(disk)), 'no failure')
})

test('a log does not open if an interrupted repair cannot be completed', async (t) => {
  const fail = async () => E.left(FULL)
  t.is(
    left(await machine().tryStart({}, { replacement: { begin: fail, salvage: fail, finish: fail, recover: fail } })),
    FULL,
  )
})

test('a snapshot is used only by a fold of the same version', async (t) => {
  for (const [version, fold, state] of [
    [1, textFold, 'xyc'],
    [0, textFold, 'abc'],
    [2, textFold, 'abc'],
    [1, { ...textFold, snapshots: undefined }, 'abc'],
  ] as const) {
    const { tryStart } = machine(await diskWith(ABC, { 2: snapshotText('xy', version) }))
    t.is(right(await tryStart({ fold })).state(), state)
  }
})

test('damage before the snapshot is found in the background, and does not stop the log', async (t) => {
  const { start, disk, clock } = machine(await diskWith(ABC, { 2: snapshotText('ab') }))
  await removeRecords(disk, 0)
  await (await start()).close()
  t.is(clock.pending(), 0)
  const log = await start()
  t.is(log.trouble(), undefined)
  await clock.advance(2000)
  t.like(log.trouble(), { kind: 'history-damaged', cause: { position: 0 } })
  t.deepEqual([log.isDamaged(), right(await add(log, 'd'))], [false, 'abc'])
})

test('the snapshot at a stop keeps the state, time and causes, and is skipped on a nearly full disk', async (t) => {
  const { start, disk, storage } = machine()
  const first = await start()
  right(await add(causedBy({ log: first }, () => CAUSE).log, 'a'.repeat(1000), 77))
  storage.isLow = true
  await first.close()
  t.falsy(await storedValue(disk, snapshotKey(1000)))
  storage.isLow = false
  await (await start()).close()
  await removeRecords(disk, 0)
  const log = await start()
  t.deepEqual([log.state(), log.lastAt(), log.causes().map(({ id }) => id)], [first.state(), 77, ['call']])
})

test('a snapshot is attempted once in each interval, and is discarded if its keeper closes meanwhile', async (t) => {
  const log = await reopen(await diskWith('abc'))
  const attempts: number[] = []
  const { opened, release } = gate()
  const take = async () => {
    const { revision } = log.durableHead()
    attempts.push(revision)
    if (revision === 7) await opened
    return revision === 3 ? undefined : { revision, state: payload('state') }
  }
  const keeper = keepSnapshots(log, { covered: 1, everyRecords: () => 2, take, failed: () => t.fail() })
  for (const text of 'defghi') {
    await append(log, text)
    await virtualClock().advance(0)
  }
  keeper.close()
  release()
  await keeper.finish()
  t.deepEqual([attempts, right(await log.latestSnapshot())?.revision], [[3, 5, 7], 5])
})

test('a replay ends after a number of records, after a moment, or at an unknown record', (t) => {
  for (const [end, result] of [
    [{ length: 0 }, { right: { state: '', length: 0 } }],
    [{ length: 3 }, { right: { state: 'abc', length: 3 } }],
    [{ atMicros: 1 }, { right: { state: 'ab', length: 2 } }],
    [{}, { left: { _tag: 'RecordUnreadable', position: 3 } }],
  ] as const) {
    const replay = startReplay(textFold, end)
    const applied = [...ABC, factText('?'), factText('d')].map(payload).filter(replay.apply)
    t.like(replay.result(), result)
    t.is(applied.length, result.right?.length ?? 3)
  }
})

test('the placeholder of a damaged log refuses reads and commands', async (t) => {
  const log = damagedLog({ primitives }, { ...OWNER, fold: textFold }, { _tag: 'StoreMissing' })
  t.deepEqual([await add(log, 'a'), log.readable(), log.settled(), log.isDamaged()], [UNAVAILABLE, false, false, true])
  t.deepEqual(left(await log.store.read(0, 1, () => true)), { _tag: 'StoreDamaged' })
})

test('each problem of a log has its kind and its hint', (t) => {
  const rolledBack = { _tag: 'LogRolledBack', remembered: 2, found: 1 } as const
  for (const [kind, cause, expected] of [
    ['damaged', rolledBack, /^damaged: KMS is stopped.*keep the intact records: hsmlab repair kms --stop$/],
    ['damaged', { ...rolledBack, isOlderCopy: true }, /has 1 of 2 records.*put the current folder back/],
    ['damaged', { ...rolledBack, found: 2, isOlderCopy: true }, /another history/],
    ['history-damaged', { _tag: 'StoreDamaged' }, /^history-damaged: KMS runs/],
    ['not-writable', FULL, /^disk-full: KMS cannot write/],
    ['not-writable', { _tag: 'StoreLocked' }, /^not-writable: /],
  ] as const) {
    const problem = logProblem({ kind, cause }, 'kms', 'KMS')
    t.regex(`${problem.kind}: ${problem.message}`, expected)
  }
})

test('transient failures and logs of later versions need no repair', (t) => {
  for (const _tag of ['StoreFull', 'StoreLocked', 'StoreUnavailable'] as const) t.false(isDamage({ _tag }), _tag)
  for (const _tag of ['StoreMissing', 'StoreDamaged'] as const) t.true(isDamage({ _tag }), _tag)
  t.true(mayPass({ _tag: 'StoreStopped' }))
  const fact = textFold.facts.decode(payload(factText('?')))
  t.true(E.isLeft(fact) && !isDamage({ _tag: 'RecordUnreadable', position: 0, cause: fact.left }))
})
