import test from 'ava'
import type { Assertion } from '../../src/file/assertions.ts'
import { evaluateAssertion } from '../../src/evaluate/assertions.ts'
import { calls, content, evidence, observation, SCENARIO } from '../support/evidence.ts'

const failing = evidence({ samples: calls(10, (at) => (at >= 4000 && at < 6000 ? 'CKR_DEVICE_ERROR' : 'CKR_OK')) })

const planted: ReadonlyArray<readonly [title: string, assertion: Assertion, found: RegExp]> = [
  [
    'a success rate',
    { _tag: 'successRate', params: { atLeast: 0.9 } },
    /^80 of 100 calls succeeded \(80 %\); errors: CKR_DEVICE_ERROR \(20 times\)$/,
  ],
  ['a longest pause', { _tag: 'longestPause', params: { atMost: 1000 } }, /2\.00 s/],
  ['a list of codes', { _tag: 'errors', params: { only: ['CKR_FUNCTION_FAILED'] } }, /CKR_DEVICE_ERROR \(20 times\)/],
  ['a number of failures', { _tag: 'errors', params: { atLeast: 21 } }, /CKR_DEVICE_ERROR \(20 times\)/],
  ['a slowest call', { _tag: 'slowestCall', params: { atMost: 4 } }, /5 ms/],
]

for (const [title, assertion, found] of planted) {
  test(`the assertion ${title} fails when its condition is not met`, (t) => {
    const evaluated = evaluateAssertion(assertion, failing)
    t.false(evaluated.holds, evaluated.text)
    t.regex(evaluated.found, found)
  })
}

test('assertions hold in a time window without failures', (t) => {
  const window = { from: 0, to: 4000 }
  t.true(evaluateAssertion({ _tag: 'successRate', params: { atLeast: 1, ...window } }, failing).holds)
  t.true(evaluateAssertion({ _tag: 'longestPause', params: { atMost: 1000, ...window } }, failing).holds)
  t.true(evaluateAssertion({ _tag: 'errors', params: { only: [], ...window } }, failing).holds)
})

test('an assertion about calls fails when there were no calls', (t) => {
  const idle = evidence({ samples: [] })
  t.false(evaluateAssertion({ _tag: 'successRate', params: { atLeast: 0 } }, idle).holds)
  t.false(evaluateAssertion({ _tag: 'longestPause', params: { atMost: 60_000 } }, idle).holds)
  t.false(evaluateAssertion({ _tag: 'errors', params: {} }, idle).holds)
})

test("a key assertion holds only for the key's actual placement", (t) => {
  const partly = evidence({ contents: [content(0, ['k1']), content(1, ['k1']), content(2, [])] })
  const on = (where: 'all' | 'none' | number) =>
    evaluateAssertion({ _tag: 'key', params: { key: 'k1', on: where } }, partly)
  t.false(on('all').holds)
  t.false(on('none').holds)
  t.false(on(3).holds)
  t.true(on(2).holds)
  t.is(on(3).found, 'it is on 2 of 3 HSMs')
  const lost = evidence({ contents: [content(0, []), content(1, [])] })
  t.like(evaluateAssertion({ _tag: 'key', params: { key: 'k1', on: 'none' } }, lost), {
    holds: true,
    found: 'no HSM has it: the key is lost',
  })
})

test('a user that exists on only some HSMs is inconsistent', (t) => {
  const partly = evidence({ contents: [content(0, [], ['bob']), content(1, [], [])] })
  const is = (state: 'everywhere' | 'inconsistent' | 'nowhere') =>
    evaluateAssertion({ _tag: 'user', params: { user: 'bob', is: state } }, partly).holds
  t.deepEqual([is('everywhere'), is('inconsistent'), is('nowhere')], [false, true, false])
})

test('assertions about HSMs, convergence, audit and replay follow the evidence', (t) => {
  const bad = evidence({
    observations: [observation(0, [1])],
    convergedMillis: 5000,
    audit: { holds: false, found: 'a gap' },
    replay: { holds: false, found: 'differs' },
  })
  for (const evaluated of [
    evaluateAssertion({ _tag: 'hsms', params: { active: 3 } }, bad),
    evaluateAssertion({ _tag: 'converges', params: { within: 4999 } }, bad),
    evaluateAssertion({ _tag: 'audit', params: 'complete' }, bad),
    evaluateAssertion({ _tag: 'replay', params: 'verifies' }, bad),
  ]) {
    t.false(evaluated.holds, evaluated.text)
  }
  t.true(evaluateAssertion({ _tag: 'hsms', params: { active: 2 } }, bad).holds)
})

test('calls missed during a failure count as failed, and calls missed by a slow client are only reported', (t) => {
  const missed = [
    { client: 0, first: 1000, every: 10, count: 100, whileFailing: true },
    { client: 0, first: 9000, every: 10, count: 7, whileFailing: false },
  ]
  const { holds, found } = evaluateAssertion({ _tag: 'successRate', params: { atLeast: 0.6 } }, evidence({ missed }))
  t.false(holds)
  t.regex(
    found,
    /^100 of 200 calls succeeded \(50 %\); no errors; 100 skipped while an earlier call was failing; 7 not sent/,
  )
})

test('a healthy client hides a single failed call of another client, but not one that hangs for the whole run', (t) => {
  const load = [...(SCENARIO.load ?? []), { name: 'job', kind: 'command', command: 'sign' } as const]
  const withJob = (millis: number) =>
    evaluateAssertion(
      { _tag: 'successRate', params: { atLeast: 0.9 } },
      evidence({
        scenario: { ...SCENARIO, load },
        samples: [...calls(10), { client: 1, at: 0, millis, code: 'no answer' }],
      }),
    )
  t.true(withJob(100).holds)
  t.false(withJob(30_000).holds)
  t.regex(withJob(30_000).found, /but none of client job/)
})

test('p99 includes the calls that a stall at the end of the run has kept from being sent', (t) => {
  const samples = [...calls(20), { client: 0, at: 20_000, millis: 5000, code: 'CKR_OK' }]
  const missed = [{ client: 0, first: 20_100, every: 100, count: 49, whileFailing: false }]
  const holds = (atMost: number) =>
    evaluateAssertion({ _tag: 'p99', params: { atMost } }, evidence({ samples, missed, endedAt: 25_000 })).holds
  t.deepEqual([holds(4800), holds(4799)], [true, false])
})

test('a window that starts within a fault still does when another step is late', (t) => {
  // The fault lasts from 4 s to 6 s, and a second fault that is due at 4.5 s takes until 8.5 s.
  const schedule = [
    { planned: 4000, begun: 4000, reached: 4000, delay: 0 },
    { planned: 4500, begun: 4500, reached: 8500, delay: 4000 },
    { planned: 6000, faultAt: 4000, reached: 6000, delay: 4000 },
  ]
  const result = evaluateAssertion({ _tag: 'errors', params: { from: 5000, atLeast: 1 } }, { ...failing, schedule })
  t.true(result.holds)
  t.regex(result.found, /^errors: CKR_DEVICE_ERROR \(10 times\)/)
})
