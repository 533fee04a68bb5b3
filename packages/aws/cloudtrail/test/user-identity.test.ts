import test from 'ava'
import type { Caller } from '@hsmlab/aws-front'
import { userIdentities } from '../src/record/user-identity.ts'

const account = '111122223333'

const identityOf = (kind: Caller['identity']['kind'], session?: Caller['session']) => {
  const caller: Caller = {
    accountRegion: { account, region: 'us-east-1' },
    identity: { account, kind, name: 'a' },
    isTemporary: session !== undefined,
    session,
    refusalOf: () => undefined,
  }
  return userIdentities((prefix) => prefix)(caller, undefined)
}

for (const kind of ['role', 'user', 'root'] as const) {
  test(`the record of a ${kind} session shows whether it has MFA`, (t) => {
    t.like(identityOf(kind, { hasMfa: true }), { sessionContext: { attributes: { mfaAuthenticated: 'true' } } })
    t.like(identityOf(kind, {}), { sessionContext: { attributes: { mfaAuthenticated: 'false' } } })
  })
}

test("the record of a user's long-term key has no session context", (t) => {
  t.false('sessionContext' in identityOf('user'))
})
