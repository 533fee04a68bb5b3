import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes } from '@hsmlab/base'
import type { Username } from '@hsmlab/domain'
import { refuse } from './scripted/scripted-api.ts'
import { scriptedCluster } from './scripted/scripted-cluster.ts'

const name = 'user2' as Username

const keyless = { mfa: false, quorum: false } as const

const messageOf = (result: E.Either<Readonly<{ message: string }>, unknown>): string =>
  E.isLeft(result) ? result.left.message : 'done'

const messageFor = (what: string): string =>
  `${what} on 2 of 3 HSMs only; the user is inconsistent until this is repeated. ` +
  '1 of 3 HSMs cannot be reached or refused the login.'

const withAdmin = async (hsms = 3) => {
  const cluster = scriptedCluster({ hsms })
  const warnings: string[] = []
  const application = cluster.client.openApplication('test', {
    keyAvailabilityCheck: true,
    warn: (text) => warnings.push(text),
  })
  await cluster.settled(application.login('admin', 'admin', utf8Bytes('password1')))
  return { ...cluster, application, warnings }
}

test('users are listed without a login, and differences between HSMs show as inconsistent', async (t) => {
  const { client, hsms, settled } = scriptedCluster()
  hsms[1]!.users.get('user1')!.failures = 6
  hsms[2]!.users.get('admin')!.role = 'crypto-user'
  hsms[0]!.users.set('user2', { role: 'crypto-user', password: '', failures: 0 })
  const application = client.openApplication('test', { keyAvailabilityCheck: true })
  t.deepEqual(
    await settled(application.listUsers()),
    E.right([
      { username: 'admin', role: 'inconsistent', locked: 'false', ...keyless, coverage: 'full' },
      { username: 'user1', role: 'crypto-user', locked: 'inconsistent', ...keyless, coverage: 'full' },
      { username: 'user2', role: 'crypto-user', locked: 'false', ...keyless, coverage: 'inconsistent' },
    ]),
  )
  await settled(client.close())
})

test('HSM info is listed in membership order', async (t) => {
  const { client, hsms, settled } = scriptedCluster()
  const application = client.openApplication('test', { keyAvailabilityCheck: true })
  const info = await settled(application.hsmInfo())
  t.deepEqual(
    E.isRight(info) && info.right.map(({ hsmId }) => hsmId),
    hsms.map(({ member }) => member.hsmId),
  )
  await settled(client.close())
})

test('a user is created on all HSMs, and deleted on all', async (t) => {
  const { client, application, hsms, settled } = await withAdmin()
  t.deepEqual(await settled(application.createUser(name, 'crypto-user', utf8Bytes('password2'))), E.right(undefined))
  t.true(hsms.every((hsm) => hsm.users.get('user2')?.password === 'password2'))
  t.deepEqual(await settled(application.deleteUser(name, 'crypto-user')), E.right(undefined))
  t.true(hsms.every((hsm) => !hsm.users.has('user2')))
  await settled(client.close())
})

test('a user that only some HSMs created stays inconsistent, and the failure says so', async (t) => {
  const { client, application, hsms, settled } = await withAdmin()
  hsms[2]!.script = (each) => (each === 'createUser' ? refuse('CKR_FUNCTION_FAILED', 0, 'no') : 'usual')
  const result = await settled(application.createUser(name, 'crypto-user', utf8Bytes('password2')))
  t.true(E.isLeft(result) && result.left.message.includes('2 of 3 HSMs'))
  const users = await settled(application.listUsers())
  t.true(E.isRight(users) && users.right.some((user) => user.username === 'user2' && user.coverage === 'inconsistent'))
  await settled(client.close())
})

test('a change that all HSMs refuse returns their error code', async (t) => {
  const { client, application, settled } = await withAdmin()
  t.like(await settled(application.deleteUser(name, 'crypto-user')), {
    left: { _tag: 'CKR_FUNCTION_FAILED', message: 'User does not exist.' },
  })
  await settled(client.close())
})

test('the caller keeps the password of a new user', async (t) => {
  const { client, application, settled } = await withAdmin()
  const password = utf8Bytes('password2')
  await settled(application.createUser(name, 'crypto-user', password))
  t.deepEqual(password, utf8Bytes('password2'))
  await settled(client.close())
})

test('after a user changes their own password, a reconnecting HSM gets the new password', async (t) => {
  const { client, application, clock, hsms, settled } = await withAdmin()
  const changed = await settled(application.changePassword('admin' as Username, 'admin', utf8Bytes('password3')))
  t.true(E.isRight(changed))
  hsms[0]!.restart()
  await clock.advance(3000)
  t.true([...hsms[0]!.sessions.values()].some(({ user }) => user === 'admin'))
  t.is(hsms[0]!.users.get('admin')!.failures, 0)
  await settled(client.close())
})

