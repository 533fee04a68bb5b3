import test from 'ava'
import { defaultRulesOff } from '@hsmlab/ports'
import type { Evidence, SeenCall } from '../../src/evaluate/evidence.ts'
import type { Assertion } from '../../src/file/assertions.ts'
import type { Scenario } from '../../src/file/scenario.ts'
import { briefParagraphs, clientRows } from '../../src/report/brief-text.ts'
import { junitXml } from '../../src/report/junit.ts'
import { makeReport } from '../../src/report/make-report.ts'
import { reportPage } from '../../src/report/page.ts'
import type { Report } from '../../src/report/report.ts'
import { reportText } from '../../src/report/text.ts'
import { calls, evidence, injected, SCENARIO } from '../support/evidence.ts'

const FACTS = { file: '', source: '', seed: 1, startedAt: '', environment: {}, isInterrupted: false }
const reported = (change: Partial<Evidence>): Report => makeReport(evidence(change), FACTS)
const junitOf = (report: Report): string => junitXml([{ file: '', report }])
const scenarioWith = (change: Partial<Scenario>): Scenario => ({ ...SCENARIO, ...change })

const LOST = 'CKR_DEVICE_ERROR'
const ZONE = injected({ fault: 'kill-az', zone: 'us-east-1a' as never }, ['us-east-1a'], 1000, 3000)
const OF_CALL = injected({ fault: 'call', function: 'C_Decrypt', error: LOST } as never, [], 1000, 3000)
const JOB = { name: 'job', kind: 'command', command: 'sign' } as const
const STEP = { _tag: 'fault', at: 1000, fault: { fault: 'kill-az' } } as const
const HSMS: Assertion = { _tag: 'hsms', params: { active: 3 } }
const RECOVERS: Assertion = { _tag: 'recovers', params: { within: 1000 } }
const RECOVERY = { millis: 1, clients: [], causes: [] }
const INCIDENT = { source: 'a page' }
const dying = calls(10, (at) => (at < 5000 ? 'CKR_OK' : LOST))

const INCONCLUSIVE: Readonly<Record<string, readonly [Partial<Evidence>, RegExp]>> = {
  'an empty scenario': [{ scenario: scenarioWith({ load: [] }), samples: [] }, /no client, step or assertion/],
  'a program that no fault hits': [
    { scenario: scenarioWith({ load: [JOB], timeline: [STEP] }), spans: [ZONE] },
    /no fault hit/,
  ],
  'a fault of a call that is never made': [{ spans: [OF_CALL] }, /C_Decrypt.* hit no call/],
  'such a fault in an incident': [{ scenario: scenarioWith({ incident: INCIDENT }), spans: [OF_CALL] }, /hit no call/],
  'such a fault without clients': [
    { scenario: scenarioWith({ load: [], assertions: [HSMS] }), samples: [], spans: [OF_CALL] },
    /hit no call/,
  ],
  'a fault that nothing observes': [
    { scenario: scenarioWith({ load: [], timeline: [STEP] }), samples: [], spans: [ZONE] },
    /kill-az us-east-1a hit no call/,
  ],
  'a fault after the last call': [{ samples: calls(0.5), spans: [ZONE] }, /kill-az us-east-1a hit no call/],
  'a finding whose fault is not reached': [
    { events: [{ at: 1, kind: 'action', text: 'explore: not reached', isUnchecked: true }] },
    /explore: not reached/,
  ],
  'a client without a call': [{ samples: [] }, /signers never worked: it made no call/],
  'a command without a run': [
    { scenario: scenarioWith({ load: [JOB] }), samples: [] },
    /job never worked: it made no run/,
  ],
  'a client that always fails': [{ samples: calls(10, () => LOST) }, /signers never worked: every call failed/],
  'a client that fails until the end': [{ samples: dying }, /signers never recovered/],
  'a client that stops while it fails, before recovers tries it': [
    {
      scenario: scenarioWith({ load: [{ name: 'signers', kind: 'sign-p256', stop: 9000 }], assertions: [RECOVERS] }),
      samples: dying,
      recovery: RECOVERY,
    },
    /signers never recovered: .* remove its stop, so that recovers tries it/,
  ],
  'a promise that cannot be checked': [{ replay: { holds: false, isUnchecked: true, found: 'away' } }, /P4 .*: away/],
}

