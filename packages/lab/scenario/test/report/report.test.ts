import test from 'ava'
import { escaped } from '@hsmlab/html-report'
import type { Evidence } from '../../src/evaluate/evidence.ts'
import { hitsOf } from '../../src/evaluate/hits.ts'
import { untriedBy } from '../../src/evaluate/untried.ts'
import { briefParagraphs, clientRows } from '../../src/report/brief-text.ts'
import { junitXml } from '../../src/report/junit.ts'
import { bucketMillisFor, bucketsOf, makeReport, type ReportFacts } from '../../src/report/make-report.ts'
import { reportPage } from '../../src/report/page.ts'
import { reportText, historyLines } from '../../src/report/text.ts'
import { calls, content, evidence, injected, SCENARIO, observation } from '../support/evidence.ts'

const EVIL = `<script src="https://example.com/x.js">alert('&')</script>`

const reported = (change: Partial<Evidence> = {}, isInterrupted = false, facts: Partial<ReportFacts> = {}) =>
  makeReport(evidence(change), {
    file: 'chaos/test.yaml',
    source: `name: test # ${EVIL}`,
    seed: 5,
    startedAt: '2026-01-01T00:00:00.000Z',
    environment: { hsmlab: '0.1.0' },
    isInterrupted,
    ...facts,
  })

const failing = reported({
  scenario: {
    ...SCENARIO,
    description: EVIL,
    assertions: [{ _tag: 'successRate', params: { atLeast: 1 } }],
    timeline: [{ _tag: 'action', at: 1, action: { do: 'create-user', user: 'bob' } }],
  },
  samples: calls(10, (at) => (at === 500 ? 'CKR_DEVICE_ERROR' : 'CKR_OK')),
  spans: [injected({ fault: 'kill-az', zone: EVIL as never }, ['us-east-1a'], 1000, 3000)],
  events: [{ at: 1000, kind: 'fault', text: EVIL }],
  contents: [content(0, ['k1', EVIL], ['bob']), content(1, ['k1'])],
  observations: [observation(0), observation(200), observation(400, [0])],
})

test('a run passes only if all assertions hold, no promise is broken and every step has its expected result', (t) => {
  t.is(reported().verdict, 'passed')
  t.is(failing.verdict, 'failed')
  t.is(reported({ convergedMillis: undefined }).verdict, 'failed', 'a promise')
  t.is(reported({ events: [{ at: 1, kind: 'action', text: 'x', isUnexpected: true }] }).verdict, 'failed', 'a step')
  t.is(reported({}, true).verdict, 'interrupted')
})

test('a report has a version and survives a JSON round trip', (t) => {
  t.deepEqual(JSON.parse(JSON.stringify(failing)), failing)
  t.is(failing.version, 1)
})

