import test from 'ava'
import { auditReportText } from '../../src/records/evidence-text.ts'
import type { LogVerdict } from '../../src/records/verify-region.ts'
import { type AuditReport, verifyAudit } from '../../src/records/verify.ts'
import { replayReportText } from '../../src/replay/verify-text.ts'
import type { ReplayVerdict } from '../../src/replay/verify.ts'
import { dataFolder } from '../support/data-folder.ts'
import { right } from '../support/results.ts'
import { generate } from '../support/script.ts'

const EMPTY: LogVerdict = { records: 0 }
const GAP = { log: 's3', fromMicros: 1, toMicros: 2, why: 'It was killed.' }
const RESET = { log: 's3', why: 'Damaged.', isReset: true, lost: 0, dropped: 0, keptIn: 'damaged-1', atMicros: 1 }
const FILES = { unread: [], damaged: [{ log: 's3', code: 'LogDamaged', message: 'A file is missing.' }] }

const AUDIT_CASES: ReadonlyArray<readonly [title: string, Partial<AuditReport>, isListed: boolean]> = [
  ['that was never used', { s3: EMPTY }, false],
  ['with a record', { s3: { records: 1 } }, true],
  ['with a damaged log', { s3: { records: 0, damage: 'The log is missing.', needsRepair: true } }, true],
  ['with an unreadable log', { s3: { records: 0, unread: 'It does not answer.' } }, true],
  ['with a gap', { s3: { records: 0, gaps: [GAP] } }, true],
  ['with damaged files', { s3: EMPTY, openFiles: FILES }, true],
  ['that was reset', { s3: EMPTY, logRepairs: [RESET] }, true],
]

for (const [title, differences, isListed] of AUDIT_CASES) {
  test(`audit verify ${isListed ? 'lists' : 'leaves out'} an AWS service ${title}`, async (t) => {
    const report = right(await verifyAudit(await dataFolder(t, [generate(1, 'cards')], [])))
    const text = auditReportText({ ...report, ...differences })
    t.is(/^s3 {2}/m.test(text), isListed, text)
  })
}

const STATE = { log: 's3', records: 0, stateBytes: 2, digest: '00' }

const REPLAY_CASES: ReadonlyArray<readonly [title: string, ReplayVerdict, isRunning: boolean, isListed: boolean]> = [
  ['an unused AWS service', { ...STATE, state: 'same' }, true, false],
  ['an unused AWS service of a stopped instance', { ...STATE, state: 'unchecked' }, false, false],
  ['an empty log whose service does not answer', { ...STATE, state: 'unchecked' }, true, true],
  ['an empty log that differs from the live state', { ...STATE, state: 'different', differsAt: 1 }, true, true],
  ['a broken log', { log: 's3', state: 'broken', code: 'LogDamaged', message: 'Altered.' }, true, true],
  ['a used AWS service', { ...STATE, records: 1, state: 'same' }, true, true],
  ['the empty log of the controller', { ...STATE, log: 'controller', state: 'same' }, true, true],
]

for (const [title, verdict, compared, isListed] of REPLAY_CASES) {
  test(`replay --verify ${isListed ? 'lists' : 'leaves out'} ${title}`, (t) => {
    t.is(replayReportText({ same: true, compared, logs: [verdict] }).includes(verdict.log), isListed)
  })
}
