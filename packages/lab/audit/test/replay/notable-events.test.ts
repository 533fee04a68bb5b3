import test from 'ava'
import { HSM_RETURN, type HsmFact } from '@hsmlab/domain/hsm'
import { hsmNotableEvent } from '../../src/replay/notable-events.ts'
import { FIRST } from '../support/memory-logs.ts'

const changeOf = (type: string, data: object) =>
  hsmNotableEvent(FIRST, { at: 1, event: { type, username: 'bob', ...data } } as HsmFact)?.what

test('a password change that turns MFA on is named after MFA', (t) => {
  const signers = [{ mfa: true }, { mfa: false }, undefined]
  const tags = signers.map((signer) => changeOf('PasswordChanged', { signer })?._tag)
  t.deepEqual(tags, ['MfaTurnedOn', 'PasswordChanged', 'PasswordChanged'])
})

test('a refused login names only a user that exists', (t) => {
  t.like(changeOf('LoginRefused', { hsmReturn: HSM_RETURN.loginFailure }), { username: 'bob' })
  t.like(changeOf('LoginRefused', { hsmReturn: HSM_RETURN.userUnknown }), { username: '' })
})
