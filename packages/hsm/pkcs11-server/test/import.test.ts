import {
  createDecipheriv,
  createPublicKey,
  generateKeyPairSync,
  type KeyObject,
  verify,
  type webcrypto,
} from 'node:crypto'
import test, { type ExecutionContext } from 'ava'
import { ecParams, ecPointAttribute, ed25519Params, ed25519Spki } from '@hsmlab/crypto'
import { CKA, CKK, CKM, CKO, type CkaName } from '@hsmlab/pkcs11'
import type { Attribute } from '../src/attribute.ts'
import { attribute, code, done, plain, program, ROOM, text, valuesOf } from './support/program.ts'

type Running = Awaited<ReturnType<typeof program>>

const bytes = (base64url: string | undefined): Uint8Array => new Uint8Array(Buffer.from(base64url ?? '', 'base64url'))
const object = (keyClass: number, keyType: number, ...more: ReadonlyArray<Attribute>): ReadonlyArray<Attribute> => [
  attribute('CKA_CLASS', keyClass),
  attribute('CKA_KEY_TYPE', keyType),
  ...more,
]
const without = (template: ReadonlyArray<Attribute>, ...names: ReadonlyArray<CkaName>): ReadonlyArray<Attribute> =>
  template.filter(({ type }) => !names.some((name) => CKA[name] === type))

const CRT = ['CKA_PRIME_1', 'CKA_PRIME_2', 'CKA_EXPONENT_1', 'CKA_EXPONENT_2', 'CKA_COEFFICIENT'] as const

const rsaPrivate = ({ n, e, d, p, q, dp, dq, qi }: webcrypto.JsonWebKey) =>
  object(
    CKO.CKO_PRIVATE_KEY,
    CKK.CKK_RSA,
    attribute('CKA_MODULUS', bytes(n)),
    attribute('CKA_PUBLIC_EXPONENT', bytes(e)),
    attribute('CKA_PRIVATE_EXPONENT', bytes(d)),
    attribute('CKA_PRIME_1', bytes(p)),
    attribute('CKA_PRIME_2', bytes(q)),
    attribute('CKA_EXPONENT_1', bytes(dp)),
    attribute('CKA_EXPONENT_2', bytes(dq)),
    attribute('CKA_COEFFICIENT', bytes(qi)),
    attribute('CKA_SIGN', true),
  )

const jwk = (key: KeyObject): webcrypto.JsonWebKey => key.export({ format: 'jwk' })

const signedBy = async (t: ExecutionContext, { p11, session }: Running, type: number, key: number) => {
  await done(t, p11.C_SignInit(session, plain(type), key))
  const signature = await done(t, p11.C_Sign(session, text('a message'), ROOM))
  return typeof signature === 'number' ? t.fail('there was room enough') : signature
}

test('an imported AES key encrypts, and has CKA_LOCAL false', async (t) => {
  const running = await program(t)
  const { p11, session } = running
  // FIPS 197 appendix C.1.
  const value = Uint8Array.from({ length: 16 }, (_, i) => i)
  const template = object(
    CKO.CKO_SECRET_KEY,
    CKK.CKK_AES,
    attribute('CKA_VALUE', value),
    attribute('CKA_ENCRYPT', true),
  )
  const key = await done(t, p11.C_CreateObject(session, template))
  await done(t, p11.C_EncryptInit(session, plain(CKM.CKM_AES_ECB), key))
  const block = Uint8Array.from({ length: 16 }, (_, i) => i * 0x11)
  const ciphertext = await done(t, p11.C_Encrypt(session, block, ROOM))
  t.is(Buffer.from(ciphertext as Uint8Array).toString('hex'), '69c4e0d86a7b0430d8cdb78070b4c55a')
  const names: ReadonlyArray<CkaName> = ['CKA_LOCAL', 'CKA_VALUE_LEN', 'CKA_SENSITIVE', 'CKA_SIGN', 'CKA_TOKEN']
  t.deepEqual(await valuesOf(t, running, key, names), [false, 16, true, false, false])
})

