import { generateKeyPairSync } from 'node:crypto'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { fromBase64, toBase64 } from '@hsmlab/base'
import { ecParams, ecPkcs8, ecPointOf, ecSpki, ed25519Params } from '@hsmlab/crypto'
import { CKD, CKM, CKP, type Mechanism, NO_PARAMETER } from '@hsmlab/pkcs11'
import type { KeyView } from '@hsmlab/protocol'
import { loggedEvents } from '../raw-channel.ts'
import { AES, BLOCK, DATA_KEY, digests, ECB, KWP, makeAes, right, TOKEN, wrappingKey } from './key-steps.ts'
import { realCluster } from '../real-cluster.ts'

const ECDSA: Mechanism = { type: CKM.CKM_ECDSA_SHA256, parameter: NO_PARAMETER }

test('a wrapped and unwrapped key gives the same results on all HSMs', async (t) => {
  const cluster = await realCluster()
  const { settled } = cluster
  const application = await cluster.loggedIn()
  const wrapping = await wrappingKey(cluster, application)
  const key = await makeAes(cluster, application, { CKA_TOKEN: true, CKA_ENCRYPT: true })
  const wrapped = right(await settled(application.wrapKey(wrapping.handle, KWP, key.handle)))
  t.is(wrapped.length, 40)
  const back = right(await settled(application.unwrapKey(wrapping.handle, KWP, wrapped, DATA_KEY, TOKEN)))
  t.not(back.handle, key.handle)
  t.is(back.attributes.CKA_CHECK_VALUE, key.attributes.CKA_CHECK_VALUE)
  t.like(back.attributes, {
    CKA_VALUE_LEN: 32,
    CKA_LOCAL: false,
    CKA_SENSITIVE: true,
    CKA_ALWAYS_SENSITIVE: false,
    CKA_NEVER_EXTRACTABLE: false,
    CKA_SIGN: false,
  })
  t.is(digests(cluster), 1)
  const ciphertext = right(await settled(application.encrypt(key.handle, ECB, BLOCK)))
  for (let i = 0; i < 3; i += 1)
    t.deepEqual(await settled(application.decrypt(back.handle, ECB, ciphertext)), E.right(BLOCK))
  await cluster.close()
})

test('wrapping and unwrapping are logged on the HSM that performed them', async (t) => {
  const cluster = await realCluster()
  const { settled } = cluster
  const application = await cluster.loggedIn()
  const wrapping = await wrappingKey(cluster, application)
  const key = await makeAes(cluster, application, { CKA_TOKEN: true })
  const wrapped = right(await settled(application.wrapKey(wrapping.handle, KWP, key.handle)))
  const back = right(await settled(application.unwrapKey(wrapping.handle, KWP, wrapped, DATA_KEY, TOKEN)))
  const events = (await Promise.all([0, 1, 2].map((zone) => loggedEvents(cluster, zone)))).flat()
  const wraps = events.filter(({ type }) => type === 'KeyWrapped')
  t.like(wraps, [{ handle: key.handle, through: wrapping.handle, aesWrap: true }])
  const creations = events.filter((event) => event.type === 'KeyCreated')
  t.like(creations, [{ origin: { by: 'unwrap', through: wrapping.handle, aesWrap: true } }])
  t.is(creations[0]?.record.handle, back.handle)
  await cluster.close()
})

test('wrapping and unwrapping keep working during a zone outage', async (t) => {
  const cluster = await realCluster()
  const { clock, cut, soon } = cluster
  const application = await cluster.loggedIn()
  const wrapping = await wrappingKey(cluster, application)
  for (let i = 0; i < 20; i += 1) {
    if (i === 5) cut.add(1)
    if (i === 15) cut.delete(1)
    const wrapped = await soon(application.wrapKey(wrapping.handle, KWP, wrapping.handle))
    const back = await soon(application.unwrapKey(wrapping.handle, KWP, right(wrapped.value), DATA_KEY, TOKEN))
    t.true(E.isRight(back.value))
    t.true(wrapped.millis <= 1_200 && back.millis <= 1_200, `${wrapped.millis} and ${back.millis} ms`)
    await clock.advance(30)
  }
  await clock.advance(5000)
  t.is(digests(cluster), 1)
  await cluster.close()
})

test('session keys wrap and are wrapped on the HSM that has them', async (t) => {
  const cluster = await realCluster()
  const { settled } = cluster
  const application = await cluster.loggedIn()
  const tokenKey = await makeAes(cluster, application, { CKA_TOKEN: true })
  const session = await wrappingKey(cluster, application, 5)
  const sessionKey = await makeAes(cluster, application, { CKA_ENCRYPT: true }, 5)
  for (const key of [tokenKey, sessionKey]) {
    const wrapped = right(await settled(application.wrapKey(session.handle, KWP, key.handle)))
    const template = { ...AES, CKA_ENCRYPT: true }
    const back = right(await settled(application.unwrapKey(session.handle, KWP, wrapped, template, { tag: 5 })))
    t.is(back.attributes.CKA_CHECK_VALUE, key.attributes.CKA_CHECK_VALUE)
    t.is(back.attributes.CKA_TOKEN, false)
  }
  await settled(application.endTag(5))
  t.like(await settled(application.wrapKey(session.handle, KWP, tokenKey.handle)), {
    left: { _tag: 'CKR_KEY_HANDLE_INVALID' },
  })
  await cluster.close()
})

