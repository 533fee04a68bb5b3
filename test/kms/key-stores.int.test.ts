import * as kms from '@aws-sdk/client-kms'
import test, { type ExecutionContext } from 'ava'
import { until } from '../support/until.ts'
import { ADMIN, up } from '../support/instance.ts'
import { checkedClient } from './clients.ts'
import { type Lab, start } from './key-stores-setup.ts'

const HELLO = Buffer.from('hello')
const PASSWORD = 'kmsPassword1'
const CANNOT_REACH = /^KMS cannot communicate with your AWS CloudHSM cluster\. /

const refused = async (t: ExecutionContext, call: Promise<unknown>, name: string, message?: RegExp): Promise<void> => {
  const error = await t.throwsAsync(call)
  t.is(error?.name, name, error?.message)
  if (message !== undefined) t.regex(error?.message ?? '', message)
}

const text = (bytes: Uint8Array | undefined): string => Buffer.from(bytes ?? []).toString()

const makeUser = ({ home }: Lab) =>
  home.cloudhsmCli(ADMIN, 'user', 'create', '--username', 'kmsuser', '--role', 'crypto-user', '--password', PASSWORD)

const makeStore = async ({ client, clusterId, trustAnchor }: Lab, password = PASSWORD): Promise<string> => {
  const { CustomKeyStoreId = '' } = await client.send(
    new kms.CreateCustomKeyStoreCommand({
      CustomKeyStoreName: 'orders',
      CloudHsmClusterId: clusterId,
      KeyStorePassword: password,
      TrustAnchorCertificate: trustAnchor,
    }),
  )
  return CustomKeyStoreId
}

const describe = async ({ client }: Lab, CustomKeyStoreId: string): Promise<kms.CustomKeyStoresListEntry> => {
  const { CustomKeyStores } = await client.send(new kms.DescribeCustomKeyStoresCommand({ CustomKeyStoreId }))
  return CustomKeyStores?.[0] ?? {}
}

/** Connects a key store, and returns its final connection state. */
const connect = async (lab: Lab, CustomKeyStoreId: string): Promise<string> => {
  await lab.client.send(new kms.ConnectCustomKeyStoreCommand({ CustomKeyStoreId }))
  const store = await until(
    () => describe(lab, CustomKeyStoreId),
    ({ ConnectionState: state }) => state !== 'CONNECTING',
  )
  return store.ConnectionErrorCode ?? store.ConnectionState ?? ''
}

const disconnect = async (lab: Lab, CustomKeyStoreId: string): Promise<void> => {
  await lab.client.send(new kms.DisconnectCustomKeyStoreCommand({ CustomKeyStoreId }))
  await until(
    () => describe(lab, CustomKeyStoreId),
    ({ ConnectionState: state }) => state === 'DISCONNECTED',
  )
}

const createKey = async ({ client }: Lab, CustomKeyStoreId: string): Promise<string> => {
  const { KeyMetadata } = await client.send(new kms.CreateKeyCommand({ Origin: 'AWS_CLOUDHSM', CustomKeyStoreId }))
  return KeyMetadata?.KeyId ?? ''
}