test('an imported EC pair signs and verifies', async (t) => {
  const running = await program(t)
  const { p11, session } = running
  for (const [curve, name] of [
    ['secp256r1', 'P-256'],
    ['secp521r1', 'P-521'],
  ] as const) {
    const pair = generateKeyPairSync('ec', { namedCurve: name })
    const { x, y, d } = jwk(pair.privateKey)
    const parameters = attribute('CKA_EC_PARAMS', ecParams(curve))
    const point = ecPointAttribute(Uint8Array.of(4, ...bytes(x), ...bytes(y)))
    const ofPrivate = [parameters, attribute('CKA_VALUE', bytes(d)), attribute('CKA_SIGN', true)]
    const ofPublic = [parameters, attribute('CKA_EC_POINT', point), attribute('CKA_VERIFY', true)]
    const key = await done(t, p11.C_CreateObject(session, object(CKO.CKO_PRIVATE_KEY, CKK.CKK_EC, ...ofPrivate)))
    const signature = await signedBy(t, running, CKM.CKM_ECDSA_SHA512, key)
    t.true(verify('sha512', text('a message'), { key: pair.publicKey, dsaEncoding: 'ieee-p1363' }, signature))
    const other = await done(t, p11.C_CreateObject(session, object(CKO.CKO_PUBLIC_KEY, CKK.CKK_EC, ...ofPublic)))
    await done(t, p11.C_VerifyInit(session, plain(CKM.CKM_ECDSA_SHA512), other))
    t.is(await code(p11.C_Verify(session, text('a message'), signature)), 'CKR_OK')
  }
})

test('an RSA key can be imported with all components, or with only the modulus and both exponents', async (t) => {
  const running = await program(t)
  const { p11, session } = running
  const pair = generateKeyPairSync('rsa', { modulusLength: 2048 })
  const whole = rsaPrivate(jwk(pair.privateKey))
  for (const template of [whole, without(whole, ...CRT), without(whole, 'CKA_PRIME_1', 'CKA_COEFFICIENT')]) {
    const key = await done(t, p11.C_CreateObject(session, template))
    t.true(
      verify('sha256', text('a message'), pair.publicKey, await signedBy(t, running, CKM.CKM_SHA256_RSA_PKCS, key)),
    )
  }
  const { n, e } = jwk(pair.publicKey)
  const numbers = [attribute('CKA_MODULUS', bytes(n)), attribute('CKA_PUBLIC_EXPONENT', bytes(e))]
  const template = object(CKO.CKO_PUBLIC_KEY, CKK.CKK_RSA, ...numbers)
  const publicKey = await done(t, p11.C_CreateObject(session, template))
  t.deepEqual(await valuesOf(t, running, publicKey, ['CKA_MODULUS_BITS', 'CKA_MODULUS']), [2048, bytes(n)])
})

test('an imported private key is wrapped as the identical PKCS#8', async (t) => {
  const { p11, session } = await program(t)
  const value = new Uint8Array(32).fill(9)
  const wraps = [attribute('CKA_VALUE', value), attribute('CKA_WRAP', true)]
  const wrapping = await done(t, p11.C_CreateObject(session, object(CKO.CKO_SECRET_KEY, CKK.CKK_AES, ...wraps)))
  const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 })
  const key = await done(t, p11.C_CreateObject(session, without(rsaPrivate(jwk(privateKey)), ...CRT)))
  const mechanism = plain(CKM.CKM_CLOUDHSM_AES_KEY_WRAP_ZERO_PAD)
  const wrapped = await done(t, p11.C_WrapKey(session, mechanism, wrapping, key, ROOM))
  const decipher = createDecipheriv('id-aes256-wrap-pad', value, Buffer.from('a65959a6', 'hex'))
  const pkcs8 = Buffer.concat([decipher.update(wrapped as Uint8Array), decipher.final()])
  const { d } = jwk(privateKey)
  t.true(pkcs8.includes(Buffer.from(d ?? '', 'base64url')))
  const again = createPublicKey({ key: pkcs8, format: 'der', type: 'pkcs8' } as never)
  t.deepEqual(jwk(again), jwk(createPublicKey(privateKey)))
})

