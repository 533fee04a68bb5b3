import test from 'ava'
import type { Fault } from '@hsmlab/operator-api'
import { type PromiseResult, evaluatePromises } from '../../src/evaluate/promises.ts'
import type { Evidence } from '../../src/evaluate/evidence.ts'
import { calls, content, evidence, injected, SCENARIO, observation } from '../support/evidence.ts'

const verdict = (id: PromiseResult['id'], change: Partial<Evidence> = {}) =>
  evaluatePromises(evidence(change)).find((each) => each.id === id)?.verdict

const span = (zone: string) => injected({ fault: 'kill-az', zone: zone as never }, [zone], 4000, 6000)

test('every checkable promise holds in a run that survives the loss of a zone', (t) => {
  const verdicts = evaluatePromises(evidence({ passwords: 1, spans: [span('us-east-1a')] })).map(
    ({ id, verdict: own }) => `${id} ${own}`,
  )
  t.deepEqual(verdicts, ['P1 held', 'P2 held', 'P3 held', 'P4 held', 'P5 held', 'P6 held', 'P7 held', 'P8 not checked'])
})

test('P1 is broken when no HSM has an acknowledged key or user', (t) => {
  t.is(verdict('P1', { contents: [content(0, []), content(1, [])] }), 'broken')
  const ledger = { keys: new Map(), users: new Map([['bob', 'made' as const]]) }
  t.is(verdict('P1', { ledger }), 'broken')
  t.is(verdict('P1', { ledger: { keys: new Map([['k1', 'unsure' as const]]), users: new Map() } }), 'not checked')
})

test('P1 does not cover a key that one HSM acknowledged before its storage was destroyed', (t) => {
  const lost = {
    contents: [content(0, [])],
    spans: [injected({ fault: 'tamper', hsm: 'hsm-aaaaaaaaaaa' as never }, ['us-east-1a'], 1)],
  }
  t.is(verdict('P1', lost), 'broken', 'with the check on it was on two')
  const scenario = { ...SCENARIO, setup: { availabilityCheck: 'off' as const } }
  t.is(verdict('P1', { ...lost, scenario }), 'not checked')
  t.is(verdict('P1', { ...lost, scenario, spans: [] }), 'broken', 'nothing was destroyed')
})

const failure = calls(10, (at) => (at === 5000 ? 'CKR_DEVICE_ERROR' : 'CKR_OK'))
const ZONE_LOST = { samples: failure, spans: [span('us-east-1a')] }

test('P2 is broken by a failure while one zone is down, and not checked while none or two are down', (t) => {
  t.is(verdict('P2', ZONE_LOST), 'broken')
  t.is(verdict('P2', { samples: failure }), 'not checked')
  t.is(verdict('P2', { samples: failure, spans: [span('us-east-1a'), span('us-east-1b')] }), 'not checked')
  const observations = [observation(0), observation(4500, [1]), observation(7000)]
  t.is(verdict('P2', { ...ZONE_LOST, observations }), 'not checked')
})

test('P2 holds for a zone that only the observations show as lost, if two of them in a row do', (t) => {
  const lostAt = (...times: number[]) => [observation(0), ...times.map((at) => observation(at, [1])), observation(7000)]
  t.is(verdict('P2', { observations: lostAt(4000, 5000) }), 'held')
  t.is(verdict('P2', { observations: lostAt(4000) }), 'not checked')
})

test("P2 excuses a failure for a second fault only if that fault is on the call's path", (t) => {
  const during = (fault: Fault) =>
    verdict('P2', { samples: failure, spans: [span('us-east-1a'), injected(fault, [], 4000, 6000)] })
  t.is(during({ fault: 'latency', places: ['proxy'], millis: 20 }), 'not checked')
  t.is(during({ fault: 'kill-service', service: 'nats' }), 'not checked')
  t.is(during({ fault: 'cut', places: ['proxy'], from: ['us-east-1a' as never] }), 'broken')
  t.is(during({ fault: 'kill-service', service: 'controller' }), 'broken')
  t.is(during({ fault: 'feed-down' }), 'broken')
})

test('P2 counts a zone as lost for three seconds after its heal', (t) => {
  const failingAt = (time: number) =>
    verdict('P2', { ...ZONE_LOST, samples: calls(10, (at) => (at === time ? 'CKR_DEVICE_ERROR' : 'CKR_OK')) })
  t.deepEqual([failingAt(3900), failingAt(8900), failingAt(9100)], ['held', 'broken', 'held'])
})

test("P2 connects a slow client's failure with every fault since its last success", (t) => {
  const samples = [0, 9900].map((at) => ({ client: 0, at, millis: 5, code: at === 0 ? 'CKR_OK' : 'CKR_DEVICE_ERROR' }))
  t.is(verdict('P2', { ...ZONE_LOST, samples }), 'broken')
})

test("P2 excuses the failures after a step has removed the client's own key or user", (t) => {
  const scenario = { ...SCENARIO, load: [{ name: 'signers', kind: 'sign-p256', key: 'k1' } as const] }
  const after = (action: string, subject: string, at = 4900) => {
    const events = [{ at, kind: 'action', text: '', step: { from: at, isCommand: false, action, subject } } as const]
    return verdict('P2', { ...ZONE_LOST, scenario, events })
  }
  t.deepEqual([after('delete-key', 'k1'), after('delete-key', 'k2')], ['held', 'broken'])
  t.deepEqual([after('lock-out', 'user1', 100), after('lock-out', 'bob', 100)], ['held', 'broken'])
})

