import { constants, publicEncrypt, verify } from 'node:crypto'
import test from 'ava'
import { connect } from '../src/client/index.ts'
import { startCluster } from '../src/index.ts'
import type { FoundKey, NamedMethods } from '../src/named-methods.ts'

const cluster = await startCluster()
test.after.always(cluster.stop)
const message = Buffer.from('message')

const CLIENTS: Record<string, () => Promise<NamedMethods<FoundKey>>> = {
  login: () => cluster.login(),
  connect: () => connect({ ...cluster.cryptoUser, socket: cluster.pkcs11Socket }),
}

const clients = await Promise.all(
  Object.entries(CLIENTS).map(async ([client, open]) => ({ client, open, hsm: await open() })),
)

for (const { client, open, hsm } of clients) {
  for (const [type, algorithm] of [
    ['P-256', 'ECDSA-SHA256'],
    ['P-384', 'ECDSA-SHA384'],
    ['P-521', 'ECDSA-SHA512'],
    ['secp256k1', 'ECDSA-SHA256'],
    ['RSA-2048', 'RSA-PKCS1-SHA256'],
    ['RSA-2048', 'RSA-PSS-SHA384'],
  ] as const) {
    test(`${client}: node:crypto verifies ${algorithm} by a ${type} key, and the HSM tells right from wrong signatures`, async (t) => {
      const { publicKey: key, privateKey } = await hsm.generateKeyPair(type, { label: type })
      t.like(privateKey.attributes, { CKA_LABEL: btoa(type), CKA_TOKEN: true })
      const signature = await hsm.sign(privateKey, algorithm, 'message')
      const pss = { key, padding: constants.RSA_PKCS1_PSS_PADDING, saltLength: constants.RSA_PSS_SALTLEN_DIGEST }
      t.true(verify(algorithm.slice(-6), message, algorithm.includes('PSS') ? pss : key, signature))
      t.true(await hsm.verify(key, algorithm, message, signature))
      t.false(await hsm.verify(key, algorithm, 'other', signature))
      t.false(await hsm.verify(key, algorithm, message, signature.subarray(1)))
      await t.throwsAsync(hsm.verify(privateKey, algorithm, message, signature), { name: 'HsmError' })
    })
  }

  test(`${client}: the HSM decrypts what node:crypto has encrypted with RSA-OAEP`, async (t) => {
    const { publicKey: key, privateKey } = await hsm.generateKeyPair('RSA-2048')
    for (const sealed of [
      publicEncrypt({ key, oaepHash: 'sha256' }, message),
      await hsm.encrypt(key, 'RSA-OAEP-SHA256', message),
    ])
      t.deepEqual(await hsm.decrypt(privateKey, 'RSA-OAEP-SHA256', sealed), message)
  })

  test(`${client}: AES-GCM authenticates its additional data`, async (t) => {
    const key = await hsm.generateKey('AES-256', { token: false, extractable: false })
    t.like(key.attributes, { CKA_TOKEN: false, CKA_EXTRACTABLE: false })
    const sealed = await hsm.encrypt(key, 'AES-GCM', message, { aad: 'a' })
    t.is(sealed.length, 12 + message.length + 16)
    t.deepEqual(await hsm.decrypt(key, 'AES-GCM', sealed, { aad: 'a' }), message)
    await t.throwsAsync(hsm.decrypt(key, 'AES-GCM', sealed), { name: 'HsmError' })
  })

  test(`${client}: an HMAC key signs and verifies`, async (t) => {
    const key = await hsm.generateKey('HMAC')
    const mac = await hsm.sign(key, 'HMAC-SHA256', message)
    t.deepEqual(
      [await hsm.verify(key, 'HMAC-SHA256', message, mac), await hsm.verify(key, 'HMAC-SHA256', 'other', mac)],
      [true, false],
    )
  })

  test(`${client}: an unknown name is refused with the known ones`, async (t) => {
    await t.throwsAsync(hsm.generateKeyPair('P256' as 'P-256'), { message: /^P256 is not one of P-256, / })
  })

  for (const type of ['P-256', 'RSA-2048'] as const) {
    test(`${client}: either half of a found ${type} pair gives its public key, until it is deleted`, async (t) => {
      const label = `${client} ${type} ü`
      const { publicKey, privateKey } = await hsm.generateKeyPair(type, { label })
      const found = await hsm.findKeys(label)
      t.is(found.length, 2)
      for (const key of found) t.true((await hsm.getPublicKey(key)).equals(publicKey))
      const [ofType, ...others] = await hsm.findKeys(label, { type: 'private' })
      t.like(privateKey, { handle: ofType?.handle, attributes: ofType?.attributes })
      t.deepEqual(others, [])
      await hsm.deleteKey(privateKey)
      t.deepEqual(
        (await hsm.findKeys(label)).map(({ handle }) => handle),
        [publicKey.handle],
      )
      await t.throwsAsync(hsm.deleteKey(privateKey), { name: 'HsmError' })
    })
  }

  test(`${client}: a second client finds a token key, and no session key`, async (t) => {
    const label = `${client} mac`
    const key = await hsm.generateKey('HMAC', { label })
    await hsm.generateKey('HMAC', { label, token: false })
    const other = await open()
    const macs = (await other.findKeys(label)).map((found) => other.sign(found, 'HMAC-SHA256', message))
    t.deepEqual(await Promise.all(macs), [await hsm.sign(key, 'HMAC-SHA256', message)])
  })

  test(`${client}: concurrent calls each get their own result`, async (t) => {
    const key = await hsm.generateKey('AES-128')
    const texts = Array.from({ length: 200 }, (_, i) => Buffer.alloc(1 + 70 * i, i))
    const sealed = await Promise.all(texts.map((text) => hsm.encrypt(key, 'AES-GCM', text)))
    const opened = await Promise.all(sealed.map((each) => hsm.decrypt(key, 'AES-GCM', each)))
    t.true(Buffer.concat(opened).equals(Buffer.concat(texts)))
  })

  test(`${client}: a missing key, missing data and a secret key for a public one are type errors`, async (t) => {
    const key = await hsm.generateKey('HMAC')
    await t.throwsAsync(hsm.sign(undefined as never, 'HMAC-SHA256', message), {
      name: 'TypeError',
      message: /^Pass a key/,
    })
    await t.throwsAsync(hsm.sign(key, 'HMAC-SHA256', 7 as never), { name: 'TypeError', message: /a string, a Buffer/ })
    await t.throwsAsync(hsm.getPublicKey(key), { name: 'TypeError', message: /RSA or ECDSA pair/ })
  })
}
