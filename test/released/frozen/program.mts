// Written for hsmlab 0.9.0. Every later release must compile and run this program unchanged.
import assert from 'node:assert/strict'
import { createHash, type KeyObject, verify } from 'node:crypto'
import { type Client, connect, type ConnectOptions, type FoundKey, HsmError, type KeyOptions } from 'hsmlab/client'
import * as kit from 'hsmlab/testing'

const signs = async (hsm: Client | kit.HsmClient): Promise<void> => {
  const { publicKey, privateKey } = await hsm.generateKeyPair('P-256', { label: 'orders', id: '0a' })
  const signature: Buffer = await hsm.sign(privateKey, 'ECDSA-SHA256', 'message')
  assert.ok(verify('sha256', Buffer.from('message'), publicKey, signature))
  assert.equal(await hsm.verify(publicKey, 'ECDSA-SHA256', 'another', signature), false)

  const digest = createHash('sha256').update('message').digest()
  const raw = await hsm.signDigest(privateKey, 'ECDSA', digest, { dsaEncoding: 'ieee-p1363' })
  assert.equal(raw.length, 64)
  assert.ok(await hsm.verifyDigest(publicKey, 'ECDSA', digest, raw, { dsaEncoding: 'ieee-p1363' }))

  const [found]: ReadonlyArray<FoundKey> = await hsm.findKeys('orders', { type: 'private' })
  assert.deepEqual([found.label, found.id, found.type, found.handle], ['orders', '0a', 'private', privateKey.handle])
  const exported: KeyObject = await hsm.getPublicKey(found)
  assert.ok(exported.equals(publicKey))
  for (const key of await hsm.listKeys({ id: '0a' })) await hsm.deleteKey(key)
  assert.deepEqual(await hsm.findKeys('orders'), [])
}

const encrypts = async (hsm: Client): Promise<void> => {
  const options: KeyOptions = { label: 'master', token: true, extractable: false, usages: ['wrapKey', 'unwrapKey'] }
  const master = await hsm.generateKey('AES-256', options)
  const key = await hsm.generateKey('AES-128')
  const ciphertext = await hsm.encrypt(key, 'AES-GCM', 'secret', { aad: 'context' })
  assert.equal(ciphertext.length, 12 + 6 + 16)
  const wrapped = await hsm.wrapKey(master, 'AES-KWP', key)
  const copy = await hsm.unwrapKey(master, 'AES-KWP', wrapped, 'AES', { label: 'copy' })
  assert.equal((await hsm.decrypt(copy, 'AES-GCM', ciphertext, { aad: 'context' })).toString(), 'secret')
  await assert.rejects(hsm.decrypt(copy, 'AES-GCM', ciphertext), HsmError)
}

const usesPkcs11Values = async (hsm: kit.HsmClient): Promise<void> => {
  const mechanism: kit.Mechanism = { type: kit.CKM.CKM_ECDSA_SHA256, parameter: kit.NO_PARAMETER }
  const { privateKey } = await hsm.generateKeyPair(
    { CKA_EC_PARAMS: kit.P256, CKA_TOKEN: true, CKA_VERIFY: true },
    { CKA_TOKEN: true, CKA_SIGN: true },
    { mechanism: kit.CKM.CKM_EC_KEY_PAIR_GEN, tag: 0 },
  )
  const signature: Uint8Array = await hsm.sign(privateKey.handle, mechanism, Buffer.from('message'))
  assert.equal(signature.length, 64)
  assert.equal((await hsm.random(32)).length, 32)
}

const injectsFaults = async (cluster: kit.TestCluster): Promise<void> => {
  const fault: kit.FaultRequest<'disk-slow'> = { fault: 'disk-slow', place: 'audit', millis: 1 }
  const { id }: kit.ChaosResult = await cluster.inject(fault, { forMillis: 3_600_000 })
  assert.deepEqual(
    (await cluster.status()).faults.map((each) => each.id),
    [id],
  )
  await cluster.inject({ fault: 'aws', action: 'kms:Sign', error: 'ThrottlingException' })
  assert.ok((await cluster.missedFaults()).includes('aws kms:Sign --error ThrottlingException'))
  await cluster.heal()
  const done: ReadonlyArray<kit.DueWork> = await cluster.forwardClock(2 * 86_400_000, { keepSessions: true })
  assert.ok(done.every(({ at, text }) => at instanceof Date && typeof text === 'string'))
}

Object.assign(process.env, { HSMLAB_STRICT: 'true', HSMLAB_MODE: 'NON_FIPS', HSMLAB_REGION: 'eu-west-1' })
const startOptions: kit.StartOptions = { config: 'settings.yaml', logLevel: 'warn', timeout: 150_000 }
const cluster: kit.TestCluster = await kit.startCluster(startOptions)
try {
  const { strict, clusters } = await cluster.status()
  assert.deepEqual([strict, clusters[0].mode, clusters[0].clusterId], [true, 'NON_FIPS', cluster.clusterId])
  const { region, endpoint }: kit.ClientConfig = cluster.clientConfig
  assert.deepEqual([region, endpoint], ['eu-west-1', cluster.environment.AWS_ENDPOINT_URL])
  assert.equal(cluster.pin, 'user1:password1')
  await cluster.checkpoint()
  assert.equal(await cluster.beginTest('uses both clients'), true)

  const login: ConnectOptions = { ...cluster.cryptoUser, socket: cluster.pkcs11Socket, timeout: 120_000 }
  const hsm = await connect(login)
  await signs(hsm)
  await encrypts(hsm)
  await hsm.close()
  await assert.rejects(
    connect({ ...login, password: 'wrongPassword1' }),
    (error) => error instanceof kit.HsmError && error.code === 'CKR_PIN_INCORRECT',
  )
  assert.match(await cluster.refusals(), /CKR_PIN_INCORRECT/)

  const own = await cluster.login()
  await signs(own)
  await usesPkcs11Values(own)
  await injectsFaults(cluster)

  await cluster.reset()
  assert.deepEqual(await (await cluster.login()).findKeys('master'), [])
  process.env.HSMLAB_PKCS11_SOCKET = cluster.pkcs11Socket
  const app = await connect({ username: 'app', password: 'appPassword1', timeout: 120_000 })
  assert.equal((await app.findKeys('signing', { type: 'private', id: '01' })).length, 1)
  await app.close()
} finally {
  await cluster.stop()
}

/** Only compiled: the suites of test/kits run `isolateTests`. */
export const isolates = (runner: typeof import('node:test')): kit.IsolatedTests =>
  kit.isolateTests(kit.startCluster(), runner)
