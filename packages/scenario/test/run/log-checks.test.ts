import test from 'ava'
import { type AuditReport, evidenceItems, type ReplayReport } from '@hsmlab/audit'
import { auditResult, replayResult } from '../../src/run/log-checks.ts'

const audit = (change: object = {}) =>
  ({
    sound: true,
    hsms: [],
    hsmLogs: [],
    backups: { checked: 0, damaged: [] },
    repairs: [],
    auditLost: [],
    ...change,
  }) as AuditReport

const damaged = (...ids: ReadonlyArray<string>) => audit({ backups: { checked: 2, damaged: ids } })

test('only damage that is new since the start of a run fails the audit', (t) => {
  const before = evidenceItems(damaged('backup-a'))
  t.true(auditResult(audit(), []).holds)
  t.like(auditResult(damaged('backup-a'), []), { holds: false, isUnchecked: undefined })
  t.true(auditResult(damaged('backup-a'), before).holds)
  t.regex(auditResult(damaged('backup-a'), before).found, /added no damage to 1 earlier finding/)
  t.regex(auditResult(damaged('backup-a', 'backup-b'), before).found, /^backups: backup-b is missing[^\n]*$/)
})

test('a silent audit sink leaves the audit unchecked, and hides no damage', (t) => {
  const unreached = [{ log: 'audit', code: 'ServiceAway', message: 'The audit sink does not answer.' }]
  t.like(auditResult(audit({ unreached }), evidenceItems(audit({ unreached }))), { holds: false, isUnchecked: true })
  t.like(auditResult(audit({ readFromFolder: ['audit'] }), []), { holds: false, isUnchecked: true })
  t.like(auditResult({ ...damaged('backup-a'), unreached }, []), { holds: false, isUnchecked: undefined })
})

const replay = (...logs: ReplayReport['logs']): ReplayReport => ({ same: true, compared: true, logs })

test('replay is broken by a difference or new damage, and unchecked without a service', (t) => {
  const state = { log: 'kms', records: 1, stateBytes: 1, digest: 'ab' }
  const unreadable = (code: string) => replay({ state: 'broken', log: 'kms', code, message: code })
  const results = [
    replayResult(replay({ ...state, state: 'same' }), []),
    replayResult(replay({ ...state, state: 'different', differsAt: 0 }), ['kms']),
    replayResult(unreadable('LogDamaged'), []),
    replayResult(unreadable('LogDamaged'), ['kms']),
    replayResult(unreadable('ServiceAway'), []),
    replayResult(unreadable('LogLocked'), []),
    replayResult({ ...replay({ ...state, state: 'unchecked' }), readFromFolder: ['kms'] }, []),
  ]
  t.deepEqual(
    results.map(({ holds, isUnchecked }) => (isUnchecked ? 'unchecked' : holds)),
    [true, false, false, 'unchecked', 'unchecked', 'unchecked', 'unchecked'],
  )
})