for (const [name, [change, reason]] of Object.entries(INCONCLUSIVE)) {
  test(`${name} is inconclusive in every format`, (t) => {
    const report = reported(change)
    t.is(report.verdict, 'inconclusive')
    const [text, page, junit] = [reportText(report), reportPage(report), junitOf(report)]
    for (const each of [report.unchecked?.join() ?? '', text, page, junit]) t.regex(each, reason)
    t.regex(text, /^test: INCONCLUSIVE/)
    t.regex(page, /<span class="badge inconclusive">inconclusive</)
    t.regex(junit, /errors="1"[^]*<error message="inconclusive: /)
    t.notRegex(text + junit, /PASSED/)
  })
}

test('a failure or an interruption has priority over what was not checked', (t) => {
  const idle = { spans: [OF_CALL] }
  t.like(reported({ ...idle, convergedMillis: undefined }), { verdict: 'failed', unchecked: undefined })
  t.is(makeReport(evidence(idle), { ...FACTS, isInterrupted: true }).verdict, 'interrupted')
})

test('a run passes if its assertions observe the fault, or if recovers has seen the client work again', (t) => {
  for (const change of [
    { scenario: scenarioWith({ load: [], assertions: [HSMS] }), samples: [], spans: [ZONE] },
    { scenario: scenarioWith({ load: [], check: 'verify' }), samples: [] },
    { scenario: scenarioWith({ assertions: [RECOVERS] }), samples: dying, recovery: RECOVERY },
  ]) {
    t.like(reported(change), { verdict: 'passed', unchecked: undefined })
    t.notRegex(junitOf(reported(change)), /<(?:error|failure)/)
  }
})

const struck = (name: string, at = 2000): SeenCall =>
  ({ api: name.startsWith('C_') ? 'pkcs11' : 'aws', name, nth: 1, atMicros: 0, at, millis: 1, struck: true }) as const
const faultOf = (name: string) => {
  const fault = name.startsWith('C_') ? { fault: 'call', function: name } : { fault: 'aws', action: name }
  return injected(fault as never, [], 1000, 3000)
}

test('a fault of calls is reached only by a call that it has struck itself', (t) => {
  const verdictOf = (names: ReadonlyArray<string>, ...all: ReadonlyArray<SeenCall>): string =>
    reported({ spans: names.map(faultOf), calls: all }).verdict
  t.is(verdictOf(['C_Sign*', 'kms:*'], struck('C_SignInit'), struck('kms:Encrypt')), 'passed')
  t.is(verdictOf(['s3:PutObject'], struck('s3:UploadPart')), 'passed', 'an IAM action')
  t.is(verdictOf(['kms:Encrypt', 'kms:Sign'], struck('kms:Encrypt')), 'inconclusive')
  t.is(verdictOf(['C_Sign', 'C_Decrypt*'], struck('C_Sign')), 'inconclusive')
  t.is(verdictOf(['kms:Sign'], struck('C_Sign')), 'inconclusive')
  t.is(verdictOf(['C_Sign'], struck('C_Sign', 5000)), 'inconclusive', 'after the fault')
  t.is(verdictOf(['C_Sign'], { ...struck('C_Sign'), struck: false, result: 'OK' }), 'inconclusive', 'not struck')
})

test('a fault of calls needs a struck call, also if the recording is full', (t) => {
  const verdictOf = (call: SeenCall): string =>
    reported({ spans: [faultOf('C_Sign')], calls: [call], unrecorded: 1 }).verdict
  t.is(verdictOf({ ...struck('C_Sign'), struck: false, result: 'OK' }), 'inconclusive')
  t.is(verdictOf({ ...struck('C_Sign'), struck: false, result: LOST }), 'inconclusive')
  t.is(verdictOf(struck('C_Sign')), 'passed')
})

test('an instantaneous fault reaches later calls, and a healed one does not', (t) => {
  const samples = calls(10).filter(({ at }) => at > 5000)
  const restart = injected({ fault: 'restart-az', zone: 'us-east-1a' as never }, ['us-east-1a'], 1000, 3000)
  t.is(reported({ samples, spans: [restart] }).verdict, 'passed')
  t.is(reported({ samples, spans: [ZONE] }).verdict, 'inconclusive')
})

test('a warning about a slow client does not change the verdict', (t) => {
  const report = reported({ missed: [{ client: 0, first: 0, every: 20, count: 500, whileFailing: false }] })
  t.regex(reportText(report), /^test: PASSED \(seed 1\)\n {2}Warning: 500 of 600 planned calls/)
})

for (const client of [JOB, { name: 'job', kind: 'http', url: 'http://127.0.0.1:1/' } as const]) {
  test(`one failure of a client of the kind ${client.kind} fails the run, unless an assertion allows it`, (t) => {
    const samples = [...calls(10), ...calls(10, (at) => (at === 500 ? 'exit 3' : 'CKR_OK'), 1)]
    const verdictWith = (...assertions: ReadonlyArray<Assertion>): string =>
      reported({
        scenario: scenarioWith({ load: [...(SCENARIO.load ?? []), client], assertions }),
        samples,
        recovery: RECOVERY,
      }).verdict
    t.is(verdictWith(), 'failed')
    for (const unrelated of [
      HSMS,
      { _tag: 'successRate', params: { of: 'signers', atLeast: 0.5 } },
      { _tag: 'slowestCall', params: { atMost: 1000 } },
      { _tag: 'errors', params: { of: 'job' } },
    ] as const)
      t.is(verdictWith(unrelated), 'failed', unrelated._tag)
    for (const allowing of [
      RECOVERS,
      { _tag: 'successRate', params: { atLeast: 0.5 } },
      { _tag: 'successRate', params: { of: 'job', atLeast: 1, from: 5000 } },
      { _tag: 'errors', params: { of: 'job', only: ['exit 3'] } },
      { _tag: 'errors', params: { atLeast: 1 } },
    ] as const)
      t.is(verdictWith(allowing), 'passed', allowing._tag)
  })
}

const retriedAfter = (code: string): Partial<Evidence> => ({
  samples: calls(10).map((each) => (each.at === 2000 ? { ...each, retried: [code, code] } : each)),
  spans: [ZONE],
})

test('every report counts a retried call apart from the failed ones', (t) => {
  const assertions: ReadonlyArray<Assertion> = [
    { _tag: 'successRate', params: { atLeast: 1 } },
    { _tag: 'errors', params: { only: [LOST], atLeast: 2 } },
    { _tag: 'errors', params: { only: [] } },
  ]
  const report = reported({ ...retriedAfter(LOST), scenario: scenarioWith({ assertions }) })
  t.is(report.verdict, 'passed')
  t.like(report.clients[0], { calls: 100, failed: 0, retried: 1 })
  t.deepEqual([report.clients[0]?.errors, report.clients[0]?.retriedErrors], [{}, { [LOST]: 2 }])
  for (const text of [reportText(report), reportPage(report), junitOf(report)])
    t.regex(text, /100 calls: 99 succeeded at once, 1 after a retry, 0 failed/)
  t.deepEqual(clientRows(report)[1]?.slice(2, 5), ['100', '1', '0'])
  t.true(briefParagraphs(report).flat().includes(`1 call got ${LOST}, and succeeded after a retry.`))
})

test('the assertion errors counts only the retried attempts with its codes', (t) => {
  const assertions = [{ _tag: 'errors', params: { only: ['CKR_FUNCTION_FAILED'], atLeast: 1 } }] as const
  t.is(reported({ ...retriedAfter(LOST), scenario: scenarioWith({ assertions }) }).verdict, 'failed')
})

test('P2 allows a retry in every mode in which a call in flight can fail', (t) => {
  const p2 = (change: Partial<Evidence>) => reported({ ...retriedAfter(LOST), ...change }).promises[1]?.verdict
  t.deepEqual([p2({}), p2({ isStrict: true }), p2({ rulesOff: ['failover'] })], ['held', 'held', 'held'])
  t.is(p2({ isStrict: true, rulesOff: ['failover', 'repeated-request'] }), 'broken')
})

test('a retry does not hide a return code that breaks P7', (t) => {
  t.is(reported(retriedAfter('CKR_GENERAL_ERROR')).promises[6]?.verdict, 'broken')
})

test('every report names the default rules that were off', (t) => {
  const formats = (report: Report) => [reportText(report), reportPage(report), junitOf(report)]
  const one = reported({ rulesOff: ['failover'] })
  t.deepEqual(one.rulesOff, ['failover'])
  for (const text of formats(one)) t.regex(text, /A default rule is off \(failover\)/)
  for (const text of formats(reported({ rulesOff: defaultRulesOff({ strict: false }) }))) t.regex(text, /--no-strict/)
  for (const text of formats(reported({}))) t.notRegex(text, /default rule/)
})
