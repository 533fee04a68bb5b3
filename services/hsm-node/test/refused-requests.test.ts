import test from 'ava'
import { type KeyHandle, LANE_SIZE, type Stamp, type Username } from '@hsmlab/domain'
import { encodeHsmFact } from '@hsmlab/domain/hsm'
import { openEventStore } from '@hsmlab/event-store'
import { gate } from '@hsmlab/event-store/testing'
import { CKM, CKR, nameOf, NO_PARAMETER } from '@hsmlab/pkcs11'
import { bodiesOf, encodeWrapKeyRequest, NO_MECHANISM, OPERATION } from '@hsmlab/protocol'
import { readDeviceKeys } from '../src/device/device-key.ts'
import { DATA_KEY, KWP, right } from './client/key-steps.ts'
import { CERTIFICATE, loggedInUser } from './logged-in-user.ts'
import { freshId, loggedEvents, rawChannel } from './raw-channel.ts'
import { realCluster } from './real-cluster.ts'

const UNKNOWN = 12_345 as KeyHandle
const IMPORT = {
  by: 'import',
  template: DATA_KEY,
  handle: 0,
  mechanism: NO_MECHANISM,
  value: new Uint8Array(32),
} as const

test('an unknown operation and an unreadable request are refused', async (t) => {
  const { cluster, raw, session } = await loggedInUser(t)
  const codeOf = async (operation: number) =>
    nameOf(CKR, (await cluster.settled(raw.post(operation, session, Uint8Array.of(1)))).ckr)
  t.deepEqual(
    [await codeOf(255), await codeOf(OPERATION.destroyKey)],
    ['CKR_FUNCTION_NOT_SUPPORTED', 'CKR_ARGUMENTS_BAD'],
  )
  const login = raw.withPassword('login', await raw.openSession(), 'admin', 'admin', 'password1', 'not a command id')
  t.is((await cluster.settled(login)).ckr, 'CKR_ARGUMENTS_BAD')
})

test('no key is created with a wrong mechanism, or with a share for an unknown user', async (t) => {
  const { raw, session, ask, keys } = await loggedInUser(t)
  const [mechanism, sharedWith] = [CKM.CKM_SHA256, ['nobody' as Username]]
  const replies = [
    await ask('generateKey', session, { ...raw.aesRequest(), mechanism }),
    await ask('generateKeyPair', session, { ...raw.pairRequest(), mechanism }),
    await ask('createKey', session, { ...raw.aesRequest(), ...IMPORT, sharedWith }),
  ]
  t.deepEqual(
    replies.map(({ ckr }) => ckr),
    ['CKR_MECHANISM_INVALID', 'CKR_MECHANISM_INVALID', 'CKR_ATTRIBUTE_VALUE_INVALID'],
  )
  t.is(keys(), 0)
})

test('the tombstone of one key does not delete another, and an undeletable session key stays', async (t) => {
  const { session, ask, makeKey, keys } = await loggedInUser(t)
  const [first, second, kept] = [await makeKey(), await makeKey(), await makeKey({ CKA_DESTROYABLE: false }, false)]
  const destroy = (handle: KeyHandle, more: object = {}) =>
    ask('destroyKey', session, { commandId: freshId(), handle, ...more })
  t.is((await destroy(second, (await destroy(first)).reply)).ckr, 'CKR_ARGUMENTS_BAD')
  t.is(keys(), 1)
  t.is((await destroy(UNKNOWN)).ckr, 'CKR_OBJECT_HANDLE_INVALID')
  t.is((await destroy(kept)).ckr, 'CKR_ACTION_PROHIBITED')
  t.is((await ask('getKey', session, { handle: kept })).ckr, 'CKR_OK')
})

