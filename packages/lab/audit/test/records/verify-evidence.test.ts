import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { SILENT } from '@hsmlab/controller'
import type { HostLoss, Problem } from '@hsmlab/operator-api'
import { SINK_LOG } from '../../src/logs/log-identity.ts'
import type { Logs, LogSource } from '../../src/logs/log-source.ts'
import { absentLog, serviceAway } from '../../src/logs/out-of-reach.ts'
import { evidenceItems, type EvidenceState, worstState } from '../../src/records/evidence-items.ts'
import { auditReportText } from '../../src/records/evidence-text.ts'
import { type CheckedAudit, withVerdicts } from '../../src/records/kept-audit.ts'
import { verifyEvidence } from '../../src/records/verify.ts'
import { auditChainOf, signed } from '../support/data-folder.ts'
import { FIRST, memoryLog, SECOND } from '../support/memory-logs.ts'
import { DAMAGE, right } from '../support/results.ts'
import {
  call,
  CALLS_LOST,
  control,
  createKey,
  generate,
  logsOf,
  REFUSED,
  type Script,
  step,
  timeOf,
  use,
  USES_LOST,
  wrap,
} from '../support/script.ts'

const KEYS = [generate(1, 'cards'), generate(2, 'kek'), wrap(1, 2)]
const WHOLE = [...KEYS, createKey(), call('Encrypt'), step('cloudtrail', 'HistoryClosed', { length: 1 })]
const { records, head } = auditChainOf(KEYS)
const KEPT = { records, heads: [signed(head)], forked: [], repairs: [] }
const AUDIT = withVerdicts(KEPT)

const AWAY: Problem = { code: 'ServiceAway', message: 'The service does not answer.' }
const NO_MAC_KEY: Problem = { code: 'MacKeyMissing', message: 'The key is missing.' }
const REPAIR = {
  atMicros: timeOf(9),
  why: 'Damaged.',
  keptIn: 'damaged-1',
  records: 1,
  damaged: [],
  signatures: [],
  sound: [],
}
const OPERATOR_LOSS = step('operator', 'RecordsLost', { why: 'Damaged.', fromMicros: 1, toMicros: 2, keptIn: '' })

/** The differences from an instance whose evidence is whole. `broken` logs fail after their last record. */
type Case = Readonly<{
  more?: Script
  broken?: Readonly<Record<string, Problem>>
  sources?: ReadonlyArray<LogSource>
  logs?: Partial<Logs>
  audit?: Partial<CheckedAudit> | Problem
  files?: Parameters<typeof verifyEvidence>[2]
}>

const verify = ({ more = [], broken = {}, sources = [], logs, audit = {}, files }: Case) => {
  const own = logsOf([...WHOLE, ...more]).sources.map((source): LogSource => {
    const problem = broken[source.log]
    if (problem === undefined) return source
    return { ...source, read: async (...range) => E.flatMap(() => E.left(problem))(await source.read(...range)) }
  })
  const verifyBackups = async () => E.right({ checked: 0, damaged: [] })
  const all = { isRunning: false, sources: [...own, ...sources], verifyBackups, ...logs }
  return verifyEvidence(all, 'code' in audit ? E.left(audit) : E.right({ ...AUDIT, ...audit }), files)
}

const openFiles = (...damaged: ReadonlyArray<string>): Case => ({
  logs: { inspectOpenFiles: async () => ({ damaged: damaged.map((log) => ({ log, ...DAMAGE })), unread: [] }) },
})
const lossOf = (service: string, kind: HostLoss['kind'] = 'restored'): Pick<Case, 'logs'> => ({
  logs: { hostLosses: E.right([{ id: '1', service, kind, atMicros: 1, missing: [] }]) },
})
const leaves = (reason: string): Script => [
  control('HsmDegraded', { hsmId: FIRST, reason }),
  control('HsmDeleted', { hsmId: FIRST }),
]
const filesWith = (...holders: ReadonlyArray<object>) =>
  ({ files: 9, unchecked: 1, flaws: holders.map((holder) => ({ ...holder, file: 'file', is: 'missing' })) }) as never

