import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { type AuditReport, evidenceItems, gapNotes, type ReplayReport } from '@hsmlab/audit'
import { auditResult, replayResult, runGaps } from '../../src/run/log-checks.ts'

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

const gap = (from: number, to: number) => ({
  log: 'key-uses',
  why: 'It was killed.',
  fromMicros: from * 1e6,
  toMicros: to * 1e6,
})
const withUses = (verdict: object) => E.right(evidenceItems(audit({ 'key-uses': { records: 1, ...verdict } })))

test('a run names the gaps that it has added or extended, and they do not fail its audit', (t) => {
  const gaps = [gap(1, 2), gap(5, 9), gap(20, 22)]
  t.deepEqual(runGaps(withUses({ gaps: [gap(1, 2), gap(5, 6)] }), withUses({ gaps })), {
    subjects: ['uses of HSM keys'],
    notes: gapNotes({ gaps: gaps.slice(1) }),
  })
  t.true(auditResult(audit({ 'key-uses': { records: 1, gaps } }), []).holds)
})

test('gaps are unknown if a log could not be read before or after the run', (t) => {
  const read = withUses({ gaps: [gap(1, 2)] })
  for (const [unread, why] of [
    [withUses({ unread: 'Away.' }), 'These logs were out of reach: key-uses'],
    [E.left({ code: 'Away', message: 'Away.' }), 'Away.'],
  ] as const) {
    t.deepEqual(runGaps(unread, read), { notes: [], unread: why })
    t.deepEqual(runGaps(read, unread), { notes: [], unread: why })
  }
})
