import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { toBase64, utf8Bytes } from '@hsmlab/base'
import type { Application } from '@hsmlab/client'
import type { KeyHandle, Username } from '@hsmlab/domain'
import { CKM, NO_PARAMETER } from '@hsmlab/pkcs11'
import { freshId, loggedEvents, rawChannel } from '../raw-channel.ts'
import { type RealCluster, realCluster } from '../real-cluster.ts'

const label = (text: string) => ({ attributes: { CKA_LABEL: toBase64(utf8Bytes(text)) } })
const share = (username: string, shared = true) => ({ share: { username: username as Username, shared } })
const DONE = E.right(undefined)

const makeAes = async ({ settled }: RealCluster, application: Application): Promise<KeyHandle> => {
  const template = { CKA_TOKEN: true, CKA_VALUE_LEN: 32, CKA_ENCRYPT: true }
  const created = await settled(application.generateKey(template, { mechanism: CKM.CKM_AES_KEY_GEN, tag: 0 }))
  if (E.isLeft(created)) throw new Error(created.left.message)
  return created.right.handle
}

const digests = ({ hsms }: RealCluster): number => new Set(hsms.map((hsm) => hsm.describe().digest)).size

const attributesOf = async ({ settled }: RealCluster, application: Application, handle: KeyHandle) => {
  const key = await settled(application.getKey(handle))
  return E.isRight(key) ? key.right.attributes : undefined
}

test('a new label is on all HSMs when it is acknowledged, and after a restart', async (t) => {
  const cluster = await realCluster()
  const { settled, hsms, clock } = cluster
  const application = await cluster.loggedIn()
  const handle = await makeAes(cluster, application)
  t.deepEqual(await settled(application.changeKey(handle, label('renamed'))), DONE)
  t.is(digests(cluster), 1)
  for (const zone of [0, 1, 2]) {
    const changes = (await loggedEvents(cluster, zone)).filter(({ type }) => type === 'KeyChanged')
    t.is(changes.length, 1)
  }
  await settled(hsms[0]!.crash())
  await settled(cluster.open(0))
  await clock.advance(2000)
  t.is(digests(cluster), 1)
  t.is((await attributesOf(cluster, application, handle))?.CKA_LABEL, toBase64(utf8Bytes('renamed')))
  await cluster.close()
})

test('an HSM that was offline gets a key change when it returns', async (t) => {
  const cluster = await realCluster()
  const { settled, clock, cut } = cluster
  const application = await cluster.loggedIn()
  const handle = await makeAes(cluster, application)
  cut.add(2)
  await clock.advance(2000)
  t.deepEqual(await settled(application.changeKey(handle, label('without the third'))), DONE)
  t.is(digests(cluster), 2)
  cut.clear()
  await clock.advance(6000)
  t.is(digests(cluster), 1)
  await cluster.close()
})

test('of two concurrent changes, one wins on all HSMs and the other is logged as superseded', async (t) => {
  const cluster = await realCluster()
  const { settled, clock, cut } = cluster
  const application = await cluster.loggedIn()
  const handle = await makeAes(cluster, application)
  const raw = await rawChannel(cluster, 2)
  const session = await raw.loggedIn()
  cut.add(0).add(1)
  const change = { attributes: { ...label('of the third').attributes, CKA_EXTRACTABLE: false } }
  const alone = await settled(raw.json('changeKey', session, { commandId: freshId(), handle, change }))
  t.is(alone.ckr, 'CKR_OK')
  cut.clear()
  cut.add(2)
  await clock.advance(2000)
  t.deepEqual(await settled(application.changeKey(handle, label('of the others'))), DONE)
  cut.clear()
  await clock.advance(6000)
  t.is(digests(cluster), 1)
  t.like(await attributesOf(cluster, application, handle), {
    ...label('of the others').attributes,
    CKA_EXTRACTABLE: false,
  })
  const events = (await Promise.all([0, 1, 2].map((zone) => loggedEvents(cluster, zone)))).flat()
  const superseded = events.flatMap((event) => (event.type === 'KeyInserted' ? event.superseded : []))
  t.true(superseded.length > 0)
  t.true(superseded.every((line) => line.startsWith(`CKA_LABEL ${label('of the third').attributes.CKA_LABEL} of `)))
  await cluster.close()
})