test('a page loads no external resources, and escapes all text from the run', (t) => {
  const page = reportPage(failing)
  t.notRegex(page, /<script|<link|<img|<iframe|@import|url\(|javascript:/i)
  t.notRegex(page, /(src|href)=["']/)
  t.true(page.includes(escaped(EVIL)))
  for (const open of ['svg', 'table', 'section', 'main', 'pre']) {
    t.is(page.split(`<${open}`).length, page.split(`</${open}>`).length, open)
  }
})

test('a page shows the verdict, the calls, each promise and the placement of each key and user', (t) => {
  const page = reportPage(failing)
  for (const text of [
    'failed',
    '99 %',
    'signers',
    'CKR_DEVICE_ERROR',
    'us-east-1b',
    'bob',
    'P1',
    'P8',
    'not checked',
  ]) {
    t.true(page.includes(text), text)
  }
  t.regex(page, />bob<\/td>[^]*?class="cell yes"[^>]*>●<[^]*?class="cell no"[^>]*>○</)
})

test('a page can be rendered for a run without clients, keys or HSMs', (t) => {
  const page = reportPage(
    reported({ scenario: { name: 'none', duration: 1 }, samples: [], observations: [], contents: [], endedAt: 0 }),
  )
  t.notRegex(page, /NaN|Infinity|undefined/)
})

test('the page of a complete run contains no NaN, Infinity or undefined', (t) => {
  t.notRegex(reportPage(failing), /NaN|Infinity|undefined/)
})

test('the terminal report names each broken assertion with its measured value', (t) => {
  const text = reportText(failing)
  t.regex(text, /^test: FAILED \(seed 5\)$/m)
  t.regex(
    text,
    /Assertion FAILED: all calls of all clients succeed\n {4}Result: 99 of 100 calls succeeded \(99 %\); errors: CKR_DEVICE_ERROR \(once\)/,
  )
  t.regex(text, /P8 not checked/)
})

test('every format of the report says when the calls could not be recorded', (t) => {
  const report = reported({ recordingFailure: 'The region does not answer.' })
  t.is(report.calls.recordingFailure, 'The region does not answer.')
  for (const text of [reportText(report), reportPage(report), historyLines(report).join()]) {
    t.regex(text, /calls could not be recorded: The region does not answer\./)
  }
  t.notRegex(reportText(reported()), /could not be recorded/)
})

test('a chart has at most 120 time buckets, each a multiple of 250 ms', (t) => {
  for (const millis of [1, 5000, 24_000, 24_001, 600_000]) {
    const size = bucketMillisFor(millis)
    t.is(size % 250, 0)
    t.true(bucketsOf([], millis, size).length <= 120)
  }
})

test('a failure is never shown before the fault that began during its call', (t) => {
  const report = reported({
    endedAt: 4000,
    samples: [{ client: 0, at: 1840, millis: 2400, code: 'CKR_DEVICE_ERROR' }],
    calls: [
      {
        api: 'pkcs11' as const,
        atMicros: 0,
        name: 'C_Sign',
        nth: 1,
        at: 1900,
        millis: 2300,
        result: 'CKR_DEVICE_ERROR',
      },
    ],
    spans: [injected({ fault: 'kill-az', zone: 'us-east-1a' as never }, ['us-east-1a'], 3700, 5000)],
    events: [
      { at: 3700, kind: 'fault', text: 'kill-az us-east-1a' },
      { at: 4500, kind: 'action', text: 'delete-hsm hsm-1: done', step: { from: 3800, isCommand: false } },
    ],
  })
  t.regex(reportText(report), /at 4\.24 s, during kill-az/)
  t.regex(historyLines(report).join(), /kill-az.*delete-hsm.*C_Sign/)
  const bars = report.clients[0]?.series.filter(({ errors }) => 'CKR_DEVICE_ERROR' in errors)
  t.deepEqual(
    bars?.map(({ at }) => at),
    [4000],
  )
})

test('every call is counted in exactly one time bucket', (t) => {
  const buckets = bucketsOf(calls(10), 10_000, 300)
  t.is(
    buckets.reduce((sum, bucket) => sum + bucket.calls, 0),
    100,
  )
})

test('the request rate of a restarted HSM is never negative', (t) => {
  const again = { ...observation(400), hsms: observation(100).hsms }
  const { hsms } = reported({ observations: [observation(0), observation(200), again, observation(600)] })
  t.deepEqual(
    hsms[0]?.series.map(({ served }) => served),
    [undefined, 1000, undefined, 2500],
  )
})

const OF_COMMAND: Partial<Evidence> = {
  scenario: {
    ...SCENARIO,
    load: [{ name: 'command', kind: 'command', command: 'sign' }],
    timeline: [{ _tag: 'fault', at: 1000, fault: { fault: 'kill-az' } }],
  },
  spans: [injected({ fault: 'kill-az', zone: 'us-east-1a' as never }, ['us-east-1a'], 1000, 3000)],
}

test("the verdict on a user's program says whether a fault hit a call, and omits the promises that held", (t) => {
  const missed = reported(OF_COMMAND)
  t.regex(reportText(missed), /^test: INCONCLUSIVE.*\n {2}Reason: no fault hit a call/)
  t.regex(junitXml([{ file: '', report: missed }]), /<skipped message="No call/)
  t.notRegex(reportText(missed) + reportPage(missed), /\bP[1-8]\b/)
  const call = {
    api: 'pkcs11' as const,
    atMicros: 0,
    name: 'C_Sign',
    nth: 1,
    at: 900,
    millis: 600,
    result: 'CKR_DEVICE_ERROR',
  }
  const spans = (OF_COMMAND.spans ?? []).map((span) => ({ ...span, hasHeldCall: true }))
  t.like(reported({ ...OF_COMMAND, spans, calls: [call] }), { verdict: 'passed', hits: { calls: 1 } })
  t.regex(reportText(reported({ ...OF_COMMAND, convergedMillis: undefined })), /P3 BROKEN/)
})

test('a failure that began before any fault is not attributed to one, and has its output', (t) => {
  const output = { lines: [{ at: 2, of: 'command', text: 'no such file' }], leftOut: 0 }
  const { failures } = reported({ ...OF_COMMAND, samples: calls(10, () => 'exit 2'), output })
  t.like(failures[0], { count: 100, during: [], output: ['no such file'] })
})

test('a wrong result fails the run, except that of a search for a key that a step has deleted', (t) => {
  const step = { from: 4900, isCommand: false, action: 'delete-key', subject: 'k2' }
  const verdictOf = (kind: 'find' | 'sign-p256') =>
    reported({
      scenario: { ...SCENARIO, load: [{ name: 'one', kind, key: 'k2' }] },
      samples: calls(10, (at) => (at < 5000 ? 'CKR_OK' : 'wrong result')),
      events: [{ at: 4950, kind: 'action', text: 'delete-key k2: done', step }],
    }).verdict
  t.deepEqual([verdictOf('find'), verdictOf('sign-p256')], ['inconclusive', 'failed'])
})

test("the verdict says when most calls in an assertion's window were never sent", (t) => {
  const missed = [{ client: 0, first: 9000, every: 20, count: 50, whileFailing: false }]
  const assertions = [{ _tag: 'successRate', params: { atLeast: 1, from: 9000 } } as const]
  t.is(reported({ missed }).warning, undefined)
  t.regex(
    reported({ missed, scenario: { ...SCENARIO, assertions } }).warning ?? '',
    /^50 of 60 planned calls of client signers from 9.* were never sent$/,
  )
})

test('the verdict says that a client never recovered if one of its threads still fails', (t) => {
  const other = calls(9, (at) => (at < 5000 ? 'CKR_OK' : 'CKR_SESSION_CLOSED')).map((each) => ({ ...each, thread: 1 }))
  t.regex(reported({ samples: [...other, ...calls(10)] }).unchecked?.join() ?? '', /client signers never recovered/)
})

test('the verdict says when a command has failed outside all faults', (t) => {
  const assertions = [{ _tag: 'successRate', params: { atLeast: 0.5 } } as const]
  const scenario = { ...SCENARIO, load: [{ name: 'job', kind: 'command', command: 'sign' } as const], assertions }
  const samples = calls(10, (at) => (at === 500 ? 'exit 3' : 'CKR_OK'))
  t.is(reported({ scenario, samples }).warning, '1 call failed without a known cause')
})

test('the JUnit file and the page keep the line breaks of a result', (t) => {
  const report = reported({ audit: { holds: false, found: 'first\nsecond' } })
  for (const text of [junitXml([{ file: 'x', report }]), reportPage(report)]) t.false(text.includes('u{a}'))
  t.true(junitXml([{ file: 'x', report }]).includes('first\nsecond'))
})

test('the chart of calls is empty during a stall, and shows a call that ends after the load', (t) => {
  const samples = calls(1).map((each) => (each.at < 300 ? each : { ...each, millis: 1300 - each.at }))
  const report = reported({ samples, endedAt: 1000 })
  const series = report.clients[0]?.series ?? []
  t.deepEqual(
    series.map(({ answered }) => answered),
    [3, 0, 0, 0, 0, 7],
  )
  t.deepEqual(
    series.map((each) => each.calls),
    [3, 2, 3, 2, 0, 0],
  )
  t.deepEqual(reportPage(report).match(/(?<=<title>)\d+(?= calls succeeded)/g), ['3', '7'])
})

test('the table of calls has the failures that reached no service', (t) => {
  const recorded = { api: 'aws' as const, atMicros: 0, name: 'kms:Encrypt', nth: 1, at: 0, millis: 5, result: 'OK' }
  const page = reportPage(
    reported({ samples: calls(2, (at) => (at < 500 ? 'CKR_OK' : 'NoAnswer')), calls: [recorded] }),
  )
  t.regex(page, /Calls to PKCS#11 and AWS[^]*signers[^]*NoAnswer \(15 times\)[^]*kms:Encrypt/)
  t.regex(reportPage(failing), /Counted by each client[^]*CKR_DEVICE_ERROR \(once\)/)
})

test('a rare failure of one client is listed beside many kinds of failure of another', (t) => {
  const load = ['signers', 'kms'].map((name) => ({ name, kind: 'sign-p256' as const }))
  const many = calls(6, () => 'exit 1').map((each, i) => ({ ...each, why: 'x'.repeat(i % 30) }))
  const samples = [...many, { client: 1, at: 0, millis: 5, code: 'exit 1' }]
  const { failures } = reported({ scenario: { ...SCENARIO, load }, samples })
  t.deepEqual(
    failures.map(({ of }) => of),
    [...Array<string>(20).fill('signers'), 'kms'],
  )
})

test('every format of the report names the gaps of the run, and says if there may be more', (t) => {
  const report = reported({ gaps: { notes: ['INCOMPLETE: key-uses has a gap.'], unread: 'Away.' } })
  for (const text of [reportText(report), reportPage(report), junitXml([{ file: '', report }])])
    t.regex(text, /INCOMPLETE: key-uses has a gap\.[^]*could not be checked for gaps\. Away\./)
  t.notRegex(reportText(reported()) + reportPage(reported()), /gaps|Limits/)
})

const ofService = (fault: string, service: string) => ({
  spans: [injected({ fault, service } as never, [], 1000, 3000)],
})
const ofOutage = (change: object) => ({
  outages: [
    { text: 'client-proxy is down', zones: [], services: ['proxy'], isOutside: true, from: 1000, to: 3000, ...change },
  ],
})

test('a service that has taken its recording with it makes the hits unknown', (t) => {
  for (const change of [
    ofService('kill-service', 'proxy'),
    ofService('restart-service', 'region'),
    ofOutage({}),
    ofOutage({ fault: 'kill-service' }),
    { recordingFailure: 'Away.' },
  ]) {
    const report = reported({ ...OF_COMMAND, ...change })
    t.like(report, { unchecked: ['the recording of calls is incomplete'], hits: { calls: 0, isIncomplete: true } })
    t.regex(reportText(report), /(client-proxy|region) went down|could not be recorded/)
    t.notRegex(reportText(report) + reportPage(report), /no call|recorded no/i)
  }
  for (const change of [
    ofService('pause-service', 'proxy'),
    ofService('kill-service', 'controller'),
    ofOutage({ isOutside: false }),
    ofOutage({ fault: 'latency' }),
  ])
    t.deepEqual(reported({ ...OF_COMMAND, ...change }).unchecked, ['no fault hit a call of the program'])
})

test('a failure of the program during a fault is a hit, also without its recording', (t) => {
  const hitsWith = (at: number, code: string) =>
    reported({ ...OF_COMMAND, ...ofService('kill-service', 'proxy'), samples: [{ client: 0, at, millis: 100, code }] })
      .hits
  t.like(hitsWith(2000, 'exit 1'), { calls: 1, isIncomplete: true })
  for (const [at, code] of [
    [2000, 'CKR_OK'],
    [2000, 'exit 127'],
    [2000, 'interrupted'],
    [500, 'exit 1'],
    [4000, 'exit 1'],
  ] as const)
    t.is(hitsWith(at, code)?.calls, 0)
})

test('an incident without its recording is not run, unless it has a result', (t) => {
  const outcomeOf = (service: string, outcome: 'not hit' | 'failed') =>
    reported({ ...OF_COMMAND, ...ofService('kill-service', service) }, false, {
      evaluateIncident: (all) => ({ hits: hitsOf(all), incident: { outcome, found: '' } }),
    }).incident?.outcome
  t.deepEqual(
    [outcomeOf('proxy', 'not hit'), outcomeOf('audit', 'not hit'), outcomeOf('proxy', 'failed')],
    ['not run', 'not hit', 'failed'],
  )
})

test('a lost recording is no evidence that a fault hit no call', (t) => {
  const reasonOf = (service: string) => {
    const spans = [
      injected({ fault: 'aws', action: 'kms:Encrypt' } as never, [], 0, 500),
      ...ofService('kill-service', service).spans,
    ]
    return reported({ spans }).unchecked?.join()
  }
  t.regex(reasonOf('audit') ?? '', /hit no call/)
  t.is(reasonOf('region'), undefined)
})

test('the verdict of a random run names the services and zones that it did not try', (t) => {
  const clusters = [{ availabilityZones: ['us-east-1c', 'us-east-1b', 'us-east-1a'] }] as never
  const spans = [
    injected({ fault: 'kill-hsm', hsm: 'hsm-aaaaaaaaaaa' as never }, ['us-east-1a'], 0, 1),
    ...ofService('restart-service', 'proxy').spans,
    ...ofService('pause-service', 'audit').spans,
  ]
  const report = reported({}, false, { untried: untriedBy(spans, { clusters }) })
  for (const text of [reportText(report), reportPage(report)]) {
    t.regex(text, /Services and zones without a fault: controller, region, operator, us-east-1b, us-east-1c[\n<]/)
    t.regex(text, /but no kill or restart: audit-sink[\n<]/)
  }
  const overNats = { clusters, services: [] }
  t.true(untriedBy(spans, overNats).leftAlone.includes('nats'))
  t.notRegex(JSON.stringify(untriedBy(ofService('kill-service', 'nats-us-east-1a').spans, overNats)), /nats/)
  t.notRegex(reportText(reported()), /without a fault|no kill or restart/)
})

test('the brief text claims only the promises that held, and keeps what limits the verdict', (t) => {
  const report = reported()
  const brief = (change: Partial<typeof report>): string =>
    briefParagraphs({ ...report, ...change })
      .flat()
      .join('\n')
  const promise = { text: 'The promise', found: 'the reason' } as const
  const text = brief({
    promises: [
      { ...promise, id: 'P1', verdict: 'not checked', found: 'lost: k1' },
      { ...promise, id: 'P3', verdict: 'held' },
      { ...promise, id: 'P6', verdict: 'not checked', isBlocked: true },
      { ...promise, id: 'P8', verdict: 'not checked', found: 'only simulations' },
    ],
    gaps: { notes: ['a', 'b'], subjects: ['outages'], unread: 'No answer.' },
  })
  t.regex(text, /^Checked: the HSMs hold the same keys\.\nNot checked: .*lost: k1\nNot checked: .*the reason$/m)
  t.regex(text, /2 gaps in the logs, where outages may be missing\.\nThe logs could not be checked for gaps/)
  t.notRegex(text, /only simulations|was lost/)

  const failure = { of: 'signers', code: 'CKR_DEVICE_ERROR', count: 2, firstAt: 5, during: ['kill-az'] }
  const failures = [failure, { ...failure, during: [], after: 'cut' }, { ...failure, code: 'Other', during: [] }]
  t.regex(
    brief({ failures }),
    /^4 calls failed with CKR_DEVICE_ERROR, as .* or before that time: kill-az, cut\n.*Other.*no known fault/m,
  )
  t.regex(brief({ failures, subject: 'program' }), /^Client signers failed 2 times with CKR_DEVICE_ERROR/m)
  t.deepEqual(clientRows(failing)[1]?.slice(2, 5), ['100', '0', '1'])
})
