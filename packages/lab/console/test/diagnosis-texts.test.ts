import test from 'ava'
import type { HsmId } from '@hsmlab/domain'
import type { Capability, ComponentState, Diagnosis } from '@hsmlab/operator-api'
import {
  auditLagText,
  clusterCondition,
  healthOf,
  hsmCondition,
  mayHoldUpCalls,
  natsText,
} from '../src/diagnosis-texts.ts'

const hsmId = 'hsm-aaaaaaaaaaa' as HsmId
const UNSEEN = { hsmId, state: 'ACTIVE', chaos: 'none' } as const
const ACTIVE = { ...UNSEEN, digest: 'ab' }
const UNREACHED = { ...ACTIVE, state: 'DEGRADED', isOutOfReach: true as const }
const HEALTHY: Diagnosis = { causes: [], capabilities: [], services: [], natsServers: [], hsms: [] }
const CAUSE = { components: ['nats'], summary: 'NATS does not answer', text: 'NATS does not answer any service.' }

const observed = (state: ComponentState): Diagnosis => ({ ...HEALTHY, hsms: [{ hsmId, state }] })
const outage = (...capabilities: ReadonlyArray<Capability>): Diagnosis => ({
  ...HEALTHY,
  causes: [CAUSE],
  capabilities,
})

test('an HSM is down only if it was observed as down, or was switched off', (t) => {
  for (const diagnosis of [observed('unknown'), observed('ok'), undefined])
    t.is(hsmCondition(UNSEEN, diagnosis).condition, 'unknown')
  t.is(hsmCondition(UNSEEN, observed('down')).condition, 'down')
  t.is(hsmCondition({ ...UNSEEN, chaos: 'killed' }, undefined).condition, 'down')
})

test('an HSM that answers only the operator does not count as answering', (t) => {
  t.deepEqual(hsmCondition(ACTIVE, observed('cut-off')), { condition: 'cut off', tone: 'bad', isAnswering: false })
})

test('HSMs and clusters are DEGRADED only through a fault of their own', (t) => {
  t.like(hsmCondition(UNREACHED, observed('waiting')), { condition: 'waiting', tone: 'low' })
  t.like(hsmCondition(UNREACHED, observed('ok')), { condition: 'running', tone: '' })
  t.is(clusterCondition('DEGRADED', [UNREACHED]), "out of the controller's reach")
  const full = { ...ACTIVE, state: 'DEGRADED', stateMessage: 'The disk is full.' }
  t.is(hsmCondition(full, observed('ok')).condition, 'DEGRADED')
  t.is(clusterCondition('DEGRADED', [UNREACHED, full]), 'DEGRADED')
})

test('the health is good only without a cause, and with every component observed', (t) => {
  const hsms = [hsmCondition(ACTIVE, HEALTHY)]
  const waiting: Diagnosis = { ...HEALTHY, services: [{ name: 'region', state: 'waiting', sinceMicros: 0 }] }
  t.is(healthOf(HEALTHY, hsms)?.text, 'all HSMs answer')
  t.is(healthOf({ ...HEALTHY, causes: [CAUSE, CAUSE] }, hsms)?.text, '2 outages')
  t.is(healthOf(waiting, hsms)?.text, 'region: waiting')
  t.is(healthOf(HEALTHY, undefined)?.text, 'clusters unknown')
  t.is(healthOf(undefined, [...hsms, hsmCondition(UNSEEN, undefined)])?.text, '1 of 2 HSMs ready')
})

test('an outage that may affect the use of keys may hold up calls', (t) => {
  for (const verdict of ['no', 'partly', 'unknown'] as const)
    t.true(mayHoldUpCalls(outage({ name: 'useHsmKeys', verdict })))
  t.false(mayHoldUpCalls(outage({ name: 'useHsmKeys', verdict: 'yes' }, { name: 'manageClusters', verdict: 'partly' })))
})

test('a missing observation is shown as unknown, and an estimate is marked', (t) => {
  t.is(natsText(undefined), 'NATS unknown')
  t.is(auditLagText(HEALTHY), 'unknown')
  t.is(auditLagText({ ...HEALTHY, auditLag: { records: 0, isEstimate: true } }), '0 records (estimate)')
})