test('invalid key material is refused', async (t) => {
  const { p11, session } = await program(t)
  const create = (template: ReadonlyArray<Attribute>) => code(p11.C_CreateObject(session, template))
  const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 })
  const rsa = rsaPrivate(jwk(privateKey))
  const with7 = (name: CkaName) => [...without(rsa, name), attribute(name, Uint8Array.of(7))]
  t.is(await create([]), 'CKR_TEMPLATE_INCOMPLETE')
  t.is(await create(without(rsa, 'CKA_PRIVATE_EXPONENT')), 'CKR_TEMPLATE_INCOMPLETE')
  t.is(await create(with7('CKA_PRIVATE_EXPONENT')), 'CKR_ATTRIBUTE_VALUE_INVALID')
  t.is(await create(with7('CKA_PRIME_1')), 'CKR_ATTRIBUTE_VALUE_INVALID')
  t.is(await create(with7('CKA_COEFFICIENT')), 'CKR_ATTRIBUTE_VALUE_INVALID')
  t.is(await create(without(with7('CKA_PRIVATE_EXPONENT'), ...CRT)), 'CKR_ATTRIBUTE_VALUE_INVALID')
  t.is(await create(object(CKO.CKO_SECRET_KEY, CKK.CKK_AES)), 'CKR_TEMPLATE_INCOMPLETE')
  const short = attribute('CKA_VALUE', new Uint8Array(15))
  t.is(await create(object(CKO.CKO_SECRET_KEY, CKK.CKK_AES, short)), 'CKR_ATTRIBUTE_VALUE_INVALID')
  t.is(await create(object(CKO.CKO_SECRET_KEY, CKK.CKK_RSA, short)), 'CKR_TEMPLATE_INCONSISTENT')
  t.is(await create(object(CKO.CKO_PRIVATE_KEY, CKK.CKK_CLOUDHSM_ML_DSA, short)), 'CKR_TEMPLATE_INCONSISTENT')
  t.is(await create(object(CKO.CKO_DATA, CKK.CKK_AES, short)), 'CKR_TEMPLATE_INCOMPLETE')
  const parameters = attribute('CKA_EC_PARAMS', ecParams('secp256r1'))
  const offCurve = attribute('CKA_EC_POINT', ecPointAttribute(Uint8Array.of(4, ...new Uint8Array(64).fill(5))))
  const stray = object(CKO.CKO_PUBLIC_KEY, CKK.CKK_EC, parameters, offCurve)
  t.is(await create(stray), 'CKR_ATTRIBUTE_VALUE_INVALID')
})

test('an Ed25519 pair is imported from its seed and point, and is recognized by its curve', async (t) => {
  const running = await program(t)
  const { p11, session } = running
  const { d, x } = jwk(generateKeyPairSync('ed25519').privateKey)
  const parameters = attribute('CKA_EC_PARAMS', ed25519Params())
  const seed = [parameters, attribute('CKA_VALUE', bytes(d)), attribute('CKA_SIGN', true)]
  const key = await done(t, p11.C_CreateObject(session, object(CKO.CKO_PRIVATE_KEY, CKK.CKK_EC, ...seed)))
  t.is(await code(p11.C_SignInit(session, plain(CKM.CKM_ECDSA), key)), 'CKR_KEY_TYPE_INCONSISTENT')
  const point = [parameters, attribute('CKA_EC_POINT', ecPointAttribute(bytes(x)))]
  const publicKey = await done(t, p11.C_CreateObject(session, object(CKO.CKO_PUBLIC_KEY, CKK.CKK_EC, ...point)))
  t.deepEqual(await valuesOf(t, running, publicKey, ['CKA_EC_POINT']), [ed25519Spki(bytes(x))])
})

test('an RSA key of an unsupported size is refused with the return values of Client SDK 5.18', async (t) => {
  const { p11, session } = await program(t)
  for (const bits of [1024, 1536, 6144, 8192]) {
    const numbers = [
      attribute('CKA_MODULUS', new Uint8Array(bits / 8).fill(255)),
      attribute('CKA_PUBLIC_EXPONENT', Uint8Array.of(1, 0, 1)),
    ]
    const key = object(
      CKO.CKO_PRIVATE_KEY,
      CKK.CKK_RSA,
      ...numbers,
      attribute('CKA_PRIVATE_EXPONENT', Uint8Array.of(7)),
    )
    const message = `The RSA key has a modulus of ${bits} bits; an HSM takes 2048 to 4096 bits, in steps of 256.`
    t.like(await p11.C_CreateObject(session, key), { left: { _tag: 'CKR_FUNCTION_FAILED', message } })
    t.is(
      await code(p11.C_CreateObject(session, object(CKO.CKO_PUBLIC_KEY, CKK.CKK_RSA, ...numbers))),
      'CKR_ATTRIBUTE_VALUE_INVALID',
    )
  }
})
