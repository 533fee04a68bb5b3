import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes } from '@hsmlab/base'
import { refuse } from './scripted/scripted-api.ts'
import { scriptedCluster } from './scripted/scripted-cluster.ts'
import { countsOf, outcome, placeKey, right, script } from './scripted/scripts.ts'
import { signWith } from './scripted/with-key.ts'

const password = () => utf8Bytes('password1')

const beforeLogin = (hsms: number) => {
  const cluster = scriptedCluster({ hsms })
  const application = cluster.client.openApplication('test', { keyAvailabilityCheck: false })
  return {
    ...cluster,
    application,
    login: () => cluster.settled(application.login('crypto-user', 'user1', password())),
  }
}

test('a failed login reports a lock before a wrong password, and that before any other refusal', async (t) => {
  const { hsms, login } = beforeLogin(3)
  script(hsms, 'login', () => refuse('CKR_DEVICE_MEMORY'))
  t.regex(outcome(await login()), /^CKR_DEVICE_MEMORY/)
  script(hsms.slice(1), 'login', () => refuse('CKR_FUNCTION_FAILED', 163))
  t.regex(outcome(await login()), /^CKR_PIN_INCORRECT/)
  script(hsms.slice(2), 'login', () => refuse('CKR_PIN_LOCKED', 163))
  t.regex(outcome(await login()), /^CKR_PIN_LOCKED/)
})

test('an HSM gets the password again after a failure of its own, but not after it refused the account', async (t) => {
  const { hsms, login, clock } = beforeLogin(4)
  script(
    hsms.slice(1),
    'login',
    (_, index) => [refuse('CKR_DEVICE_ERROR'), refuse('CKR_PIN_LOCKED'), refuse('CKR_FUNCTION_FAILED', 157)][index],
  )
  right(await login())
  await clock.advance(500)
  t.deepEqual(
    countsOf(hsms, 'login').map((count) => count > 1),
    [false, true, false, false],
  )
})

test('a refusal overrules the other HSMs only if it has the latest change and is no lock', async (t) => {
  const { hsms, login, application, settled } = beforeLogin(3)
  hsms[0]!.users.get('user1')!.changedAt = 5
  for (const [changedAt, failures, isAccepted] of [
    [5, 0, true],
    [6, 6, true],
    [6, 0, false],
  ] as const) {
    hsms[2]!.users.set('user1', { role: 'crypto-user', password: 'other', changedAt, failures })
    t.is(E.isRight(await login()), isAccepted)
    t.is(
      [...hsms[0]!.sessions.values()].some(({ user }) => user !== undefined),
      isAccepted,
    )
    t.is(E.isRight(await settled(application.logout())), isAccepted)
  }
})

test('a login is refused while another one runs, and its password is wiped', async (t) => {
  const { application, login } = beforeLogin(1)
  const [first, second] = [login(), password()]
  t.regex(outcome(await application.login('admin', 'admin', second)), /^CKR_OPERATION_ACTIVE/)
  t.deepEqual([outcome(await first), second.some(Boolean)], ['OK', false])
})

test('a session is closed if its logout fails', async (t) => {
  const { hsms, application, login, settled } = beforeLogin(1)
  right(await login())
  script(hsms, 'logout', () => refuse('CKR_DEVICE_ERROR'))
  right(await settled(application.logout()))
  t.false([...hsms[0]!.sessions.values()].some(({ user }) => user !== undefined))
})

test('a new login looks its keys up again', async (t) => {
  const { hsms, application, login, settled } = beforeLogin(1)
  const handle = placeKey(hsms, 1)
  for (const lookUps of [1, 2]) {
    right(await login())
    right(await settled(signWith(application, handle)))
    right(await settled(application.logout()))
    t.deepEqual(countsOf(hsms, 'findKeys'), [lookUps])
  }
})
