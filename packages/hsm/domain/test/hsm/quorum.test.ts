import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import {
  type AdminService,
  type Approval,
  type Caller,
  decideChangeKey,
  decideChangePassword,
  decideCreateUser,
  decideDeleteUser,
  decideIssueToken,
  decideRegisterQuorumKey,
  decideSetQuorumValue,
  decideSetTokenTimeouts,
  type HsmDecision,
  type HsmEvent,
  type HsmState,
  keyQuorumRefusal,
  quorumPolicyOf,
  readHsmSnapshot,
  canonicalHsmState,
} from '../../src/hsm/index.ts'
import type { SignerChange } from '../../src/hsm/signer-change.ts'
import type { Username } from '../../src/index.ts'
import {
  active,
  admin,
  alice,
  as,
  asAdmin,
  bob,
  command,
  created,
  generated,
  record,
  SESSION,
  stampAt,
  text,
} from './samples.ts'

const REQUIRED = 'Quorum approval is required for this operation'
const messageOf = ({ reply }: HsmDecision<unknown>): string => (E.isLeft(reply) ? reply.left.message : 'done')

const eve = 'eve' as Username
const adam = 'adam' as Username
const admins = [created(eve, 'admin'), created(adam, 'admin')]
const approved = (caller: Caller, ...approvals: ReadonlyArray<Approval>): Caller => ({ ...caller, approvals })
const USER: Approval = { service: 'user', key: 0 }
const QUORUM: Approval = { service: 'quorum', key: 0 }

const valueSet = (service: AdminService, value: number): HsmEvent => ({
  type: 'QuorumValueSet',
  session: SESSION,
  commandId: command(`set-${service}-${value}`),
  username: admin,
  role: 'admin',
  service,
  value,
})
const set = (state: HsmState, service: AdminService, value: number, caller = asAdmin) =>
  decideSetQuorumValue(state, caller, { commandId: command('set'), service, value })

const carol = { commandId: command('carol'), username: 'carol' as Username, role: 'crypto-user' } as const

test('with a quorum of two, one admin cannot create or delete users or change their passwords', (t) => {
  const state = active(...admins, valueSet('user', 2))
  const deletion = { commandId: command('x'), username: bob, role: 'crypto-user' } as const
  const decisions = (caller: Caller) => [
    decideCreateUser(state, caller, carol, text('v')),
    decideDeleteUser(state, caller, deletion, false),
    decideChangePassword(state, caller, deletion, text('v')),
  ]
  t.deepEqual(decisions(asAdmin).map(messageOf), [REQUIRED, REQUIRED, REQUIRED])
  t.deepEqual(decisions(approved(asAdmin, QUORUM)).map(messageOf), [REQUIRED, REQUIRED, REQUIRED])
  for (const decision of decisions(approved(asAdmin, USER))) {
    t.is(messageOf(decision), 'done')
    t.deepEqual(decision.uses, USER)
  }
})

test('users change their own password without quorum approval', (t) => {
  const state = active(...admins, valueSet('user', 2))
  const own = { commandId: command('x'), username: alice, role: 'crypto-user' } as const
  const decision = decideChangePassword(state, as(alice), own, text('v'))
  t.is(messageOf(decision), 'done')
  t.is(decision.uses, undefined)
})

test('retrying an approved command needs no second approval', (t) => {
  const state = active(...admins, valueSet('user', 2))
  const first = decideCreateUser(state, approved(asAdmin, USER), carol, text('v'))
  const after = active(...admins, valueSet('user', 2), ...first.events)
  t.deepEqual(decideCreateUser(after, asAdmin, carol, text('v')), { events: [], reply: E.right(undefined) })
})

test("any admin can set the first quorum value of a service, as in AWS's example", (t) => {
  t.is(messageOf(set(active(...admins), 'user', 2)), 'done')
  t.is(messageOf(set(active(...admins, valueSet('user', 2)), 'quorum', 2)), 'done')
  t.is(messageOf(set(active(...admins), 'user', 2, as(alice))), 'Only an admin may do this.')
})