test('activation needs no login, and works once', async (t) => {
  const { client, hsms, settled } = scriptedCluster({ hsms: 1 })
  hsms[0]!.users.get('admin')!.role = 'unactivated-admin'
  const application = client.openApplication('test', { keyAvailabilityCheck: true })
  t.deepEqual(await settled(application.activate(utf8Bytes('password9'))), E.right(undefined))
  t.is(hsms[0]!.users.get('admin')!.role, 'admin')
  t.is(hsms[0]!.users.get('admin')!.password, 'password9')
  t.like(await settled(application.activate(utf8Bytes('password9'))), { left: { _tag: 'CKR_FUNCTION_FAILED' } })
  await settled(client.close())
})

test('a user created while an HSM is down is inconsistent until the creation is repeated', async (t) => {
  const { client, application, clock, hsms, settled, warnings } = await withAdmin()
  hsms[0]!.cut = true
  await clock.advance(1500)
  const create = () => settled(application.createUser(name, 'crypto-user', utf8Bytes('password2')))
  const coverage = async () => {
    const users = await settled(application.listUsers())
    return E.isRight(users) && users.right.find(({ username }) => username === 'user2')?.coverage
  }
  t.deepEqual(await create(), E.right(undefined))
  t.deepEqual(warnings, [messageFor('The user was created')])
  t.is(await coverage(), 'inconsistent', 'while the HSM is away')
  t.regex(messageOf(await create()), /already exists.*1 of 3 HSMs/, 'the HSM is still away')
  hsms[0]!.cut = false
  await clock.advance(1500)
  t.is(await coverage(), 'inconsistent')
  t.deepEqual(await create(), E.right(undefined))
  t.is(await coverage(), 'full')
  t.like(await create(), { left: { message: 'User already exists.' } })
  await settled(client.close())
})

test('a user deleted while an HSM is down cannot log in there, and repeating the deletion removes the user', async (t) => {
  const { client, application, clock, hsms, settled, warnings } = await withAdmin()
  await settled(application.createUser(name, 'crypto-user', utf8Bytes('password2')))
  hsms[0]!.cut = true
  await clock.advance(1500)
  const remove = () => settled(application.deleteUser(name, 'crypto-user'))
  t.deepEqual(await remove(), E.right(undefined))
  t.deepEqual(warnings, [messageFor('The user was deleted')])
  hsms[0]!.cut = false
  await clock.advance(1500)
  t.true(hsms[0]!.users.has('user2'))
  const deleted = client.openApplication('deleted', { keyAvailabilityCheck: true })
  t.like(await settled(deleted.login('crypto-user', name, utf8Bytes('password2'))), {
    left: { _tag: 'CKR_PIN_INCORRECT' },
  })
  t.true([...hsms[0]!.sessions.values()].every(({ user }) => user !== 'user2'))
  t.deepEqual(await remove(), E.right(undefined))
  t.false(hsms[0]!.users.has('user2'))
  await settled(client.close())
})

test('after a password change that two of three HSMs missed, only the new password logs in', async (t) => {
  const { client, application, clock, hsms, settled, warnings } = await withAdmin()
  await settled(application.createUser(name, 'crypto-user', utf8Bytes('password2')))
  for (const hsm of hsms.slice(0, 2)) hsm.cut = true
  await clock.advance(1500)
  const change = () => settled(application.changePassword(name, 'crypto-user', utf8Bytes('password3')))
  t.deepEqual(await change(), E.right(undefined))
  t.regex(warnings.join(), /on 1 of 3 HSMs/)
  for (const hsm of hsms) hsm.cut = false
  await clock.advance(1500)
  const users = await settled(application.listUsers())
  t.true(E.isRight(users) && users.right.some((user) => user.username === 'user2' && user.coverage === 'inconsistent'))
  const login = (password: string) =>
    settled(
      client.openApplication('user2', { keyAvailabilityCheck: true }).login('crypto-user', name, utf8Bytes(password)),
    )
  t.like(await login('password2'), { left: { _tag: 'CKR_PIN_INCORRECT' } })
  t.true(E.isRight(await login('password3')))
  t.deepEqual(await change(), E.right(undefined))
  t.true(hsms.every((hsm) => hsm.users.get('user2')?.password === 'password3'))
  await settled(client.close())
})
