import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { type HsmEvent, inLimitedWrite } from '../../src/hsm/index.ts'
import type { KeyHandle } from '../../src/index.ts'
import { admin, alice, command, created, generated, record, SESSION, text, tombstone } from './samples.ts'

const bySession = { session: SESSION, commandId: command('c') }
const copied = { type: 'KeyInserted', ...bySession, record: record(9, alice), superseded: [] } as const
const deleted = { type: 'KeyDeleted', ...bySession, tombstone: tombstone(9) } as const

const heldBack: Readonly<Record<string, HsmEvent>> = {
  'a new token key': generated(record(9, alice)),
  'an unwrapped token key': {
    type: 'KeyCreated',
    ...bySession,
    origin: { by: 'unwrap', through: 1, aesWrap: true },
    record: record(9, alice),
  },
  'a key from a clone': { ...copied, source: 'client' },
  'a deletion': { ...deleted, source: 'client' },
  'other attributes': {
    type: 'KeyChanged',
    ...bySession,
    what: 'attributes',
    record: record(9, alice),
    superseded: [],
  },
  'a new user': created(alice),
  'a user less': { type: 'UserDeleted', ...bySession, username: alice, role: 'crypto-user' },
  'a new password': { type: 'PasswordChanged', ...bySession, username: admin, role: 'admin', verifier: text('v') },
}
for (const [what, event] of Object.entries(heldBack)) {
  test(`limited-write mode refuses ${what}`, (t) => {
    const { events, reply } = inLimitedWrite({ events: [event], reply: E.right('done') })
    t.deepEqual(events, [])
    t.regex(E.isLeft(reply) ? reply.left.message : 'accepted', /limited-write mode/)
  })
}

const handle = 9 as KeyHandle
const taken: Readonly<Record<string, ReadonlyArray<HsmEvent>>> = {
  'a session key': [{ type: 'SessionKeyGenerated', session: SESSION, handle }],
  'what changes nothing': [],
  'a login': [{ type: 'LoginSucceeded', session: SESSION, username: alice, role: 'crypto-user' }],
  'a wrapped key that leaves': [{ type: 'KeyWrapped', session: SESSION, handle, through: handle, aesWrap: true }],
  'what a peer knows': [
    { ...copied, source: 'peer' },
    { ...deleted, source: 'peer' },
  ],
  'a backup': [{ ...copied, source: 'backup' }],
}
for (const [what, events] of Object.entries(taken)) {
  test(`limited-write mode allows ${what}`, (t) => {
    const decision = { events, reply: E.right('done') }
    t.is(inLimitedWrite(decision), decision)
  })
}