const FORKED = withVerdicts({ ...KEPT, forked: [FIRST] })
const FORGED = withVerdicts({ ...KEPT, heads: [...KEPT.heads, { ...signed(head), head: { ...head, length: 1 } }] })
const TWO_WRAPS = use(2, { operation: 'wrap', count: 2 })

const CASES: ReadonlyArray<readonly [string, EvidenceState, Case]> = [
  ['all logs', 'intact', {}],
  ['intact open files', 'intact', openFiles()],
  ...[FIRST, 'kms', 'controller', 'backups', SINK_LOG].map(
    (log) => [`damaged open files of ${log}`, 'damaged', openFiles(log)] as const,
  ),
  ...[FIRST, SECOND, 'controller', 'kms', 'cloudtrail', 'cloudtrail-events', 'key-uses'].flatMap((log) => [
    [`a damaged log of ${log}`, 'damaged', { broken: { [log]: DAMAGE } }] as const,
    [`a log of ${log} that cannot be read at the moment`, 'unchecked', { broken: { [log]: AWAY } }] as const,
  ]),
  ['an unreachable service', 'unchecked', { sources: [absentLog('s3', serviceAway)] }],
  ['an event of a later version', 'unchecked', { more: [step(FIRST, 'KeyTeleported')] }],
  ['two logs of one HSM', 'damaged', { sources: [memoryLog(SECOND, [])] }],
  ['a damaged audit log', 'damaged', { audit: DAMAGE }],
  ['an unreachable audit sink', 'unchecked', { audit: AWAY }],
  ['a forged head', 'damaged', { audit: FORGED }],
  ['a fork', 'damaged', { audit: FORKED }],
  ['a fork after a repair of the audit log', 'lost', { audit: { ...FORKED, repairs: [REPAIR] } }],
  ['a checkpoint that the log has just reached', 'intact', { audit: { checkpoints: new Map([[FIRST, head.length]]) } }],
  ['a checkpoint beyond the log', 'damaged', { audit: { checkpoints: new Map([[FIRST, head.length + 1]]) } }],
  ['audit records after the signed head', 'intact', { more: [generate(3, 'later')] }],
  ['backups that cannot be read', 'unchecked', { logs: { verifyBackups: async () => E.left(AWAY) } }],
  [
    'as many counted wraps as logged ones',
    'intact',
    { more: [use(2, { operation: 'wrap' }), use(1), use(2, { operation: 'wrap', ...REFUSED })] },
  ],
  ['more counted wraps than logged ones', 'damaged', { more: [TWO_WRAPS] }],
  ['more counted wraps after the loss of a host', 'lost', { more: [TWO_WRAPS], ...lossOf('region') }],
  ['more counted wraps and an unread HSM', 'unchecked', { more: [TWO_WRAPS], broken: { [SECOND]: AWAY } }],
  ['lost counts of uses', 'lost', { more: [USES_LOST] }],
  ['lost records of calls', 'lost', { more: [CALLS_LOST] }],
  ['lost records of the operator', 'lost', { more: [OPERATOR_LOSS] }],
  ['a damaged log of the operator', 'damaged', { more: [OPERATOR_LOSS], broken: { operator: DAMAGE } }],
  ['an event of a later operator', 'unchecked', { more: [step('operator', 'FaultTeleported')] }],
  [
    'an unclean stop of the client proxy',
    'intact',
    { more: [step('key-uses', 'StoppedUncleanly', { fromMicros: 1 })] },
  ],
  ['a forgotten client proxy', 'intact', lossOf('client-proxy-2', 'forgotten')],
  ['a restored host', 'lost', lossOf('region')],
  ['a damaged HSM on a restored host', 'lost', { broken: { [FIRST]: DAMAGE }, ...lossOf('hsm-node-us-east-1a') }],
  [
    'a damaged HSM and another restored host',
    'damaged',
    { broken: { [FIRST]: DAMAGE }, ...lossOf('hsm-node-us-east-1b') },
  ],
  ['a silent HSM that left without its key', 'lost', { more: leaves(SILENT), broken: { [FIRST]: NO_MAC_KEY } }],
  ['a silent HSM that left a damaged log', 'damaged', { more: leaves(SILENT), broken: { [FIRST]: DAMAGE } }],
  ['a member without its key', 'unchecked', { broken: { [FIRST]: NO_MAC_KEY } }],
  [
    'a damaged HSM that is not replaced yet',
    'damaged',
    { more: leaves(FIRST).slice(0, 1), broken: { [FIRST]: DAMAGE } },
  ],
  ['intact files', 'intact', { files: { objects: filesWith(), blocks: filesWith() } }],
  ['a missing object', 'damaged', { files: { objects: filesWith({ bucket: 'pay', key: 'card' }) } }],
  [
    'missing blocks',
    'damaged',
    { files: { blocks: filesWith({ snapshotId: 'snap', block: 1 }, { volumeId: 'vol' }) } },
  ],
]

