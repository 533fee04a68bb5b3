import { constants, createHash, publicEncrypt, randomBytes, verify, webcrypto } from 'node:crypto'
import test from 'ava'
import { type Client, connect } from '@hsmlab/node-client'
import { startCluster } from '../src/index.ts'

const cluster = await startCluster({ mode: 'NON_FIPS' })
test.after.always(cluster.stop)
const message = Buffer.from('message')

const CLIENTS: Record<string, () => Promise<Client>> = {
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

      const digest = createHash(algorithm.slice(-6)).update(message).digest()
      const ofDigest = await hsm.signDigest(privateKey, algorithm, digest)
      t.true(verify(algorithm.slice(-6), message, algorithm.includes('PSS') ? pss : key, ofDigest))
      t.true(await hsm.verifyDigest(key, algorithm, digest, signature))
      t.false(await hsm.verifyDigest(key, algorithm, digest.toReversed(), signature))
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

  test(`${client}: node:crypto verifies Ed25519, and ECDSA in the encoding of JWTs`, async (t) => {
    const [edwards, ec] = [await hsm.generateKeyPair('Ed25519'), await hsm.generateKeyPair('P-384')]
    const signature = await hsm.sign(edwards.privateKey, 'Ed25519', message)
    t.true(verify(null, message, edwards.publicKey, signature))
    t.true(await hsm.verify(edwards.publicKey, 'Ed25519', message, signature))
    t.false(await hsm.verify(edwards.publicKey, 'Ed25519', 'other', signature))
    const options = { dsaEncoding: 'ieee-p1363' } as const
    const raw = await hsm.sign(ec.privateKey, 'ECDSA-SHA384', message, options)
    t.true(verify('sha384', message, { key: ec.publicKey, ...options }, raw))
    t.true(await hsm.verify(ec.publicKey, 'ECDSA-SHA384', message, raw, options))
    t.false(await hsm.verify(ec.publicKey, 'ECDSA-SHA384', message, raw))
  })

  test(`${client}: secp256k1 signatures of any digest have the lower s`, async (t) => {
    const { publicKey: key, privateKey } = await hsm.generateKeyPair('secp256k1')
    const options = { dsaEncoding: 'ieee-p1363' } as const
    for (let count = 0; count < 20; count++) {
      const signature = await hsm.signDigest(
        privateKey,
        'ECDSA',
        createHash('sha3-256').update(message).digest(),
        options,
      )
      t.true(signature[32]! < 0x80)
      t.true(verify('sha3-256', message, { key, ...options }, signature))
    }
  })

  test(`${client}: the signature of a long message is valid for Node, and only for that message`, async (t) => {
    const pairs = { ec: await hsm.generateKeyPair('P-256'), rsa: await hsm.generateKeyPair('RSA-2048') }
    for (const long of [randomBytes(4096), randomBytes(4097)]) {
      for (const scheme of ['ECDSA', 'RSA-PKCS1', 'RSA-PSS'] as const) {
        const { publicKey: key, privateKey } = scheme === 'ECDSA' ? pairs.ec : pairs.rsa
        const options = scheme === 'RSA-PSS' ? { key, padding: constants.RSA_PKCS1_PSS_PADDING } : key
        for (const bits of [256, 384, 512] as const) {
          const signature = await hsm.sign(privateKey, `${scheme}-SHA${bits}`, long)
          t.true(verify(`sha${bits}`, long, options, signature))
          t.true(await hsm.verify(key, `${scheme}-SHA${bits}`, long, signature))
          t.false(await hsm.verify(key, `${scheme}-SHA${bits}`, Buffer.concat([long, message]), signature))
        }
      }
    }
  })

  test(`${client}: a message that is too long is refused with the way to sign it`, async (t) => {
    const { privateKey } = await hsm.generateKeyPair('P-256')
    await t.throwsAsync(hsm.sign(privateKey, 'ECDSA-SHA256', Buffer.alloc(17 << 20)), { message: /use signDigest/ })
  })

  test(`${client}: keys are listed, and found by their id`, async (t) => {
    const [label, id] = [`${client} listed`, randomBytes(4).toString('hex')]
    const { publicKey } = await hsm.generateKeyPair('P-256', { label, id: id.toUpperCase() })
    await hsm.generateKey('AES-128', { label, id: Uint8Array.of(1, 255) })
    const namesOf = (keys: Awaited<ReturnType<Client['listKeys']>>) =>
      keys.flatMap((key) => (key.label === label ? `${key.type} ${key.id}` : [])).toSorted()
    t.like(publicKey, { label, id, type: 'public' })
    t.deepEqual(namesOf(await hsm.listKeys()), [`private ${id}`, `public ${id}`, 'secret 01ff'])
    t.deepEqual(namesOf(await hsm.listKeys({ id, type: 'private' })), [`private ${id}`])
    t.deepEqual(namesOf(await hsm.findKeys(label, { id: '0x01ff' })), ['secret 01ff'])
  })

  test(`${client}: WebCrypto opens what the HSM wraps, and the HSM unwraps what WebCrypto wraps`, async (t) => {
    const { subtle } = webcrypto
    const rsa = await hsm.generateKeyPair('RSA-2048', { usages: ['wrapKey', 'unwrapKey', 'decrypt'] })
    const outside = await subtle.generateKey({ name: 'AES-KW', length: 256 }, true, ['wrapKey', 'unwrapKey'])
    const value = new Uint8Array(await subtle.exportKey('raw', outside))
    const sent = publicEncrypt({ key: rsa.publicKey, oaepHash: 'sha256' }, value)
    const inside = await hsm.unwrapKey(rsa.privateKey, 'RSA-OAEP-SHA256', sent, 'AES', {
      usages: ['wrapKey', 'unwrapKey'],
    })
    const back = await hsm.wrapKey(rsa.publicKey, 'RSA-OAEP-SHA256', inside)
    t.deepEqual(await hsm.decrypt(rsa.privateKey, 'RSA-OAEP-SHA256', back), Buffer.from(value))

    const key = await hsm.generateKey('AES-128', { token: false })
    const [wrapped, sealed] = [await hsm.wrapKey(inside, 'AES-KW', key), await hsm.encrypt(key, 'AES-GCM', message)]
    const opened = await subtle.unwrapKey('raw', Buffer.from(wrapped), outside, 'AES-KW', 'AES-GCM', true, ['decrypt'])
    const plain = await subtle.decrypt(
      { name: 'AES-GCM', iv: Buffer.from(sealed.subarray(0, 12)) },
      opened,
      Buffer.from(sealed.subarray(12)),
    )
    t.deepEqual(Buffer.from(plain), message)
    const again = await hsm.unwrapKey(inside, 'AES-KW', await subtle.wrapKey('raw', opened, outside, 'AES-KW'), 'AES')
    t.deepEqual(await hsm.decrypt(again, 'AES-GCM', sealed), message)
    await t.throwsAsync(hsm.encrypt(inside, 'AES-GCM', message), { code: 'CKR_KEY_FUNCTION_NOT_PERMITTED' })
    const odd = await hsm.generateKeyPair('P-256')
    await t.throwsAsync(hsm.wrapKey(inside, 'AES-KW', odd.privateKey), { message: /'AES-KWP'/ })
    await t.throwsAsync(hsm.wrapKey(again, 'AES-KW', key), { message: /usages: \['wrapKey'/ })
    await t.throwsAsync(hsm.unwrapKey(again, 'AES-KW', wrapped, 'AES'), { message: /usages: \['wrapKey'/ })
  })

  for (const [type, family, algorithm] of [
    ['P-256', 'EC', 'ECDSA-SHA256'],
    ['Ed25519', 'EC', 'Ed25519'],
    ['RSA-2048', 'RSA', 'RSA-PSS-SHA256'],
  ] as const) {
    test(`${client}: a wrapped ${type} key signs after it is unwrapped, unless it is not extractable`, async (t) => {
      const wrapping = await hsm.generateKey('AES-256', { usages: ['wrapKey', 'unwrapKey'] })
      const { publicKey, privateKey } = await hsm.generateKeyPair(type)
      const wrapped = await hsm.wrapKey(wrapping, 'AES-KWP', privateKey)
      const copy = await hsm.unwrapKey(wrapping, 'AES-KWP', wrapped, family, {
        label: 'copy',
        id: '07',
        extractable: false,
      })
      t.like(copy, { label: 'copy', id: '07', type: 'private' })
      t.true((await hsm.getPublicKey(copy)).equals(publicKey))
      t.true(await hsm.verify(publicKey, algorithm, message, await hsm.sign(copy, algorithm, message)))
      await t.throwsAsync(hsm.wrapKey(wrapping, 'AES-KWP', copy), { code: 'CKR_KEY_UNEXTRACTABLE' })
      await t.throwsAsync(hsm.unwrapKey(wrapping, 'AES-KWP', wrapped, family === 'EC' ? 'RSA' : 'EC'), {
        name: 'HsmError',
      })
    })
  }

  test(`${client}: a waiting call encrypts the bytes that it was given`, async (t) => {
    const key = await hsm.generateKey('AES-256')
    const view = new DataView(new ArrayBuffer(4))
    const calls = Array.from({ length: 100 }, (_, index) => {
      view.setUint32(0, index)
      return hsm.encrypt(key, 'AES-GCM', view)
    })
    for (const [index, sealed] of (await Promise.all(calls)).entries())
      t.is((await hsm.decrypt(key, 'AES-GCM', sealed)).readUint32BE(), index)
  })

  test(`${client}: a search leaves out the keys that are deleted meanwhile`, async (t) => {
    const [label, other] = [`${client} rotated`, await open()]
    const [kept, ...old] = await Promise.all(Array.from({ length: 20 }, () => other.generateKey('HMAC', { label })))
    for (const key of old) {
      const [found] = await Promise.all([hsm.findKeys(label), other.deleteKey(key)])
      t.not(found.length, 0)
    }
    t.deepEqual(
      (await other.findKeys(label)).map(({ handle }) => handle),
      [kept?.handle],
    )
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
    await t.throwsAsync(hsm.generateKeyPair('P256' as 'P-256'), { message: /^P256 is not one of .*P-256, / })
  })

  for (const type of ['P-256', 'Ed25519', 'RSA-2048'] as const) {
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