test('a quorum value cannot exceed eight or the number of admins', (t) => {
  const invalid = 'Invalid quorum value provided.'
  for (const value of [0, 4, 1.5]) t.is(messageOf(set(active(...admins), 'user', value)), invalid)
  const crowd = Array.from({ length: 10 }, (_, i) => created(`admin${i}` as Username, 'admin'))
  t.is(messageOf(set(active(...crowd), 'user', 8)), 'done')
  t.is(messageOf(set(active(...crowd), 'user', 9)), invalid)
})

test('changing a quorum value needs a token of the quorum service, which must have a value first', (t) => {
  const userOnly = active(...admins, valueSet('user', 2))
  t.is(messageOf(set(userOnly, 'user', 1)), REQUIRED)
  const both = active(...admins, valueSet('user', 2), valueSet('quorum', 2))
  t.is(messageOf(set(both, 'user', 1)), REQUIRED)
  t.is(messageOf(set(both, 'user', 1, approved(asAdmin, USER))), REQUIRED)
  const decision = set(both, 'user', 1, approved(asAdmin, QUORUM))
  t.is(messageOf(decision), 'done')
  t.deepEqual(decision.uses, QUORUM)
})

test('once the quorum service has a value, no other service may exceed it', (t) => {
  const invalid = 'Invalid quorum value provided.'
  const both = active(...admins, valueSet('user', 2), valueSet('quorum', 2))
  const caller = approved(asAdmin, QUORUM)
  t.is(messageOf(set(both, 'user', 3, caller)), invalid)
  t.is(messageOf(set(both, 'quorum', 1, caller)), invalid)
  t.is(messageOf(set(both, 'quorum', 3, caller)), 'done')
  t.is(messageOf(set(active(...admins, valueSet('user', 3)), 'quorum', 2)), invalid)
})

test('an admin gets one token for each service, and none for a service without quorum', (t) => {
  const wish = { service: 'user', held: { count: 0, services: [] } } as const
  const state = active(...admins, valueSet('user', 2))
  t.regex(messageOf(decideIssueToken(active(), asAdmin, wish)), /nobody needs to approve/)
  t.regex(messageOf(decideIssueToken(state, as(alice), wish)), /Only an admin/)
  t.is(messageOf(decideIssueToken(state, asAdmin, wish)), 'done')
  const second = { ...wish, held: { count: 1, services: ['user'] } } as const
  t.regex(messageOf(decideIssueToken(state, asAdmin, second)), /has an active token/)
  const full = { ...wish, held: { count: 1024, services: [] } } as const
  t.regex(messageOf(decideIssueToken(state, asAdmin, full)), /at most 1024/)
})

test('the service cluster may need more approvals than the service quorum', (t) => {
  const state = active(...admins, valueSet('quorum', 2))
  t.is(messageOf(set(state, 'cluster', 3, approved(asAdmin, QUORUM))), 'done')
})

test('token timeouts are whole seconds, and omitted timeouts stay unchanged', (t) => {
  const decision = decideSetTokenTimeouts(active(), asAdmin, { commandId: command('x'), generated: 900 })
  t.deepEqual(quorumPolicyOf(active(...decision.events)).timeouts, { generated: 900, approved: 600 })
  t.regex(
    messageOf(decideSetTokenTimeouts(active(), asAdmin, { commandId: command('x'), approved: 0 })),
    /A timeout is/,
  )
})

const KEY = text('a public key')
const OTHER_KEY = text('another public key')

const registered = (publicKey = KEY): ReadonlyArray<HsmEvent> =>
  decideRegisterQuorumKey(active(), as(alice), { commandId: command('register'), publicKey }).events

