import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { payloadOf } from '@hsmlab/event-store'
import { HASHES } from '../src/hashes.ts'
import type { Logs, LogSource } from '../src/logs/log-source.ts'
import { absentLog, serviceAway } from '../src/logs/out-of-reach.ts'
import { witnessedLogs } from '../src/logs/witnessed-logs.ts'
import { failsView } from '../src/replay/departures.ts'
import { historyIn } from '../src/replay/history.ts'
import { hsmChainOf } from './support/data-folder.ts'
import { FIRST, logs, memoryLog } from './support/memory-logs.ts'
import { DAMAGE, right } from './support/results.ts'
import { control, generate, logsOf, pointAt, type Script, wrap } from './support/script.ts'

const BEFORE = [generate(1, 'cards'), generate(2, 'kek')]
const WHOLE = [...BEFORE, wrap(1, 2)]
const { position } = hsmChainOf(WHOLE)
const PROVISIONED = control('HsmProvisioned', { hsmId: FIRST, serialNumber: '1', identityKey: 'AAAA' })
const BACKED_UP = control('BackupTaken', {
  hsmId: FIRST,
  backupId: 'backup-aaaaaaaaaaa',
  size: 1,
  digest: 'AAAA',
  position: position.length,
})
const UNREADABLE = memoryLog(FIRST, [], { broken: DAMAGE })

const chained = (script: Script): LogSource => {
  const { records } = hsmChainOf(script)
  const { read, ...source } = memoryLog(FIRST, records)
  return {
    ...source,
    read: (length, visit, ...rest) =>
      read(length, (at, record) => visit(at, payloadOf(record), undefined, record), ...rest),
  }
}

const withOwn = (script: Script, own: ReadonlyArray<LogSource>, damaged?: string): Logs =>
  logs([...logsOf(script, damaged).sources.filter(({ log }) => log !== FIRST && log !== 'key-uses'), ...own])

for (const [state, script, positions, own, code] of [
  ['that the sink has followed to its end', [], [position], [chained(WHOLE)], undefined],
  ['that is ahead of the sink', [], [position], [chained([...WHOLE, wrap(2, 1)])], undefined],
  ['that ends at its last backup', [PROVISIONED, BACKED_UP], [], [chained(WHOLE)], undefined],
  ['that was never created', [], [], [], undefined],
  ['whose creation was interrupted', [], [], [UNREADABLE], undefined],
  ['in an unreachable zone', [PROVISIONED], [position], [absentLog('us-east-1a', serviceAway)], undefined],
  [
    'that is missing beside an unreachable zone',
    [PROVISIONED],
    [],
    [absentLog('us-east-1b', serviceAway)],
    'LogMissing',
  ],
  ['that only the controller remembers', [PROVISIONED], [], [], 'LogMissing'],
  ['that only the sink remembers', [], [position], [], 'LogMissing'],
  ['that is damaged after its creation', [PROVISIONED], [], [UNREADABLE], DAMAGE.code],
  ['that is behind the sink', [], [position], [chained(BEFORE)], 'LogRolledBack'],
  ['that is behind its last backup', [PROVISIONED, BACKED_UP], [], [chained(BEFORE)], 'LogRolledBack'],
  ['with another history and valid MACs', [], [position], [chained([...BEFORE, wrap(2, 2), wrap(2, 2)])], 'LogDamaged'],
] as const) {
  test(`an HSM's log ${state} ${code === undefined ? 'is not accused' : `fails with ${code}`}, however far it is replayed`, async (t) => {
    const witnessed = await witnessedLogs(HASHES, withOwn(script, own), E.right(positions))
    for (const point of [undefined, pointAt(0)])
      t.is(right(await historyIn(witnessed, point)).broken.find(({ log }) => log === FIRST)?.code, code)
    const source = witnessed.sources.find(({ log }) => log === FIRST)
    const parts = {
      start: await source?.read(1, (at) => t.is(at, 0)),
      'early stop': await source?.read(
        undefined,
        () => false,
        0,
        async () => false,
      ),
      end: await source?.read(undefined, () => true, position.length - 1),
      'after the witness': await source?.read(undefined, () => true, position.length),
    }
    for (const [name, read] of Object.entries(parts))
      t.is(read !== undefined && E.isLeft(read) ? read.left.code : undefined, code, name)
  })
}

test('a log is not called an older copy because its reader has stopped', async (t) => {
  const { sources } = await witnessedLogs(HASHES, withOwn([], [chained(WHOLE)]), E.right([position]))
  t.deepEqual(
    await sources.at(-1)?.read(
      undefined,
      () => true,
      0,
      async () => false,
    ),
    E.right(undefined),
  )
})

test('a damaged witness fails a view, and an unreachable audit sink is only reported', async (t) => {
  for (const [positions, damaged, expected] of [
    [E.left(DAMAGE), undefined, ['audit', true]],
    [E.left(serviceAway('audit-sink', 'the audit log')), undefined, ['audit', false]],
    [E.right([]), 'controller', ['controller', true]],
  ] as const) {
    const witnessed = await witnessedLogs(HASHES, withOwn([PROVISIONED], [chained(WHOLE)], damaged), positions)
    const { broken } = right(await historyIn({ ...witnessed, sources: witnessed.sources.slice(-1) }))
    t.deepEqual(
      broken.flatMap((each) => [each.log, failsView(each)]),
      [...expected],
    )
  }
})