test('a custom key store is created, connected, used and disconnected as on AWS', async (t) => {
  const lab = await start(t)
  const { client, home, clusterId } = lab
  await refused(t, makeStore({ ...lab, clusterId: 'cluster-aaaaaaaaaaa' }), 'CloudHsmClusterNotFoundException')
  const foreign = (await start(t)).trustAnchor
  await refused(t, makeStore({ ...lab, trustAnchor: foreign }), 'IncorrectTrustAnchorException')
  const store = await makeStore(lab)
  t.regex(store, /^cks-[0-9a-f]{17}$/)
  t.is(await makeStore(lab), store)
  await refused(t, createKey(lab, store), 'CustomKeyStoreInvalidStateException')

  t.is(await connect(lab, store), 'USER_NOT_FOUND')
  const again = client.send(new kms.ConnectCustomKeyStoreCommand({ CustomKeyStoreId: store }))
  await refused(t, again, 'CustomKeyStoreInvalidStateException')
  await disconnect(lab, store)
  t.is((await makeUser(lab)).status, 0)
  const update = (KeyStorePassword: string) =>
    client.send(new kms.UpdateCustomKeyStoreCommand({ CustomKeyStoreId: store, KeyStorePassword }))
  await update('anotherPassword1')
  t.is(await connect(lab, store), 'INVALID_CREDENTIALS')
  await disconnect(lab, store)
  await update(PASSWORD)
  t.is(await connect(lab, store), 'CONNECTED')

  // KMS has changed the password.
  const stranger = await home.cloudhsmCli({ role: 'crypto-user', pin: `kmsuser:${PASSWORD}` }, 'key', 'list')
  t.not(stranger.status, 0)
  const KeyId = await createKey(lab, store)
  const EncryptionContext = { order: '7' }
  const encrypt = () => client.send(new kms.EncryptCommand({ KeyId, Plaintext: HELLO, EncryptionContext }))
  const { CiphertextBlob } = await encrypt()
  const decrypt = () => client.send(new kms.DecryptCommand({ CiphertextBlob, EncryptionContext }))
  t.is(text((await decrypt()).Plaintext), 'hello')
  await refused(t, client.send(new kms.DecryptCommand({ CiphertextBlob })), 'InvalidCiphertextException')
  const random = new kms.GenerateRandomCommand({ CustomKeyStoreId: store, NumberOfBytes: 32 })
  t.is((await client.send(random)).Plaintext?.length, 32)
  const rotate = new kms.EnableKeyRotationCommand({ KeyId })
  await refused(t, client.send(rotate), 'UnsupportedOperationException', /origin is AWS_CLOUDHSM which is not valid/)

  t.is((await home.hsmlab('chaos', 'cut', 'us-east-1a', '--from', 'region')).status, 0)
  t.is(text((await decrypt()).Plaintext), 'hello')
  t.is((await home.hsmlab('chaos', 'cut', 'region')).status, 0)
  await refused(t, decrypt(), 'KMSInvalidStateException', CANNOT_REACH)
  await home.hsmlab('chaos', 'heal')

  await disconnect(lab, store)
  await refused(t, decrypt(), 'KMSInvalidStateException', /is unavailable\.$/)
  t.is(await connect(lab, store), 'CONNECTED')
  t.is(text((await decrypt()).Plaintext), 'hello')
  await disconnect(lab, store)
  const remove = new kms.DeleteCustomKeyStoreCommand({ CustomKeyStoreId: store })
  await refused(t, client.send(remove), 'CustomKeyStoreHasCMKsException')
  t.is(clusterId.startsWith('cluster-'), true)
})

test('alias/hsmlab works at once, also after kill -9, and while the controller is down', async (t) => {
  const lab = await start(t)
  const { client, home, running } = lab
  const encrypt = (of = client) => of.send(new kms.EncryptCommand({ KeyId: 'alias/hsmlab', Plaintext: HELLO }))
  const sealed = await Promise.all([encrypt(), encrypt(), encrypt()])
  t.is(new Set(sealed.map(({ KeyId }) => KeyId)).size, 1)
  const { CiphertextBlob } = sealed[0] ?? {}

  t.is((await home.hsmlab('chaos', 'pause-service', 'controller')).status, 0)
  t.is(text((await client.send(new kms.DecryptCommand({ CiphertextBlob }))).Plaintext), 'hello')
  await home.hsmlab('chaos', 'heal')
  await running.kill()
  const next = await up(t, home)
  const after = checkedClient(t, next.ready.endpoint, undefined)
  t.is(text((await after.send(new kms.DecryptCommand({ CiphertextBlob }))).Plaintext), 'hello')

  const { KeyMetadata } = await after.send(new kms.DescribeKeyCommand({ KeyId: 'alias/hsmlab' }))
  for (const zone of ['us-east-1a', 'us-east-1b', 'us-east-1c'])
    t.is((await home.hsmlab('chaos', 'kill-az', zone)).status, 0)
  await refused(t, encrypt(after), 'KMSInvalidStateException', CANNOT_REACH)
  t.is((await after.send(new kms.DescribeKeyCommand({ KeyId: 'alias/hsmlab' }))).KeyMetadata?.KeyState, 'Enabled')
  await home.hsmlab('chaos', 'heal')
  t.is((await encrypt(after)).KeyId, KeyMetadata?.Arn)

  t.is((await home.hsmlab('chaos', 'disk-full', 'region')).status, 0)
  const makeKey = () => after.send(new kms.CreateKeyCommand({}))
  await refused(t, makeKey(), 'KMSInternalException', /^KMS cannot write its log/)
  t.is((await encrypt(after)).KeyId, KeyMetadata?.Arn)
  await home.hsmlab('chaos', 'heal')
  const created = await until(
    () => makeKey().catch(() => undefined),
    (answer) => answer !== undefined,
  )
  t.is(created?.KeyMetadata?.KeyState, 'Enabled')
})