test('a user with a share can use but not change the key, until the share is revoked', async (t) => {
  const cluster = await realCluster()
  const { admin, client, settled } = cluster
  await settled(admin.createUser('user2' as Username, 'crypto-user', utf8Bytes('password2')))
  const owner = await cluster.loggedIn()
  const handle = await makeAes(cluster, owner)
  const other = client.openApplication('other', { keyAvailabilityCheck: true })
  await settled(other.login('crypto-user', 'user2', utf8Bytes('password2')))
  const ECB = { type: CKM.CKM_AES_ECB, parameter: NO_PARAMETER }
  const use = () => settled(other.encrypt(handle, ECB, new Uint8Array(16)))
  t.like(await use(), { left: { _tag: 'CKR_KEY_HANDLE_INVALID' } })
  t.deepEqual(await settled(owner.changeKey(handle, share('user2'))), DONE)
  t.true(E.isRight(await use()))
  t.like(await settled(other.changeKey(handle, label('mine'))), { left: { _tag: 'CKR_ACTION_PROHIBITED' } })
  t.deepEqual(await settled(owner.changeKey(handle, share('user2', false))), DONE)
  t.like(await use(), { left: { _tag: 'CKR_KEY_HANDLE_INVALID' } })
  t.is(digests(cluster), 1)
  await cluster.close()
})

test('one-way attributes cannot be reverted, and only an admin can trust a key', async (t) => {
  const cluster = await realCluster()
  const { admin, settled } = cluster
  const owner = await cluster.loggedIn()
  const handle = await makeAes(cluster, owner)
  const set = (application: Application, attributes: object) => settled(application.changeKey(handle, { attributes }))
  t.deepEqual(await set(owner, { CKA_EXTRACTABLE: false }), DONE)
  t.like(await set(owner, { CKA_EXTRACTABLE: true }), { left: { _tag: 'CKR_ATTRIBUTE_READ_ONLY' } })
  t.like(await set(owner, { CKA_TRUSTED: true }), { left: { _tag: 'CKR_ATTRIBUTE_READ_ONLY' } })
  t.deepEqual(await set(admin, { CKA_TRUSTED: true }), DONE)
  t.like(await set(admin, { CKA_LABEL: toBase64(utf8Bytes('x')) }), { left: { _tag: 'CKR_USER_NOT_LOGGED_IN' } })
  t.like(await set(owner, { CKA_LABEL: toBase64(new Uint8Array(128)) }), {
    left: { _tag: 'CKR_ATTRIBUTE_VALUE_INVALID' },
  })
  t.like(await set(owner, {}), { left: { _tag: 'CKR_ARGUMENTS_BAD' } })
  for (const stranger of ['nobody', 'admin', 'user1']) {
    const refused = await settled(owner.changeKey(handle, share(stranger)))
    t.like(refused, { left: { _tag: 'CKR_ATTRIBUTE_VALUE_INVALID' } })
  }
  t.deepEqual(await set(owner, { CKA_MODIFIABLE: false }), DONE)
  t.like(await set(owner, { CKA_LABEL: toBase64(utf8Bytes('late')) }), { left: { _tag: 'CKR_ACTION_PROHIBITED' } })
  t.is(digests(cluster), 1)
  await cluster.close()
})

test('a retried change is applied once, and a change from another cluster is refused', async (t) => {
  const cluster = await realCluster()
  const { settled } = cluster
  const application = await cluster.loggedIn()
  const handle = await makeAes(cluster, application)
  const raw = await rawChannel(cluster, 0)
  const session = await raw.loggedIn()
  const request = { commandId: freshId(), handle, change: label('once') }
  const first = await settled(raw.json('changeKey', session, request))
  t.deepEqual(await settled(raw.json('changeKey', session, request)), first)
  t.is((await loggedEvents(cluster, 0)).filter(({ type }) => type === 'KeyChanged').length, 1)
  const record = { ...first.reply!.record, mutable: { ...first.reply!.record.mutable, CKA_EXTRACTABLE: false } }
  const forged = await settled(raw.json('changeKey', session, { ...request, commandId: freshId(), record }))
  t.is(forged.ckr, 'CKR_FUNCTION_FAILED')
  await cluster.close()
})

test('a repeated read shows each change at once, and no key after a logout or a deletion', async (t) => {
  const cluster = await realCluster()
  const { settled } = cluster
  const [reader, writer, leaver] = [await cluster.loggedIn(), await cluster.loggedIn(), await cluster.loggedIn()]
  const handle = await makeAes(cluster, writer)
  /** Reads twice from each HSM. */
  const labelsFor = async (application: Application): Promise<ReadonlyArray<string | undefined>> => {
    const labels = new Set<string | undefined>()
    for (let i = 0; i < 6; i += 1) labels.add((await attributesOf(cluster, application, handle))?.CKA_LABEL)
    return [...labels]
  }
  for (const name of ['one', 'two']) {
    t.deepEqual(await settled(writer.changeKey(handle, label(name))), DONE)
    for (const each of [reader, leaver]) t.deepEqual(await labelsFor(each), [toBase64(utf8Bytes(name))])
  }
  t.deepEqual(await settled(leaver.logout()), DONE)
  t.deepEqual(await labelsFor(leaver), [undefined])
  t.deepEqual(await settled(writer.destroyKey(handle)), DONE)
  t.deepEqual(await labelsFor(reader), [undefined])
  await cluster.close()
})