test('P2 applies only to token keys on HSMs in three zones', (t) => {
  const sessionKeys = { ...SCENARIO, load: [{ name: 'volatile', kind: 'session-keys' as const }] }
  t.is(verdict('P2', { ...ZONE_LOST, scenario: sessionKeys }), 'not checked')
  const two = { ...observation(0), hsms: observation(0).hsms.slice(0, 2) }
  t.is(verdict('P2', { ...ZONE_LOST, observations: [two] }), 'not checked')
})

test("the scenario's convergence is the time limit of P3, and its default is a minute", (t) => {
  const within = (convergence: number, convergedMillis: number) =>
    verdict('P3', { convergedMillis, scenario: { ...SCENARIO, convergence } })
  t.deepEqual([within(120_000, 90_000), within(2000, 2000), within(2000, 2001)], ['held', 'held', 'broken'])
  t.is(verdict('P3', { convergedMillis: 60_000 }), 'held')
  t.is(verdict('P3', { convergedMillis: 60_001 }), 'broken')
})

test('P3 is broken when HSMs do not converge or a deleted key reappears', (t) => {
  t.is(verdict('P3', { convergedMillis: undefined }), 'broken')
  t.is(verdict('P3', { convergedMillis: undefined, scenario: { ...SCENARIO, convergence: 'none' } }), 'not checked')
  t.is(verdict('P3', { ledger: { keys: new Map([['k1', 'deleted' as const]]), users: new Map() } }), 'broken')
})

test('P4, P5 and P6 are broken when their verification fails', (t) => {
  const bad = { holds: false, found: 'something' }
  t.is(verdict('P4', { replay: bad }), 'broken')
  t.is(verdict('P5', { files: bad, passwords: 1 }), 'broken')
  t.is(verdict('P6', { audit: bad }), 'broken')
})

test('P3 is not checked when an interrupted run has not waited for the HSMs', (t) => {
  t.is(verdict('P3', { convergedMillis: undefined, isInterrupted: true }), 'not checked')
})

test('P7 is not checked after a restart of the operator', (t) => {
  t.is(verdict('P7', { pidAfter: 8 }), 'not checked')
})

test("P7 excuses an unanswered call only for an injected fault of the client's own API", (t) => {
  const samples = calls(10, (at) => (at === 5000 ? 'no answer' : 'CKR_OK'))
  const during = (kind: 'sign-p256' | 'encrypt-kms', fault: Fault) =>
    verdict('P7', {
      samples,
      scenario: { ...SCENARIO, load: [{ name: 'one', kind }] },
      spans: [injected(fault, [], 4000, 6000)],
    })
  const ofCall: Fault = { fault: 'call', function: 'C_Sign', hang: true }
  const ofAws: Fault = { fault: 'aws', action: 'kms:Encrypt', hang: true }
  t.deepEqual([during('sign-p256', ofCall), during('sign-p256', ofAws)], ['held', 'broken'])
  t.deepEqual([during('encrypt-kms', ofCall), during('encrypt-kms', ofAws)], ['broken', 'held'])
})

test('P7 excuses an unanswered call when the client proxy is lost in the middle of a series of failures', (t) => {
  const samples = calls(10, (at) => (at < 1000 ? 'CKR_OK' : at === 5000 ? 'no answer' : 'CKR_DEVICE_ERROR'))
  const proxyLost = (from: number) => [injected({ fault: 'kill-service', service: 'proxy' }, [], from, from + 1000)]
  t.is(verdict('P7', { samples, spans: proxyLost(4500) }), 'held')
  t.is(verdict('P7', { samples, spans: proxyLost(7000) }), 'broken')
})

test('P7 is broken by an unanswered call or CKR_GENERAL_ERROR', (t) => {
  t.is(verdict('P7', { samples: calls(1, () => 'no answer') }), 'broken')
  t.is(verdict('P7', { samples: calls(1, () => 'CKR_GENERAL_ERROR') }), 'broken')
  t.is(verdict('P7', { samples: calls(1, () => 'CKR_DEVICE_ERROR') }), 'held')
})

test('P7 accepts CKR_GENERAL_ERROR for a start that was refused with a reason', (t) => {
  const samples = [{ client: 0, at: 0, millis: 1, code: 'CKR_GENERAL_ERROR' }]
  const start = {
    api: 'pkcs11' as const,
    atMicros: 0,
    name: 'C_Initialize',
    nth: 1,
    at: 0,
    millis: 1,
    result: 'CKR_GENERAL_ERROR',
  }
  t.is(verdict('P7', { samples, calls: [start] }), 'broken')
  t.is(verdict('P7', { samples, calls: [{ ...start, reason: 'No HSM of the cluster can be reached.' }] }), 'held')
  t.is(verdict('P7', { samples, calls: [{ ...start, at: 5000, reason: 'It was another program.' }] }), 'broken')
})

test('P2 does not excuse a call for the faults of the time in which it waited to be sent', (t) => {
  const spans = [span('us-east-1a'), injected({ fault: 'kill-service', service: 'nats' }, [], 100, 200)]
  const samples = [
    { client: 0, at: 0, millis: 4500, late: 4400, code: 'CKR_OK' },
    { client: 0, at: 100, millis: 4500, late: 4400, code: 'CKR_DEVICE_ERROR' },
  ]
  t.is(verdict('P2', { samples, spans }), 'broken')
})

test('P1 needs both halves of a pair, and leaves out a key that a command has deleted', (t) => {
  const ledger = { keys: new Map([['k1', 'made' as const]]), users: new Map(), pairs: new Set(['k1']) }
  t.is(verdict('P1', { ledger }), 'broken')
  t.is(verdict('P1', { ledger, contents: [content(0, ['k1', 'k1'])] }), 'held')
  t.is(verdict('P1', { ledger, deletedByCommands: new Set(['k1']) }), 'not checked')
})
