import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes } from '@hsmlab/base'
import {
  adoptionRefusal,
  auditOf,
  canonicalHsmState,
  decideReplicateUser,
  decodeHsmFact,
  evolveHsm,
  firstAuditCursor,
  replicableUser,
  type UserRecord,
} from '../../src/hsm/index.ts'
import type { Username } from '../../src/index.ts'
import { active, admin, alice, as, asAdmin, bob, command, provisioned, record, stampAt, text } from './samples.ts'

const replica: UserRecord = { username: alice, role: 'crypto-user', verifier: text('verifier from afar'), failures: 2 }

test("a replicated user equals the other cluster's account, and a retry adds no event", (t) => {
  const state = active()
  const decision = decideReplicateUser(state, asAdmin, command('replicate'), replica)
  t.deepEqual(decision.reply, E.right(undefined))
  const after = decision.events.reduce((so, event) => evolveHsm(so, { at: 0, event }), state)
  t.deepEqual(after.users.get(alice), replica)
  t.deepEqual(decideReplicateUser(after, asAdmin, command('replicate'), replica).events, [])
  t.true(E.isLeft(decideReplicateUser(after, as(bob), command('other'), replica).reply))
  t.like(decideReplicateUser(after, asAdmin, command('role'), { ...replica, role: 'admin' }).reply, {
    left: { message: 'User already exists.' },
  })
})

test('only admins replicate users, and the role must match', (t) => {
  const state = active()
  t.true(E.isRight(replicableUser(state, asAdmin, alice, 'crypto-user')))
  t.true(E.isLeft(replicableUser(state, asAdmin, alice, 'admin')))
  t.true(E.isLeft(replicableUser(state, as(alice), alice, 'crypto-user')))
})

test('the owner or an admin can replicate a key, provided that all of its users exist', (t) => {
  const state = active()
  t.is(adoptionRefusal(state, as(alice), record(1, alice)), undefined)
  t.is(adoptionRefusal(state, asAdmin, record(1, alice)), undefined)
  t.is(adoptionRefusal(state, as(bob), record(1, alice))?._tag, 'CKR_ACTION_PROHIBITED')
  const shared = record(1, alice, { shares: { ['carl' as Username]: { shared: true, stamp: stampAt(1) } } })
  t.regex(adoptionRefusal(state, as(alice), shared)?.message ?? '', /crypto user carl does not exist/)
  t.regex(adoptionRefusal(state, asAdmin, record(1, admin))?.message ?? '', /crypto user admin does not exist/)
})

test('version 1 of UserReplicated is decoded, and audited as the creation of a user', (t) => {
  const stored = {
    at: 1779008401295000,
    type: 'UserReplicated',
    version: 1,
    data: {
      session: 16793601,
      commandId: 'replicate-1',
      user: { username: 'alice', role: 'crypto-user', verifier: 'dmVyaWZpZXI=', failures: 0 },
    },
  }
  const fact = decodeHsmFact(utf8Bytes(JSON.stringify(stored)))
  if (E.isLeft(fact)) return t.fail()
  const state = evolveHsm(active(), fact.right)
  t.regex(canonicalHsmState(state), /"username":"alice","verifier":"dmVyaWZpZXI="/)
  t.like(auditOf(auditOf(firstAuditCursor, { at: 0, event: provisioned }).cursor, fact.right).records[0], {
    opcode: 'CN_CREATE_USER',
    userName: 'alice',
  })
})