const withPassword = (state: HsmState, change?: SignerChange) =>
  decideChangePassword(
    state,
    as(alice),
    { commandId: command('change'), username: alice, role: 'crypto-user' },
    text('v2'),
    change,
  )
const signerAfter = (before: ReadonlyArray<HsmEvent>, change?: SignerChange) =>
  active(...before, ...withPassword(active(...before), change).events).users.get(alice)?.signer

test('one key serves quorum and MFA, and a new password removes both', (t) => {
  t.deepEqual(active(...registered()).users.get(alice)?.signer, { publicKey: KEY, mfa: false })
  const enrolled = withPassword(active(), { publicKey: KEY }).events
  t.deepEqual(active(...enrolled).users.get(alice)?.signer, { publicKey: KEY, mfa: true })
  const again = { commandId: command('again'), username: alice, role: 'crypto-user' } as const
  const plain = decideChangePassword(active(...enrolled), as(alice), again, text('v3'))
  t.is(active(...enrolled, ...plain.events).users.get(alice)?.signer, undefined)
})

test('a quorum-only key survives a password change unless the user opts out', (t) => {
  t.deepEqual(signerAfter(registered()), { publicKey: KEY, mfa: false })
  t.is(signerAfter(registered(), { leavesQuorum: true }), undefined)
})

test('an MFA key that differs from the quorum key is accepted only if it replaces both', (t) => {
  t.regex(messageOf(withPassword(active(...registered()), { publicKey: OTHER_KEY })), /approves with another key/)
  const both = { publicKey: OTHER_KEY, changesQuorum: true }
  t.deepEqual(signerAfter(registered(), both), { publicKey: OTHER_KEY, mfa: true })
  const enrolled = active(...withPassword(active(), { publicKey: KEY }).events)
  const wish = { commandId: command('register'), publicKey: OTHER_KEY }
  t.regex(messageOf(decideRegisterQuorumKey(enrolled, as(alice), wish)), /one key serves both/)
})

const { fixed } = record(9, alice)
const guarded = generated(record(9, alice, { fixed: { ...fixed, quorum: { manage: 2, use: 2 } } }))

test('a key with quorum values is changed and shared when its users have approved', (t) => {
  const state = active(guarded)
  const share = { username: bob, shared: true }
  const change = (caller: Caller) =>
    decideChangeKey(
      state,
      { caller, commandId: command('share'), handle: 9 as never, change: { share } },
      stampAt(9),
      () => new Uint8Array(32),
    )
  const approval: Approval = { service: 'key-management', key: 9 }
  t.is(messageOf(change(as(alice))), 'Quorum Failed')
  t.is(messageOf(change(approved(as(alice), { ...approval, key: 10 }))), 'Quorum Failed')
  t.is(messageOf(change(approved(as(alice), { ...approval, service: 'key-usage' }))), 'Quorum Failed')
  const decision = change(approved(as(alice), approval))
  t.is(messageOf(decision), 'done')
  t.deepEqual(decision.uses, approval)
})

test("a key's quorum values are between two and eight, and at most its number of users", (t) => {
  t.is(keyQuorumRefusal({ manage: 2, use: 2 }, 2), undefined)
  t.is(keyQuorumRefusal({ manage: 3, use: 4 }, 3)?.message, 'Invalid quorum value provided.')
  t.is(keyQuorumRefusal({ manage: 9, use: 2 }, 20)?.message, 'Invalid quorum value provided.')
  t.regex(keyQuorumRefusal({ manage: 2, use: 0 }, 2)?.message ?? '', /must be set to a value greater than 1$/)
})

test('snapshots include quorum values and signing keys', (t) => {
  const state = active(...admins, valueSet('user', 2), ...registered(), guarded)
  const written = canonicalHsmState(state)
  const restored = readHsmSnapshot(written)
  t.is(restored && canonicalHsmState(restored), written)
  t.deepEqual(restored && quorumPolicyOf(restored).values, { user: 2, quorum: 1, cluster: 1 })
})