test("imported keys work, and a secret key's value is readable only if it is not sensitive", async (t) => {
  const cluster = await realCluster()
  const { settled } = cluster
  const application = await cluster.loggedIn()
  const value = new Uint8Array(32).fill(9)
  const open = { ...DATA_KEY, CKA_SENSITIVE: false }
  const readable = right(await settled(application.createKey(open, value, TOKEN)))
  const hidden = right(await settled(application.createKey(DATA_KEY, value, TOKEN)))
  t.deepEqual(await settled(application.revealKey(readable.handle)), E.right(new Uint8Array(32).fill(9)))
  t.like(await settled(application.revealKey(hidden.handle)), { left: { _tag: 'CKR_ATTRIBUTE_SENSITIVE' } })
  const ciphertext = right(await settled(application.encrypt(readable.handle, ECB, BLOCK)))
  t.deepEqual(await settled(application.decrypt(hidden.handle, ECB, ciphertext)), E.right(BLOCK))

  const { scalar, point } = cluster.engine.generateEc('secp256r1')
  const kind = { CKA_KEY_TYPE: 'CKK_EC', CKA_TOKEN: true } as const
  const privateKey = right(
    await settled(
      application.createKey(
        { ...kind, CKA_CLASS: 'CKO_PRIVATE_KEY', CKA_SIGN: true },
        ecPkcs8('secp256r1', scalar),
        TOKEN,
      ),
    ),
  )
  const publicKey = right(
    await settled(
      application.createKey(
        { ...kind, CKA_CLASS: 'CKO_PUBLIC_KEY', CKA_VERIFY: true },
        ecSpki('secp256r1', point),
        TOKEN,
      ),
    ),
  )
  t.is(privateKey.attributes.CKA_EC_POINT, publicKey.attributes.CKA_EC_POINT)
  t.is(privateKey.attributes.CKA_CHECK_VALUE, publicKey.attributes.CKA_CHECK_VALUE)
  t.is(privateKey.attributes.CKA_EC_PARAMS, toBase64(ecParams('secp256r1')))
  const signature = right(await settled(application.sign(privateKey.handle, ECDSA, BLOCK)))
  t.deepEqual(await settled(application.verify(publicKey.handle, ECDSA, BLOCK, signature)), E.right(undefined))
  t.is(digests(cluster), 1)
  await cluster.close()
})

const pointOf = ({ attributes }: KeyView): Uint8Array =>
  ecPointOf(fromBase64(attributes.CKA_EC_POINT ?? toBase64(new Uint8Array(0)))) ?? new Uint8Array(0)

test('two sides of a key agreement derive the same key', async (t) => {
  const cluster = await realCluster()
  const { settled } = cluster
  const application = await cluster.loggedIn()
  const pair = () =>
    application.generateKeyPair(
      { CKA_TOKEN: true, CKA_EC_PARAMS: toBase64(ecParams('secp256r1')) },
      { CKA_TOKEN: true, CKA_DERIVE: true },
      { mechanism: CKM.CKM_EC_KEY_PAIR_GEN, tag: 0 },
    )
  const [mine, theirs] = [right(await settled(pair())), right(await settled(pair()))]
  const agree = (own: KeyView, other: KeyView) => {
    const parameter = {
      _tag: 'ecdh',
      kdf: CKD.CKD_SHA256_KDF,
      sharedData: new Uint8Array(0),
      publicData: pointOf(other),
    } as const
    const mechanism = { type: CKM.CKM_ECDH1_DERIVE, parameter }
    return application.deriveKey(own.handle, mechanism, { ...DATA_KEY, CKA_VALUE_LEN: 32 }, TOKEN)
  }
  const first = right(await settled(agree(mine.privateKey, theirs.publicKey)))
  const second = right(await settled(agree(theirs.privateKey, mine.publicKey)))
  t.is(first.attributes.CKA_CHECK_VALUE, second.attributes.CKA_CHECK_VALUE)
  t.like(first.attributes, { CKA_LOCAL: true, CKA_SENSITIVE: true, CKA_ALWAYS_SENSITIVE: true })
  await cluster.close()
})

