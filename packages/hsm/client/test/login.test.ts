import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes } from '@hsmlab/base'
import type { Username } from '@hsmlab/domain'
import { subject } from '@hsmlab/ports'
import { subjects } from '@hsmlab/protocol'
import { refuse } from './scripted/scripted-api.ts'
import { scriptedCluster } from './scripted/scripted-cluster.ts'
import { clusterWithKey, makeKey, signerOf, signWith } from './scripted/with-key.ts'

const open = (cluster: ReturnType<typeof scriptedCluster>) =>
  cluster.client.openApplication('test', { keyAvailabilityCheck: true })

test('a wrong password is sent to each HSM once, and reported as incorrect', async (t) => {
  const cluster = scriptedCluster()
  const application = open(cluster)
  const password = utf8Bytes('wrong-password')
  const result = await cluster.settled(application.login('crypto-user', 'user1', password))
  t.like(result, { left: { _tag: 'CKR_PIN_INCORRECT', hsmReturn: 163 } })
  t.like(result, { left: { login: { caller: 'user1', cause: 'The password or the second factor was wrong.' } } })
  await cluster.clock.advance(5000)
  t.deepEqual(
    cluster.hsms.map((hsm) => hsm.counts('login')),
    [1, 1, 1],
  )
  t.true(password.every((byte) => byte === 0))
  t.is(application.loggedIn(), undefined)
  await cluster.settled(cluster.client.close())
})

test('an unknown user gets an incorrect-PIN error with code 157', async (t) => {
  const cluster = scriptedCluster()
  const result = await cluster.settled(open(cluster).login('crypto-user', 'nobody', utf8Bytes('password1')))
  t.like(result, { left: { _tag: 'CKR_PIN_INCORRECT', hsmReturn: 157 } })
  const impossible = await cluster.settled(open(cluster).login('crypto-user', 'no body', utf8Bytes('password1')))
  t.like(impossible, { left: { _tag: 'CKR_PIN_INCORRECT', hsmReturn: 157 } })
  t.notRegex(JSON.stringify([result, impossible]), /no ?body/, 'the name may be a password')
  await cluster.settled(cluster.client.close())
})

test('a user who is locked on all HSMs gets a locked-PIN error', async (t) => {
  const cluster = scriptedCluster()
  for (const hsm of cluster.hsms) hsm.users.get('user1')!.failures = 6
  const result = await cluster.settled(open(cluster).login('crypto-user', 'user1', utf8Bytes('password1')))
  t.like(result, { left: { _tag: 'CKR_PIN_LOCKED', login: { caller: 'user1', cause: 'The user is locked out.' } } })
  await cluster.settled(cluster.client.close())
})

test('an HSM that refuses the password gets no requests until the next login', async (t) => {
  const cluster = scriptedCluster()
  const { hsms, settled, clock } = cluster
  hsms[0]!.users.get('user1')!.password = 'another-password'
  const application = open(cluster)
  t.true(E.isRight(await settled(application.login('crypto-user', 'user1', utf8Bytes('password1')))))
  await clock.advance(200)
  const key = await settled(makeKey(application))
  if (E.isLeft(key)) return t.fail(key.left.message)
  for (let i = 0; i < 6; i += 1) {
    const result = await settled(signWith(application, key.right.handle))
    t.not(signerOf(result), hsms[0]!.member.hsmId)
    t.true(E.isRight(result))
  }
  hsms[0]!.restart()
  await clock.advance(5000)
  t.is(hsms[0]!.counts('login'), 1)

  hsms[0]!.users.get('user1')!.password = 'password1'
  await settled(application.logout())
  t.true(E.isRight(await settled(application.login('crypto-user', 'user1', utf8Bytes('password1')))))
  t.is(hsms[0]!.counts('login'), 2)
  await settled(cluster.client.close())
})

test('a reconnecting HSM with a different password is excluded after one refusal', async (t) => {
  const { client, clock, application, handle, hsms, settled } = await clusterWithKey()
  hsms[1]!.users.get('user1')!.password = 'changed-meanwhile'
  hsms[1]!.restart()
  await clock.advance(8000)
  t.is(hsms[1]!.counts('login'), 2)
  for (let i = 0; i < 4; i += 1) t.true(E.isRight(await settled(signWith(application, handle))))
  await settled(client.close())
})

test('an HSM that missed the login gets it after reconnecting', async (t) => {
  const cluster = scriptedCluster({ prepare: (hsms) => hsms.slice(2).forEach((hsm) => (hsm.cut = true)) })
  const application = open(cluster)
  const { value } = await cluster.soon(application.login('crypto-user', 'user1', utf8Bytes('password1')))
  t.true(E.isRight(value))
  cluster.hsms[2]!.cut = false
  await cluster.clock.advance(3000)
  t.is(cluster.hsms[2]!.counts('login'), 1)
  t.true([...cluster.hsms[2]!.sessions.values()].some(({ user }) => user === 'user1'))
  await cluster.settled(cluster.client.close())
})

