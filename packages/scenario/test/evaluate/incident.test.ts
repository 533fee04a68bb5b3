import test from 'ava'
import type { Evidence, SeenCall } from '../../src/evaluate/evidence.ts'
import type { Incident } from '../../src/file/incident.ts'
import { withCommand } from '../../src/file/with-command.ts'
import { incidentsJunit } from '../../src/incidents/junit.ts'
import { incidentsPage } from '../../src/incidents/page.ts'
import { makeReport } from '../../src/report/make-report.ts'
import { calls, evidence, injected, SCENARIO } from '../support/evidence.ts'

const FAULT = { fault: 'kill-hsm', hsm: 'hsm-aaaaaaaaaaa' } as const
const USUAL = { in: 'program', text: 'Retry. With backoff.' } as const

const call = (at: number, result = 'OK', reason?: string): SeenCall => ({
  name: 'C_Sign',
  nth: 1,
  at,
  millis: 1,
  result,
  ...(reason !== undefined && { reason }),
})

const failingAt = (time: number) => calls(10, (at) => (at === time ? 'exit 1' : 'CKR_OK'))

/** An incident whose fault begins after 2 s. */
const reportOf = (change: Partial<Evidence>, more: Partial<Incident> = {}, isInterrupted = false) => {
  const incident = { source: 'a page', fixIn: USUAL.in, fix: USUAL.text, ...more }
  const timeline = [{ _tag: 'fault', at: 2000, fault: FAULT } as const]
  const scenario = withCommand({ ...SCENARIO, incident, timeline }, { command: ['sign'] })
  const facts = { file: 'x.yaml', source: '', seed: 1, startedAt: '', environment: {}, hasCommand: true, isInterrupted }
  return makeReport(evidence({ scenario, spans: [injected(FAULT as never, [], 2000)], ...change }), facts)
}

const resultOf = (...args: Parameters<typeof reportOf>) => reportOf(...args).incident

test('a program survives an incident only if one of its calls was hit', (t) => {
  t.is(resultOf({ calls: [call(3000, 'CKR_DEVICE_ERROR')] })?.outcome, 'survived')
  t.is(resultOf({ calls: [call(3000)] })?.outcome, 'not hit')
  t.is(resultOf({ calls: [call(3000)] }, { hitBy: 'call' })?.outcome, 'survived')
  t.is(resultOf({ calls: [call(1000)] }, { hitBy: 'call' })?.outcome, 'not hit')
  t.is(resultOf({ calls: [{ ...call(3000), name: 'kms:Sign' }] }, { hitBy: 'call' })?.outcome, 'not hit')
})

test('a program survives stale addresses only if the new ones were looked up', (t) => {
  const incident = { hitBy: 'call', needs: 'configure' } as const
  t.regex(resultOf({ calls: [call(3000)] }, incident)?.found ?? '', /--configure/)
  t.is(resultOf({ calls: [call(3000)] }, incident)?.outcome, 'not hit')
  t.is(
    resultOf({ calls: [{ ...call(2500), name: 'cloudhsm:DescribeClusters' }, call(3000)] }, incident)?.outcome,
    'survived',
  )
})

test("a failure after a harmed call gets the incident's fix, or the fix for that call's cause", (t) => {
  const failed = (reason: string) =>
    resultOf({
      samples: failingAt(3000),
      calls: [call(3001, 'CKR_DEVICE_ERROR', reason), call(9000, 'CKR_DEVICE_ERROR')],
    })
  t.deepEqual(failed('The HSM was lost.'), {
    outcome: 'failed',
    found: '1 of 100 runs failed, the first with exit code 1.',
    cause: 'C_Sign returned CKR_DEVICE_ERROR: The HSM was lost.',
    fix: USUAL,
  })
  t.regex(failed('The session key ended with its HSM session.')?.fix?.text ?? '', /^Replace a lost session key/)
})

test('a failure that the incident does not explain gets no fix', (t) => {
  const beforeFault = resultOf({ samples: failingAt(1000), calls: [call(3000, 'CKR_DEVICE_ERROR')] })
  const withoutError = resultOf({ samples: failingAt(3000), calls: [call(3001)] }, { hitBy: 'call' })
  for (const result of [beforeFault, withoutError]) t.like(result, { outcome: 'failed', fix: undefined })
})

test('the fix for a script with cloudhsm-cli, whose calls are not recorded, comes from its output', (t) => {
  const lines = [
    { at: 3001, of: 'command', text: 'No reachable HSM of cluster-a has a configured address (10.0.1.10).' },
  ]
  t.deepEqual(resultOf({ samples: failingAt(3000) })?.fix, USUAL)
  t.is(resultOf({ samples: failingAt(3000), output: { lines, leftOut: 0 } })?.fix?.in, 'deployment')
})

test('a server that exits has failed, even if no request has', (t) => {
  const events = [
    { at: 9990, kind: 'problem', text: 'the program ended: exit 1', isUnexpected: true, isExit: true } as const,
  ]
  t.like(resultOf({ events, calls: [call(9900, 'CKR_DEVICE_ERROR')] }), { outcome: 'failed', fix: USUAL })
})

test('a run in which hsmlab failed, or which was interrupted, gives no verdict on the program', (t) => {
  const refused = { at: 2000, kind: 'problem', text: 'kill-hsm was refused', isUnexpected: true } as const
  const troubles = [{ events: [refused] }, { convergedMillis: undefined }, { recordingFailure: 'no answer' }]
  for (const samples of [calls(10), failingAt(3000)]) {
    const hit = { samples, calls: [call(3001, 'CKR_DEVICE_ERROR')] }
    for (const trouble of troubles) t.like(resultOf({ ...hit, ...trouble }), { outcome: 'not run', fix: undefined })
    t.is(resultOf(hit, {}, true)?.outcome, 'not run')
  }
})

test("the page and the JUnit file have each outcome, and show the user's text as text", (t) => {
  const evil = '<script>"&'
  const report = reportOf({ samples: [{ client: 0, at: 3000, millis: 1, code: 'exit 1', why: evil }] })
  const incidents = (['survived', 'failed', 'not hit', 'not run'] as const).map((outcome, i) => ({
    name: `n${i}`,
    title: outcome,
    source: 'a page',
    outcome,
    found: evil,
    report,
  }))
  const table = { command: evil, deployment: '', incidents }
  t.regex(incidentsJunit(table), /tests="4" failures="1" errors="1" skipped="1"/)
  t.true(incidentsPage(table).includes('4 incidents: 1 survived, 1 failed, 1 not hit, 1 not run.'))
  for (const text of [incidentsJunit(table), incidentsPage(table)]) t.false(text.includes('<script'))
})
