import test from 'ava'
import type { Evidence } from '../../src/evaluate/evidence.ts'
import { withCommand } from '../../src/file/with-command.ts'
import type { IncidentFinding } from '../../src/report/incident.ts'
import { junitXml } from '../../src/report/junit.ts'
import { makeReport } from '../../src/report/make-report.ts'
import { calls, evidence, SCENARIO } from '../support/evidence.ts'

const LOSS = { id: 'loses-data/file/key', rank: 1, harm: 'rank 1, data loss' }

const reportOf = (finding: IncidentFinding, change: Partial<Evidence> = {}, isInterrupted = false) => {
  const scenario = withCommand({ ...SCENARIO, incident: { source: 'a page' } }, { command: ['sign'] })
  const facts = { file: 'x.yaml', source: '', seed: 1, startedAt: '', environment: {}, isInterrupted }
  const incident = { outcome: 'failed', found: '', findings: [finding] } as const
  return makeReport(evidence({ scenario, ...change }), {
    ...facts,
    evaluateIncident: () => ({ incident, hits: { calls: 1, text: '' } }),
  })
}

test('data loss in an incident fails the scenario and its JUnit file, although every run has succeeded', (t) => {
  const report = reportOf(LOSS)
  t.is(report.verdict, 'failed')
  t.regex(junitXml([{ file: '', report }]), /failures="1"[^]*loses-data/)
})

test('an incident whose findings are accepted passes, although runs have failed and the server has exited', (t) => {
  const events = [{ at: 1, kind: 'problem', text: 'the program ended', isUnexpected: true, isExit: true } as const]
  t.is(reportOf({ ...LOSS, waiver: 'accepted' }, { events, samples: calls(10, () => 'exit 1') }).verdict, 'passed')
})

test('an incident that has not hit the program is inconclusive', (t) => {
  const facts = { file: '', source: '', seed: 1, startedAt: '', environment: {}, isInterrupted: false }
  const evaluateIncident = () =>
    ({ incident: { outcome: 'not hit', found: '' }, hits: { calls: 1, text: '' } }) as const
  t.is(makeReport(evidence(), { ...facts, evaluateIncident }).verdict, 'inconclusive')
})

test('a run in which hsmlab failed, or which was interrupted, gives no verdict on the program', (t) => {
  const refused = { at: 2000, kind: 'problem', text: 'kill-hsm was refused', isUnexpected: true } as const
  for (const trouble of [{ events: [refused] }, { convergedMillis: undefined }, { recordingFailure: 'no answer' }])
    t.is(reportOf(LOSS, trouble).incident?.outcome, 'not run')
  t.is(reportOf(LOSS, {}, true).incident?.outcome, 'not run')
})
