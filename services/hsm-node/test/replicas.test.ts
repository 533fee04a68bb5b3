import test from 'ava'
import { toBase64, utf8Bytes } from '@hsmlab/base'
import type { Username } from '@hsmlab/domain'
import { CERTIFICATE, loggedInUser } from './logged-in-user.ts'
import { freshId, loggedEvents } from './raw-channel.ts'

const BOB = { username: 'bob' as Username, role: 'crypto-user' } as const

test('a late replica of a deleted key does not bring it back, and writes nothing', async (t) => {
  const { cluster, session, ask, makeKey, keys } = await loggedInUser(t)
  const handle = await makeKey()
  const { record } = (await ask('extractKey', session, { handle })).reply!
  await ask('destroyKey', session, { commandId: freshId(), handle })
  const { position } = cluster.hsms[0]!.describe()
  t.is((await ask('insertKey', session, { commandId: freshId(), record })).ckr, 'CKR_OK')
  t.deepEqual([keys(), cluster.hsms[0]!.describe().position], [0, position])
})

test('peers delete the keys and the certificates whose tombstones they fetch', async (t) => {
  const { cluster, session, ask, makeKey } = await loggedInUser(t)
  const stored = await ask('storeCertificate', session, { commandId: freshId(), wish: { certificate: CERTIFICATE } })
  const [key, certificate] = [await makeKey(), stored.reply!.record.handle]
  await cluster.clock.advance(3000)
  for (const handle of [key, certificate]) await ask('destroyKey', session, { commandId: freshId(), handle })
  await cluster.clock.advance(3000)
  const deletions = (await loggedEvents(cluster, 1)).flatMap((event) =>
    'tombstone' in event ? [[event.tombstone.handle, event.type] as const] : [],
  )
  t.deepEqual(Object.fromEntries(deletions), { [key]: 'KeyDeleted', [certificate]: 'CertificateDeleted' })
})

test('an account keeps the time of its last change, by which clients choose between HSMs that disagree', async (t) => {
  const { raw, ask } = await loggedInUser(t)
  const admin = await raw.loggedIn('admin', 'admin')
  const changeOf = async () => (await ask('userChange', admin, BOB)).reply
  t.deepEqual(await changeOf(), {})
  await ask('createUser', admin, { ...BOB, commandId: freshId(), password: utf8Bytes('password1'), changedAt: 5 })
  t.deepEqual(await changeOf(), { changedAt: 5 })
  const { user } = (await ask('extractUser', admin, BOB)).reply!
  await ask('deleteUser', admin, { ...BOB, commandId: freshId(), changedAt: 6 })
  t.is((await ask('extractUser', admin, BOB)).ckr, 'CKR_FUNCTION_FAILED')
  t.is(
    (await ask('adoptUser', admin, { commandId: freshId(), user: toBase64(new Uint8Array(64)) })).ckr,
    'CKR_FUNCTION_FAILED',
  )
  await ask('adoptUser', admin, { commandId: freshId(), user, changedAt: 7 })
  t.deepEqual(await changeOf(), { changedAt: 7 })
  const { users } = (await ask('listUsers', admin, {})).reply!
  t.deepEqual(
    users.map(({ username, isLoggedIn }) => [username, isLoggedIn]),
    [
      ['admin', true],
      ['app_user', undefined],
      ['bob', undefined],
      ['user1', true],
    ],
  )
})

test("a search does not list the handles of another user's keys", async (t) => {
  const { raw, session, ask, makeKey } = await loggedInUser(t)
  const handle = await makeKey()
  await ask('createUser', await raw.loggedIn('admin', 'admin'), {
    ...BOB,
    commandId: freshId(),
    password: utf8Bytes('password1'),
  })
  const handlesFor = async (from: number) =>
    (await ask('findKeys', from, { filter: {}, after: 0, limit: 0 })).reply?.handles
  t.deepEqual([await handlesFor(session), await handlesFor(await raw.loggedIn('crypto-user', 'bob'))], [[handle], []])
})