test("a replica with the command id of another key's replica is refused, and not reported as stored", async (t) => {
  const { cluster, session, ask, makeKey } = await loggedInUser(t)
  const records = []
  for (const handle of [await makeKey(), await makeKey()])
    records.push((await ask('extractKey', session, { handle })).reply!.record)
  const peer = await rawChannel(cluster, 1)
  const [onPeer, commandId] = [await peer.loggedIn(), freshId()]
  const codes = []
  for (const record of [records[0]!, ...records])
    codes.push((await cluster.settled(peer.json('insertKey', onPeer, { commandId, record }))).ckr)
  t.deepEqual(codes, ['CKR_OK', 'CKR_OK', 'CKR_ARGUMENTS_BAD'])
})

test('a session key becomes a token key once, however often the command is repeated', async (t) => {
  const { session, ask, makeKey, keys } = await loggedInUser(t)
  const request = { commandId: freshId(), handle: await makeKey({}, false), change: { token: true } } as const
  const first = await ask('changeKey', session, request)
  t.deepEqual([first.ckr, await ask('changeKey', session, request), keys()], ['CKR_OK', first, 1])
})

test('a failed wrap and a query for the length export nothing, and a wrap is logged', async (t) => {
  const { cluster, raw, session, makeKey } = await loggedInUser(t)
  const [handle, wrappingHandle] = [await makeKey(), await makeKey({ CKA_WRAP: true })]
  const wrap = (changes: object) =>
    cluster.settled(
      raw.post(
        OPERATION.wrapKey,
        session,
        encodeWrapKeyRequest({ handle, wrappingHandle, mechanism: KWP, ...changes }),
      ),
    )
  const wraps = async () => (await loggedEvents(cluster, 0)).filter(({ type }) => type === 'KeyWrapped').length
  const withoutIv = { type: CKM.CKM_AES_GCM, parameter: NO_PARAMETER }
  for (const wrong of [{ handle: UNKNOWN }, { wrappingHandle: UNKNOWN }])
    t.is(nameOf(CKR, (await wrap(wrong)).ckr), 'CKR_OBJECT_HANDLE_INVALID')
  t.is(nameOf(CKR, (await wrap({ mechanism: withoutIv })).ckr), 'CKR_MECHANISM_PARAM_INVALID')
  t.deepEqual([[...(await wrap({ room: 39 })).body], await wraps()], [Array.from({ length: 40 }, () => 0), 0])
  t.deepEqual([(await wrap({ room: 40 })).body.some((byte) => byte !== 0), await wraps()], [true, 1])
})

test('a password has 8 to 32 characters and no colon, and no user is created with another', async (t) => {
  const { cluster, raw } = await loggedInUser(t)
  const admin = await raw.loggedIn('admin', 'admin')
  const passwords = ['x'.repeat(7), 'x'.repeat(8), 'ü'.repeat(32), 'x'.repeat(33), 'pass:word']
  const codes = []
  for (const [index, password] of passwords.entries())
    codes.push(
      (await cluster.settled(raw.withPassword('createUser', admin, 'crypto-user', `new${index}`, password))).ckr,
    )
  t.deepEqual(codes, ['CKR_PIN_LEN_RANGE', 'CKR_OK', 'CKR_OK', 'CKR_PIN_LEN_RANGE', 'CKR_PIN_LEN_RANGE'])
})

test('no user is created if the admin logs out while the password is hashed', async (t) => {
  const { cluster, raw } = await loggedInUser(t)
  const admin = await raw.loggedIn('admin', 'admin')
  const before = cluster.hsms[0]!.describe().users
  const creating = raw.withPassword('createUser', admin, 'crypto-user', 'bob', 'password2')
  await cluster.settled(raw.json('closeSession', admin, {}))
  t.deepEqual(
    [(await cluster.settled(creating)).ckr, cluster.hsms[0]!.describe().users],
    ['CKR_SESSION_CLOSED', before],
  )
})

