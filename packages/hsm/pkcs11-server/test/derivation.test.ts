import test, { type ExecutionContext } from 'ava'
import { CKA, CKD, CKK, CKM, CKO, type CkaName } from '@hsmlab/pkcs11'
import type { Attribute } from '../src/attribute.ts'
import type { CallMechanism } from '../src/call-mechanism.ts'
import {
  attribute,
  code,
  done,
  generateAes,
  generateEc,
  program,
  READ_ONLY,
  SLOT,
  valuesOf,
} from './support/program.ts'

type Running = Awaited<ReturnType<typeof program>>

const AES: ReadonlyArray<Attribute> = [
  attribute('CKA_CLASS', CKO.CKO_SECRET_KEY),
  attribute('CKA_KEY_TYPE', CKK.CKK_AES),
  attribute('CKA_VALUE_LEN', 32),
]

const ecdh = (kdf: number, publicData: Uint8Array): CallMechanism => ({
  type: CKM.CKM_ECDH1_DERIVE,
  parameter: { _tag: 'ecdh', kdf, sharedData: new Uint8Array(0), publicData },
})

/** Generates an ECDH key pair, and returns its public point as the peer receives it. */
const partner = async (t: ExecutionContext, running: Running) => {
  const { publicKey, privateKey } = await generateEc(t, running.p11, running.session, 'secp256r1', [
    attribute('CKA_DERIVE', true),
  ])
  const [point] = await valuesOf(t, running, publicKey, ['CKA_EC_POINT'])
  return { publicKey, privateKey, point: point as Uint8Array }
}

test('two parties derive the same key from each other’s points', async (t) => {
  const running = await program(t)
  const { p11, session } = running
  const [one, other] = [await partner(t, running), await partner(t, running)]
  const kdf = CKD.CKD_CLOUDHSM_X963_SHA256_KDF
  const derived = [
    await done(t, p11.C_DeriveKey(session, ecdh(kdf, other.point), one.privateKey, AES)),
    await done(t, p11.C_DeriveKey(session, ecdh(kdf, one.point), other.privateKey, AES)),
  ] as const
  const names: ReadonlyArray<CkaName> = ['CKA_CHECK_VALUE', 'CKA_LOCAL', 'CKA_SENSITIVE', 'CKA_VALUE_LEN']
  const [value, ...flags] = await valuesOf(t, running, derived[0], names)
  t.deepEqual(flags, [true, true, 32])
  t.deepEqual(await valuesOf(t, running, derived[1], ['CKA_CHECK_VALUE']), [value])
})

test('the counter KDF derives equal keys from equal inputs, and different keys from different inputs', async (t) => {
  const running = await program(t)
  const { p11, session } = running
  const base = await generateAes(t, p11, session, 32, [attribute('CKA_DERIVE', true)])
  const derive = async (label: number) => {
    const fields = [
      { _tag: 'counter', widthBits: 32, littleEndian: false },
      { _tag: 'bytes', value: Uint8Array.of(label) },
      { _tag: 'dkm-length', method: 1, widthBits: 32, littleEndian: false },
    ] as const
    const parameter = { _tag: 'counter-kdf', prf: CKM.CKM_SHA512_HMAC, fields } as const
    const key = await done(t, p11.C_DeriveKey(session, { type: CKM.CKM_SP800_108_COUNTER_KDF, parameter }, base, AES))
    return valuesOf(t, running, key, ['CKA_CHECK_VALUE'])
  }
  t.deepEqual(await derive(1), await derive(1))
  t.notDeepEqual(await derive(1), await derive(2))
})

test('a derivation reports errors in its template, key and parameter', async (t) => {
  const running = await program(t)
  const { p11, session } = running
  const { publicKey, privateKey, point } = await partner(t, running)
  const useless = await generateEc(t, p11, session)
  const derive = (mechanism: CallMechanism, key: number, template = AES) =>
    code(p11.C_DeriveKey(session, mechanism, key, template))
  const good = ecdh(CKD.CKD_SHA256_KDF, point)
  const without = (name: CkaName) => AES.filter(({ type }) => type !== CKA[name])
  t.is(await derive(good, privateKey, without('CKA_VALUE_LEN')), 'CKR_TEMPLATE_INCOMPLETE')
  t.is(await derive(good, privateKey, [...AES, attribute('CKA_SENSITIVE', true)]), 'CKR_OK')
  t.is(await derive(good, privateKey, [...AES, attribute('CKA_SENSITIVE', false)]), 'CKR_ATTRIBUTE_VALUE_INVALID')
  t.is(await derive(good, publicKey), 'CKR_KEY_TYPE_INCONSISTENT')
  t.is(await derive(good, useless.privateKey), 'CKR_KEY_FUNCTION_NOT_PERMITTED')
  t.is(await derive(good, 1), 'CKR_KEY_HANDLE_INVALID')
  t.is(
    await derive({ type: CKM.CKM_ECDH1_DERIVE, parameter: { _tag: 'none' } }, privateKey),
    'CKR_MECHANISM_PARAM_INVALID',
  )
  t.is(await derive(ecdh(CKD.CKD_SHA256_KDF, point.slice(3)), privateKey), 'CKR_PUBLIC_KEY_INVALID')
  t.is(await derive(ecdh(CKD.CKD_NULL, point), privateKey), 'CKR_MECHANISM_PARAM_INVALID')
})

test('CKD_NULL is allowed in non-FIPS mode, or when a setting enables it', async (t) => {
  for (const running of [await program(t, {}, { mode: 'NON_FIPS' }), await program(t, { ecdhWithoutKdf: true })]) {
    const { privateKey, point } = await partner(t, running)
    const mechanism = ecdh(CKD.CKD_NULL, point)
    t.is(await code(running.p11.C_DeriveKey(running.session, mechanism, privateKey, AES)), 'CKR_OK')
  }
})

test('a read-only session cannot derive keys', async (t) => {
  const running = await program(t)
  const { privateKey, point } = await partner(t, running)
  const reading = await done(t, running.p11.C_OpenSession(SLOT, READ_ONLY))
  const mechanism = ecdh(CKD.CKD_SHA256_KDF, point)
  t.is(await code(running.p11.C_DeriveKey(reading, mechanism, privateKey, AES)), 'CKR_SESSION_READ_ONLY')
})

test('a derived key can be non-extractable, unless it is the raw secret of ECDH', async (t) => {
  const running = await program(t, { ecdhWithoutKdf: true })
  const { p11, session } = running
  const { privateKey, point } = await partner(t, running)
  const derive = (kdf: number, isExtractable: boolean) =>
    p11.C_DeriveKey(session, ecdh(kdf, point), privateKey, [...AES, attribute('CKA_EXTRACTABLE', isExtractable)])
  const key = await done(t, derive(CKD.CKD_SHA256_KDF, false))
  t.deepEqual(await valuesOf(t, running, key, ['CKA_EXTRACTABLE']), [false])
  t.is(await code(derive(CKD.CKD_NULL, true)), 'CKR_OK')
  t.is(await code(derive(CKD.CKD_NULL, false)), 'CKR_ATTRIBUTE_VALUE_INVALID')
})
