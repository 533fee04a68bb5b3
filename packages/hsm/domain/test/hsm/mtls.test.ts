import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import {
  decideDeregisterTrustAnchor,
  decideRegisterTrustAnchor,
  decideSetMtlsLevel,
  type HsmDecision,
  type HsmEvent,
  mtlsPolicyOf,
} from '../../src/hsm/index.ts'
import type { Username } from '../../src/index.ts'
import { active, alice, as, asAdmin, command, SESSION } from './samples.ts'

const messageOf = ({ reply }: HsmDecision<unknown>): string => (E.isLeft(reply) ? reply.left.message : 'done')
const register = (certificate: string, ...before: ReadonlyArray<HsmEvent>) =>
  decideRegisterTrustAnchor(active(...before), asAdmin, { commandId: command(certificate), certificate })

const first = register('one').events
const both = [...first, ...register('two', ...first).events]
const level = (wanted: 'none' | 'cluster') => ({ commandId: command(wanted), level: wanted })

test('an HSM stores up to two trust anchors, each under the lowest free reference', (t) => {
  t.deepEqual(mtlsPolicyOf(active(...both)).anchors, [
    { reference: 1, certificate: 'one' },
    { reference: 2, certificate: 'two' },
  ])
  t.regex(messageOf(register('three', ...both)), /at most 2/)
  const gone = decideDeregisterTrustAnchor(active(...both), asAdmin, { commandId: command('x'), reference: 1 })
  t.deepEqual(register('three', ...both, ...gone.events).reply, E.right(1))
})

test('repeating a registration or deregistration adds no event', (t) => {
  t.deepEqual(register('two', ...both), { events: [], reply: E.right(2) })
  const absent = decideDeregisterTrustAnchor(active(), asAdmin, { commandId: command('x'), reference: 1 })
  t.deepEqual(absent, { events: [], reply: E.right(undefined) })
})

test('only the user admin on an mTLS connection can enforce mTLS, which then protects the last anchor', (t) => {
  const state = active(...first)
  const eve = { session: SESSION, user: { username: 'eve' as Username, role: 'admin' as const } }
  t.regex(messageOf(decideSetMtlsLevel(state, eve, level('cluster'), true)), /Only the user admin/)
  t.regex(messageOf(decideSetMtlsLevel(state, as(alice), level('cluster'), true)), /Only the user admin/)
  t.regex(messageOf(decideSetMtlsLevel(state, asAdmin, level('cluster'), false)), /uses mTLS itself/)
  const enforced = active(...first, ...decideSetMtlsLevel(state, asAdmin, level('cluster'), true).events)
  t.is(mtlsPolicyOf(enforced).level, 'cluster')
  const last = decideDeregisterTrustAnchor(enforced, asAdmin, { commandId: command('x'), reference: 1 })
  t.regex(messageOf(last), /the last trust anchor stays/)
})