test('a key is not exported if its session is closed while it is being wrapped', async (t) => {
  const { cluster, raw, session, ask, makeKey } = await loggedInUser(t)
  const request = { handle: await makeKey(), wrappingHandle: await makeKey({ CKA_WRAP: true }), mechanism: KWP }
  const [{ wrap }, slow] = [cluster.engine, gate()]
  Object.assign(cluster.engine, { wrap: (...args: Parameters<typeof wrap>) => slow.opened.then(() => wrap(...args)) })
  const wrapping = raw.json('wrapKey', session, request)
  await ask('closeSession', session, {})
  slow.release()
  t.is((await cluster.settled(wrapping)).ckr, 'CKR_SESSION_CLOSED')
})

test('no key is revealed, unwrapped or derived through a handle that the HSM does not have', async (t) => {
  const { raw, session, ask } = await loggedInUser(t)
  const request = { ...raw.aesRequest(), handle: UNKNOWN, mechanism: KWP, value: new Uint8Array(40) }
  const replies = [
    await ask('revealKey', session, UNKNOWN),
    await ask('createKey', session, { ...request, by: 'unwrap' }),
    await ask('createKey', session, { ...request, by: 'derive' }),
    await ask('issueToken', session, { service: 'key-usage', key: UNKNOWN }),
  ]
  t.deepEqual(new Set(replies.map(({ ckr }) => ckr)), new Set(['CKR_OBJECT_HANDLE_INVALID']))
})

test('a change that cannot be ordered after the stamp that its client has seen is refused, and changes nothing', async (t) => {
  const { cluster, session, ask, makeKey } = await loggedInUser(t)
  const [handle, seen] = [await makeKey(), `${'f'.repeat(17)}-hsm-bbbbbbbbbbb` as Stamp]
  const { digest } = cluster.hsms[0]!.describe()
  const replies = [
    await ask('destroyKey', session, { commandId: freshId(), handle, seen }),
    await ask('changeKey', session, {
      commandId: freshId(),
      handle,
      seen,
      change: { attributes: { CKA_SIGN: false } },
    }),
    await ask('storeCertificate', session, { commandId: freshId(), seen, wish: { certificate: CERTIFICATE } }),
  ]
  t.deepEqual(new Set(replies.map(({ ckr }) => ckr)), new Set(['CKR_FUNCTION_FAILED']))
  t.is(cluster.hsms[0]!.describe().digest, digest)
})

test('an HSM without free handles creates nothing, so that no handle is used twice', async (t) => {
  const cluster = await realCluster()
  const { homes, hsmIds, engine, settled } = cluster
  await settled(cluster.hsms[0]!.stop())
  const { macKey } = right(await readDeviceKeys(homes[0]!.deviceKey))
  const options = { macKey, identity: hsmIds[0]!, create: false }
  const store = right(await openEventStore({ disk: homes[0]!.disk, primitives: engine }, options))
  right(
    store.append(store.durableHead().revision, [
      encodeHsmFact({ at: 0, event: { type: 'HandlesReserved', upTo: LANE_SIZE } }),
    ]),
  )
  right(await store.close())
  await settled(cluster.open(0))
  const raw = await rawChannel(cluster, 0)
  const session = await raw.loggedIn()
  const replies = await settled(
    Promise.all([
      raw.json('generateKey', session, raw.aesRequest()),
      raw.json('generateKeyPair', session, raw.pairRequest()),
      raw.json('createKey', session, { ...raw.aesRequest(), ...IMPORT }),
      raw.json('storeCertificate', session, { commandId: freshId(), wish: { certificate: CERTIFICATE } }),
    ]),
  )
  t.deepEqual(new Set(replies.map(({ ckr }) => ckr)), new Set(['CKR_DEVICE_MEMORY']))
  await cluster.close()
})

test('a request that arrives again while it is in progress runs once', async (t) => {
  const { cluster, raw } = await loggedInUser(t)
  const before = cluster.hsms[0]!.describe().sessions!
  const body = bodiesOf('openSession').request.encode({ application: 'twice' })
  const request = { requestId: 1000, operation: OPERATION.openSession, session: 0, body }
  raw.sendFrame([request, request, { ...request, requestId: 0 }])
  await cluster.clock.advance(10)
  t.is(cluster.hsms[0]!.describe().sessions, before + 1)
})
