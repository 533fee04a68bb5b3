import test from 'ava'
import { parseJsonBytes, utf8Text } from '@hsmlab/base'
import type { KeyHandle } from '@hsmlab/domain'
import { CKM, CKR, nameOf, NO_PARAMETER } from '@hsmlab/pkcs11'
import {
  type CreateKeyRequest,
  encodeCreateKeyRequest,
  encodeWrapKeyRequest,
  type KeyView,
  NO_MECHANISM,
  OPERATION,
  type SessionReply,
} from '@hsmlab/protocol'
import { realCluster } from './real-cluster.ts'
import { freshId, loggedEvents, type RawChannel, rawChannel } from './raw-channel.ts'

const KWP = { type: CKM.CKM_CLOUDHSM_AES_KEY_WRAP_ZERO_PAD, parameter: NO_PARAMETER }
const AES = { CKA_CLASS: 'CKO_SECRET_KEY', CKA_KEY_TYPE: 'CKK_AES' } as const

const imported = (changes: Partial<CreateKeyRequest> = {}): CreateKeyRequest => ({
  by: 'import',
  commandId: freshId(),
  tag: 0,
  sharedWith: [],
  template: { ...AES, CKA_TOKEN: true },
  handle: 0,
  mechanism: NO_MECHANISM,
  value: new Uint8Array(32).fill(5),
  ...changes,
})

const handleIn = ({ ckr, body }: SessionReply): KeyHandle | string =>
  ckr === 0 ? (parseJsonBytes(body) as unknown as Readonly<{ key: KeyView }>).key.handle : nameOf(CKR, ckr)

const create = (raw: RawChannel, session: number, request: CreateKeyRequest) =>
  raw.post(OPERATION.createKey, session, encodeCreateKeyRequest(request)).then(handleIn)

test('a repeated command creates its key only once', async (t) => {
  const cluster = await realCluster()
  const { settled } = cluster
  const raw = await rawChannel(cluster, 0)
  const session = await raw.loggedIn()
  for (const isToken of [true, false]) {
    const request = imported({ template: { ...AES, CKA_TOKEN: isToken }, tag: isToken ? 0 : 7 })
    const first = await settled(create(raw, session, request))
    t.is(typeof first, 'number')
    t.is(await settled(create(raw, session, request)), first)
  }
  const created = (await loggedEvents(cluster, 0)).filter(
    ({ type }) => type === 'KeyCreated' || type === 'SessionKeyCreated',
  )
  t.is(created.length, 2)
  await cluster.close()
})

test('an unwrap creates no key if the unwrapping key is deleted meanwhile', async (t) => {
  const cluster = await realCluster()
  const { engine, settled } = cluster
  const raw = await rawChannel(cluster, 0)
  const session = await raw.loggedIn()
  const wrapping = (await settled(
    create(raw, session, imported({ template: { ...AES, CKA_TOKEN: true, CKA_WRAP: true, CKA_UNWRAP: true } })),
  )) as KeyHandle
  const body = encodeWrapKeyRequest({ handle: wrapping, wrappingHandle: wrapping, mechanism: KWP })
  const { body: value } = await settled(raw.post(OPERATION.wrapKey, session, body))
  const { unwrap } = engine
  let release = (): void => undefined
  const released = new Promise<void>((resolve) => (release = resolve))
  Object.assign(engine, {
    unwrap: async (...request: Parameters<typeof unwrap>) => {
      await released
      return unwrap(...request)
    },
  })
  const coming = create(raw, session, imported({ by: 'unwrap', handle: wrapping, mechanism: KWP, value }))
  await cluster.clock.advance(20)
  const gone = await settled(raw.json('destroyKey', session, { commandId: freshId(), handle: wrapping }))
  t.is(gone.ckr, 'CKR_OK')
  release()
  t.is(await settled(coming), 'CKR_OBJECT_HANDLE_INVALID')
  t.is(cluster.hsms[0]!.describe().keys, 0)
  await cluster.close()
})

test('no reply or event contains the value of a key imported in plaintext', async (t) => {
  const cluster = await realCluster()
  const { settled } = cluster
  const raw = await rawChannel(cluster, 0)
  const session = await raw.loggedIn()
  const value = new TextEncoder().encode('a key that nobody else may see..')
  const reply = await settled(
    raw.post(OPERATION.createKey, session, encodeCreateKeyRequest(imported({ value: value.slice() }))),
  )
  const secret = Buffer.from(value).toString('base64').slice(0, 40)
  const output = `${utf8Text(reply.body)}${JSON.stringify(await loggedEvents(cluster, 0))}`
  t.true(output.includes('KeyCreated'))
  t.false(output.includes(secret) || output.includes('nobody else'))
  await cluster.close()
})