test('a token copy of a session key outlives the session', async (t) => {
  const cluster = await realCluster()
  const { settled } = cluster
  const application = await cluster.loggedIn()
  const original = await makeAes(cluster, application, { CKA_ENCRYPT: true, CKA_DECRYPT: true }, 3)
  const ciphertext = right(await settled(application.encrypt(original.handle, ECB, BLOCK)))
  const copy = right(await settled(application.copyKey(original.handle, { CKA_TOKEN: true }, TOKEN)))
  await settled(application.endTag(3))
  t.deepEqual(await settled(application.decrypt(copy.handle, ECB, ciphertext)), E.right(BLOCK))
  t.is(copy.attributes.CKA_LOCAL, true)
  t.is(digests(cluster), 1)
  await cluster.close()
})

test('a session key that becomes a token key keeps its handle, and is on all HSMs', async (t) => {
  const cluster = await realCluster()
  const { settled } = cluster
  const application = await cluster.loggedIn()
  const { handle } = await makeAes(cluster, application, { CKA_ENCRYPT: true }, 3)
  const ciphertext = right(await settled(application.encrypt(handle, ECB, BLOCK)))
  for (let i = 0; i < 2; i += 1) {
    t.deepEqual(await settled(application.changeKey(handle, { token: true })), E.right(undefined))
  }
  await settled(application.endTag(3))
  t.is(right(await settled(application.getKey(handle))).attributes.CKA_TOKEN, true)
  for (let i = 0; i < 3; i += 1)
    t.deepEqual(await settled(application.encrypt(handle, ECB, BLOCK)), E.right(ciphertext))
  t.is(digests(cluster), 1)
  await cluster.close()
})

test('the attributes of a session key change by the rules for token keys', async (t) => {
  const cluster = await realCluster()
  const { settled } = cluster
  const application = await cluster.loggedIn()
  const { handle } = await makeAes(cluster, application, { CKA_ENCRYPT: false }, 3)
  const set = (attributes: Readonly<Record<string, boolean>>) => settled(application.changeKey(handle, { attributes }))
  right(await set({ CKA_ENCRYPT: true, CKA_EXTRACTABLE: false }))
  t.true(E.isRight(await settled(application.encrypt(handle, ECB, BLOCK))))
  t.like(await set({ CKA_EXTRACTABLE: true }), { left: { _tag: 'CKR_ATTRIBUTE_READ_ONLY' } })
  await settled(application.endTag(3))
  t.true(E.isLeft(await settled(application.getKey(handle))))
  await cluster.close()
})

test('Ed25519, ML-DSA and 3DES keys are generated and work on all HSMs', async (t) => {
  const cluster = await realCluster()
  const { settled } = cluster
  const application = await cluster.loggedIn()
  const pairs = [
    { type: CKM.CKM_EC_KEY_PAIR_GEN, signing: CKM.CKM_CLOUDHSM_EDDSA, CKA_EC_PARAMS: toBase64(ed25519Params()) },
    {
      type: CKM.CKM_CLOUDHSM_ML_DSA_KEY_PAIR_GEN,
      signing: CKM.CKM_CLOUDHSM_ML_DSA,
      CKA_CLOUDHSM_PARAMETER_SET: CKP.CKP_CLOUDHSM_ML_DSA_44,
    },
  ]
  for (const { type, signing, ...parameters } of pairs) {
    const { publicKey, privateKey } = right(
      await settled(
        application.generateKeyPair(
          { CKA_TOKEN: true, CKA_VERIFY: true, ...parameters },
          { CKA_TOKEN: true, CKA_SIGN: true },
          { mechanism: type, tag: 0 },
        ),
      ),
    )
    const mechanism = { type: signing, parameter: NO_PARAMETER }
    for (let i = 0; i < 3; i += 1) {
      const signature = right(await settled(application.sign(privateKey.handle, mechanism, BLOCK)))
      t.deepEqual(await settled(application.verify(publicKey.handle, mechanism, BLOCK, signature)), E.right(undefined))
    }
  }
  const triple = right(
    await settled(
      application.generateKey({ CKA_TOKEN: true, CKA_ENCRYPT: true }, { mechanism: CKM.CKM_DES3_KEY_GEN, tag: 0 }),
    ),
  )
  t.is(triple.attributes.CKA_VALUE_LEN, 24)
  const des = { type: CKM.CKM_DES3_ECB, parameter: NO_PARAMETER }
  t.true(E.isRight(await settled(application.encrypt(triple.handle, des, BLOCK))))
  await cluster.close()
})

test('an HSM in FIPS mode refuses an RSA private key of 1,024 bits', async (t) => {
  const cluster = await realCluster(undefined, undefined, undefined, undefined, 'FIPS')
  const application = await cluster.loggedIn()
  const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 1024 })
  const value = Uint8Array.from(privateKey.export({ type: 'pkcs8', format: 'der' }))
  const template = { CKA_CLASS: 'CKO_PRIVATE_KEY', CKA_KEY_TYPE: 'CKK_RSA', CKA_TOKEN: true } as const
  t.like(await cluster.settled(application.createKey(template, value, TOKEN)), {
    left: { _tag: 'CKR_ATTRIBUTE_VALUE_INVALID' },
  })
  await cluster.close()
})