for (const [title, state, differences] of CASES) {
  test(`the evidence with ${title} is ${state}`, async (t) => {
    const report = right(await verify(differences))
    t.deepEqual([worstState(evidenceItems(report)), report.sound], [state, state === 'intact'])
  })
}

test('the report of whole evidence lists no loss, gap or unreachable log', async (t) => {
  const { hsms: _, hsmLogs, ...report } = right(await verify({}))
  t.like(hsmLogs, [
    { hsmId: FIRST, wraps: 1, uncollected: 0, hasLeft: undefined },
    { hsmId: SECOND, wraps: 0 },
  ])
  t.deepEqual(JSON.parse(JSON.stringify(report)), {
    sound: true,
    backups: { checked: 0, damaged: [] },
    cloudtrail: { records: 1 },
    'cloudtrail-events': { records: 1 },
    kms: { records: 1 },
    'key-uses': { records: 0 },
    repairs: [],
    auditLost: [],
  })
})

test('the output names each object and block whose file is missing', async (t) => {
  const objects = filesWith(
    { bucket: 'pay', key: 'card', versionId: 'v-7' },
    { bucket: 'pay', key: 'pin', uploadId: 'u-8' },
  )
  const blocks = filesWith({ snapshotId: 'snap-1', block: 3 }, { volumeId: 'vol-2' })
  const output = auditReportText(right(await verify({ files: { objects, blocks } })))
  for (const name of ['card', 'v-7', 'pin', 'u-8', 'snap-1', 'vol-2']) t.true(output.includes(name), name)
})

test('an unclean stop is reported as a gap of its log', async (t) => {
  const report = right(await verify({ more: [step('key-uses', 'StoppedUncleanly', { fromMicros: 1 })] }))
  t.like(report['key-uses']?.gaps, [{ log: 'key-uses', fromMicros: 1 }])
})

test('no verdict is given while the list of lost hosts is unreadable', async (t) => {
  t.deepEqual(await verify({ logs: { hostLosses: E.left(DAMAGE) } }), E.left(DAMAGE))
})

test('only the damage in the own log of a former HSM counts as concerning that HSM alone', async (t) => {
  const formerIn = async (differences: Case) =>
    evidenceItems(right(await verify(differences))).filter(({ isOfFormerHsm }) => isOfFormerHsm).length
  const [more, broken] = [leaves('Deleted.'), { [FIRST]: DAMAGE }]
  t.deepEqual(
    await Promise.all([{ more, broken }, { more }, { broken }, { more, broken, audit: FORKED }].map(formerIn)),
    [1, 0, 0, 0],
  )
})

test('the records that a former HSM wrote after a repair of the audit log do not count as lost by that repair', async (t) => {
  const lostBy = async (atMicros: number) => {
    const more = [generate(3, 'uncollected'), ...leaves('Deleted.')]
    return right(await verify({ more, audit: { repairs: [{ ...REPAIR, atMicros }] } })).auditLost.length
  }
  t.deepEqual([await lostBy(timeOf(WHOLE.length) - 1), await lostBy(timeOf(WHOLE.length))], [0, 1])
})