test('a login fails with a device error after 10 s if no HSM is reachable', async (t) => {
  const cluster = scriptedCluster({ prepare: (hsms) => hsms.forEach((hsm) => (hsm.cut = true)) })
  const { value, millis } = await cluster.soon(open(cluster).login('crypto-user', 'user1', utf8Bytes('password1')))
  t.like(value, { left: { _tag: 'CKR_DEVICE_ERROR' } })
  t.true(millis >= 9_900 && millis <= 10_500, `${millis} ms`)
  await cluster.settled(cluster.client.close())
})

test('an application allows only one logged-in user at a time', async (t) => {
  const cluster = scriptedCluster()
  const application = await cluster.loggedIn()
  t.like(await cluster.settled(application.login('crypto-user', 'user1', utf8Bytes('password1'))), {
    left: { _tag: 'CKR_USER_ALREADY_LOGGED_IN' },
  })
  t.like(await cluster.settled(application.login('admin', 'admin', utf8Bytes('password1'))), {
    left: { _tag: 'CKR_USER_ANOTHER_ALREADY_LOGGED_IN' },
  })
  t.deepEqual(application.loggedIn(), { username: 'user1' as Username, role: 'crypto-user' })
  await cluster.settled(cluster.client.close())
})

test('logout wipes the password and reaches all HSMs, including those that reconnect later', async (t) => {
  const cluster = scriptedCluster()
  const { client, clock, hsms, settled } = cluster
  const application = open(cluster)
  const password = utf8Bytes('password1')
  await settled(application.login('crypto-user', 'user1', password))
  t.true(password.some((byte) => byte !== 0))
  hsms[1]!.cut = true
  await clock.advance(300)
  t.true(E.isRight(await settled(application.logout())))
  t.true(password.every((byte) => byte === 0))
  t.like(await settled(application.logout()), { left: { _tag: 'CKR_USER_NOT_LOGGED_IN' } })
  hsms[1]!.cut = false
  await clock.advance(1000)
  for (const hsm of hsms) t.true([...hsm.sessions.values()].every(({ user }) => user === undefined))
  await settled(client.close())
})

test('closing an application closes its sessions and wipes the password', async (t) => {
  const cluster = scriptedCluster()
  const application = open(cluster)
  const password = utf8Bytes('password1')
  await cluster.settled(application.login('crypto-user', 'user1', password))
  await cluster.settled(application.close())
  t.true(password.every((byte) => byte === 0))
  for (const hsm of cluster.hsms) t.is(hsm.sessions.size, 0)
  await cluster.settled(cluster.client.close())
})

test('a throttled login is retried and does not count as a refusal', async (t) => {
  const cluster = scriptedCluster()
  let throttled = 0
  cluster.hsms[0]!.script = (name) =>
    name === 'login' && throttled++ === 0 ? refuse('CKR_FUNCTION_FAILED', 187) : 'usual'
  const application = await cluster.loggedIn()
  await cluster.clock.advance(3000)
  t.is(cluster.hsms[0]!.counts('login'), 2)
  t.true([...cluster.hsms[0]!.sessions.values()].some(({ user }) => user === 'user1'))
  t.true(application.loggedIn() !== undefined)
  await cluster.settled(cluster.client.close())
})

test('the admin of an unactivated cluster logs in with the role unactivated-admin', async (t) => {
  const cluster = scriptedCluster({ hsms: 1 })
  cluster.hsms[0]!.users.get('admin')!.role = 'unactivated-admin'
  const result = await cluster.settled(open(cluster).login('admin', 'admin', utf8Bytes('password1')))
  t.like(result, { right: { role: 'unactivated-admin' } })
  await cluster.settled(cluster.client.close())
})

test('no password appears in clear text in a frame or in the log', async (t) => {
  const cluster = scriptedCluster()
  const seen: string[] = []
  for (const { member } of cluster.hsms) {
    cluster.bus.listen(subject(subjects.hsmFrames(member)), (frame) => seen.push(Buffer.from(frame).toString('latin1')))
  }
  await cluster.settled(open(cluster).login('crypto-user', 'user1', utf8Bytes('canary-password')))
  t.true(seen.length > 0)
  t.false(seen.some((frame) => frame.includes('canary-password')))
  t.false(JSON.stringify(cluster.logger.lines).includes('canary-password'))
  await cluster.settled(cluster.client.close())
})

test('every buffer that contained a password is wiped', async (t) => {
  const buffers: Uint8Array[] = []
  const cluster = scriptedCluster({ onSeal: (plaintext) => buffers.push(plaintext) })
  const carried = (): number => buffers.filter((buffer) => Buffer.from(buffer).includes('canary-password')).length
  let carriedOnce = false
  for (const hsm of cluster.hsms) {
    hsm.users.get('user1')!.password = 'canary-password'
    hsm.script = (name, { body }) => {
      carriedOnce ||= name === 'login' && Buffer.from(body).includes('canary-password')
      return 'usual'
    }
  }
  t.true(E.isRight(await cluster.settled(open(cluster).login('crypto-user', 'user1', utf8Bytes('canary-password')))))
  t.true(carriedOnce)
  t.is(carried(), 0)
  await cluster.settled(cluster.client.close())
})
