import test, { type ExecutionContext } from 'ava'
import { HASHES } from '@hsmlab/crypto'
import { CKK, CKM, CKO, CKZ } from '@hsmlab/pkcs11'
import type { Attribute } from '../src/attribute.ts'
import type { CallMechanism } from '../src/call-mechanism.ts'
import type { EncryptOutput } from '../src/output.ts'
import {
  attribute,
  code,
  done,
  generateAes,
  generateEc,
  generateRsa,
  generateSecret,
  plain,
  program,
  ROOM,
  text,
  valuesOf,
} from './support/program.ts'

type Running = Awaited<ReturnType<typeof program>>

const NO_PAD = plain(CKM.CKM_CLOUDHSM_AES_KEY_WRAP_NO_PAD)
const ZERO_PAD = plain(CKM.CKM_CLOUDHSM_AES_KEY_WRAP_ZERO_PAD)
const PKCS5_PAD = plain(CKM.CKM_CLOUDHSM_AES_KEY_WRAP_PKCS5_PAD)

const gcm = (type: number, iv: Uint8Array, returnsParameter = false): CallMechanism => ({
  type,
  parameter: { _tag: 'gcm', iv, aad: text('header'), tagBits: 128 },
  returnsParameter,
})
const OAEP: CallMechanism = {
  type: CKM.CKM_RSA_PKCS_OAEP,
  parameter: {
    _tag: 'oaep',
    hash: HASHES['SHA-256'].mechanism,
    mgf: HASHES['SHA-256'].mgf,
    source: CKZ.CKZ_DATA_SPECIFIED,
    sourceData: new Uint8Array(0),
  },
}

const WRAPS = [attribute('CKA_WRAP', true), attribute('CKA_UNWRAP', true)]
const generateWrapping = (t: ExecutionContext, { p11, session }: Running) => generateAes(t, p11, session, 32, WRAPS)

const bytes = (t: ExecutionContext, sealed: EncryptOutput): Uint8Array =>
  sealed instanceof Uint8Array ? sealed : t.fail('there was room enough, and an IV to use')

const AES: ReadonlyArray<Attribute> = [
  attribute('CKA_CLASS', CKO.CKO_SECRET_KEY),
  attribute('CKA_KEY_TYPE', CKK.CKK_AES),
]
const EC_PRIVATE: ReadonlyArray<Attribute> = [
  attribute('CKA_CLASS', CKO.CKO_PRIVATE_KEY),
  attribute('CKA_KEY_TYPE', CKK.CKK_EC),
  attribute('CKA_SIGN', true),
]

for (const [name, mechanism] of [
  ['CKM_CLOUDHSM_AES_KEY_WRAP_NO_PAD', NO_PAD],
  ['CKM_CLOUDHSM_AES_KEY_WRAP_ZERO_PAD', ZERO_PAD],
  ['CKM_CLOUDHSM_AES_KEY_WRAP_PKCS5_PAD', PKCS5_PAD],
  ['CKM_AES_GCM', gcm(CKM.CKM_AES_GCM, new Uint8Array(12).fill(7))],
  ['CKM_CLOUDHSM_AES_GCM', gcm(CKM.CKM_CLOUDHSM_AES_GCM, new Uint8Array(0))],
] as const) {
  test(`an AES key can be wrapped and unwrapped with ${name}`, async (t) => {
    const running = await program(t)
    const { p11, session } = running
    const wrapping = await generateWrapping(t, running)
    const key = await generateAes(t, p11, session, 16)
    const length = Number(await done(t, p11.C_WrapKey(session, mechanism, wrapping, key, undefined)))
    t.is(Number(await done(t, p11.C_WrapKey(session, mechanism, wrapping, key, length - 1))), length)
    const wrapped = bytes(t, await done(t, p11.C_WrapKey(session, mechanism, wrapping, key, length)))
    t.is(wrapped.length, length)
    const again = await done(t, p11.C_UnwrapKey(session, mechanism, wrapping, wrapped, AES))
    t.not(again, key)
    const names = ['CKA_VALUE_LEN', 'CKA_CHECK_VALUE'] as const
    t.deepEqual(await valuesOf(t, running, again, names), await valuesOf(t, running, key, names))
    t.deepEqual(await valuesOf(t, running, again, ['CKA_LOCAL', 'CKA_SIGN', 'CKA_EXTRACTABLE']), [false, false, true])
  })
}

test('an RSA pair wraps and unwraps an AES key', async (t) => {
  const running = await program(t)
  const { p11, session } = running
  const { publicKey, privateKey } = await generateRsa(t, p11, session, WRAPS)
  const key = await generateAes(t, p11, session)
  const wrapped = bytes(t, await done(t, p11.C_WrapKey(session, OAEP, publicKey, key, ROOM)))
  const again = await done(t, p11.C_UnwrapKey(session, OAEP, privateKey, wrapped, AES))
  t.deepEqual(
    await valuesOf(t, running, again, ['CKA_CHECK_VALUE']),
    await valuesOf(t, running, key, ['CKA_CHECK_VALUE']),
  )
})

test('an unwrapped private key signs', async (t) => {
  const running = await program(t)
  const { p11, session } = running
  const wrapping = await generateWrapping(t, running)
  const { publicKey, privateKey } = await generateEc(t, p11, session)
  const wrapped = bytes(t, await done(t, p11.C_WrapKey(session, ZERO_PAD, wrapping, privateKey, ROOM)))
  const again = await done(t, p11.C_UnwrapKey(session, ZERO_PAD, wrapping, wrapped, EC_PRIVATE))
  await done(t, p11.C_SignInit(session, plain(CKM.CKM_ECDSA_SHA256), again))
  const signature = bytes(t, await done(t, p11.C_Sign(session, text('m'), ROOM)))
  await done(t, p11.C_VerifyInit(session, plain(CKM.CKM_ECDSA_SHA256), publicKey))
  t.is(await code(p11.C_Verify(session, text('m'), signature)), 'CKR_OK')
})

test('the HSM generates the IV of CKM_AES_GCM if the wire protocol can return it', async (t) => {
  const running = await program(t)
  const { p11, session } = running
  const wrapping = await generateWrapping(t, running)
  const key = await generateAes(t, p11, session)
  const asking = gcm(CKM.CKM_AES_GCM, new Uint8Array(12), true)
  const length = Number(await done(t, p11.C_WrapKey(session, asking, wrapping, key, undefined)))
  t.is(length, 32 + 16)
  const wrapped = await done(t, p11.C_WrapKey(session, asking, wrapping, key, length))
  if (typeof wrapped === 'number' || wrapped instanceof Uint8Array) return t.fail('there is an IV')
  t.is(wrapped.bytes.length, length)
  const again = p11.C_UnwrapKey(session, gcm(CKM.CKM_AES_GCM, wrapped.iv), wrapping, wrapped.bytes, AES)
  t.is(await code(again), 'CKR_OK')
  const own = gcm(CKM.CKM_AES_GCM, new Uint8Array(12).fill(7), true)
  t.is(await code(p11.C_WrapKey(session, own, wrapping, key, ROOM)), 'CKR_MECHANISM_PARAM_INVALID')
})

test('C_WrapKey reports which key is unsuitable and why', async (t) => {
  const running = await program(t)
  const { p11, session } = running
  const wrapping = await generateWrapping(t, running)
  const { publicKey, privateKey } = await generateEc(t, p11, session)
  const key = await generateAes(t, p11, session)
  const locked = await generateAes(t, p11, session, 32, [attribute('CKA_EXTRACTABLE', false)])
  const wrap = (mechanism: CallMechanism | undefined, by: number, payload: number) =>
    code(p11.C_WrapKey(session, mechanism, by, payload, ROOM))
  t.is(await wrap(undefined, wrapping, key), 'CKR_ARGUMENTS_BAD')
  t.is(await wrap(plain(CKM.CKM_AES_ECB), wrapping, key), 'CKR_MECHANISM_INVALID')
  t.is(await wrap(NO_PAD, 1, key), 'CKR_WRAPPING_KEY_HANDLE_INVALID')
  t.is(await wrap(NO_PAD, publicKey, key), 'CKR_WRAPPING_KEY_TYPE_INCONSISTENT')
  t.is(await wrap(NO_PAD, key, wrapping), 'CKR_KEY_FUNCTION_NOT_PERMITTED')
  t.is(await wrap(NO_PAD, wrapping, 1), 'CKR_KEY_HANDLE_INVALID')
  t.is(await wrap(NO_PAD, wrapping, publicKey), 'CKR_KEY_NOT_WRAPPABLE')
  t.is(await wrap(NO_PAD, wrapping, locked), 'CKR_KEY_UNEXTRACTABLE')
  t.is(await code(p11.C_UnwrapKey(session, NO_PAD, 1, text(''), AES)), 'CKR_UNWRAPPING_KEY_HANDLE_INVALID')
  const byPrivate = p11.C_UnwrapKey(session, NO_PAD, privateKey, text(''), AES)
  t.is(await code(byPrivate), 'CKR_UNWRAPPING_KEY_TYPE_INCONSISTENT')
})

test('C_UnwrapKey refuses an incomplete template or a damaged wrapped key', async (t) => {
  const running = await program(t)
  const { p11, session } = running
  const wrapping = await generateWrapping(t, running)
  const key = await generateAes(t, p11, session)
  const wrapped = bytes(t, await done(t, p11.C_WrapKey(session, NO_PAD, wrapping, key, ROOM)))
  const unwrap = (from: Uint8Array, template: ReadonlyArray<Attribute>) =>
    code(p11.C_UnwrapKey(session, NO_PAD, wrapping, from, template))
  t.is(await unwrap(wrapped, []), 'CKR_TEMPLATE_INCOMPLETE')
  t.is(await unwrap(wrapped, AES.slice(0, 1)), 'CKR_TEMPLATE_INCOMPLETE')
  t.is(await unwrap(wrapped, [...AES, attribute('CKA_VALUE_LEN', 32)]), 'CKR_ATTRIBUTE_TYPE_INVALID')
  t.is(await unwrap(wrapped, [...AES, attribute('CKA_LOCAL', true)]), 'CKR_ATTRIBUTE_READ_ONLY')
  t.is(await unwrap(wrapped, EC_PRIVATE), 'CKR_WRAPPED_KEY_INVALID')
  t.is(await unwrap(wrapped.slice(1), AES), 'CKR_WRAPPED_KEY_LEN_RANGE')
  t.is(
    await unwrap(
      wrapped.map((byte) => byte ^ 1),
      AES,
    ),
    'CKR_WRAPPED_KEY_INVALID',
  )
  t.is(await unwrap(wrapped, AES), 'CKR_OK')
})

const template = (name: 'CKA_WRAP_TEMPLATE' | 'CKA_UNWRAP_TEMPLATE', ...attributes: ReadonlyArray<Attribute>) =>
  attribute(name, { _tag: 'template', attributes })

test('wrap and unwrap templates restrict which keys are wrapped, and set the attributes of unwrapped keys', async (t) => {
  const running = await program(t)
  const { p11, session } = running
  const blue = attribute('CKA_LABEL', text('blue'))
  const locked = attribute('CKA_EXTRACTABLE', false)
  const templates = [template('CKA_WRAP_TEMPLATE', blue), template('CKA_UNWRAP_TEMPLATE', locked)]
  const wrapping = await generateAes(t, p11, session, 32, [...WRAPS, ...templates])
  const fitting = await generateAes(t, p11, session, 32, [blue])
  const other = await generateAes(t, p11, session)
  t.not(await code(p11.C_WrapKey(session, NO_PAD, wrapping, other, ROOM)), 'CKR_OK')
  const wrapped = bytes(t, await done(t, p11.C_WrapKey(session, NO_PAD, wrapping, fitting, ROOM)))
  const again = await done(t, p11.C_UnwrapKey(session, NO_PAD, wrapping, wrapped, AES))
  t.deepEqual(await valuesOf(t, running, again, ['CKA_EXTRACTABLE']), [false])
  const contrary = [...AES, attribute('CKA_EXTRACTABLE', true)]
  t.is(await code(p11.C_UnwrapKey(session, NO_PAD, wrapping, wrapped, contrary)), 'CKR_TEMPLATE_INCONSISTENT')
  const inner = template('CKA_WRAP_TEMPLATE', template('CKA_WRAP_TEMPLATE', blue))
  const nested = [attribute('CKA_VALUE_LEN', 32), attribute('CKA_WRAP', true), inner]
  t.is(await code(p11.C_GenerateKey(session, plain(CKM.CKM_AES_KEY_GEN), nested)), 'CKR_ATTRIBUTE_VALUE_INVALID')
})

test('the value of an extractable, non-sensitive secret key is readable', async (t) => {
  const running = await program(t)
  const { p11, session, cluster } = running
  const open = await generateAes(t, p11, session, 32, [attribute('CKA_SENSITIVE', false)])
  const [value] = await valuesOf(t, running, open, ['CKA_VALUE'])
  t.true(value instanceof Uint8Array && value.length === 32)
  const asked = cluster.calls.get('revealKey')
  const length = [{ type: 0x11, room: undefined }]
  t.deepEqual(await done(t, p11.C_GetAttributeValue(session, open, length)), {
    attributes: [{ type: 0x11, length: 32, value: undefined }],
    code: 'CKR_OK',
  })
  t.is(cluster.calls.get('revealKey'), asked)
  const secret = await generateSecret(t, p11, session)
  const reading = await done(t, p11.C_GetAttributeValue(session, secret, [{ type: 0x11, room: 32 }]))
  t.is(reading.code, 'CKR_ATTRIBUTE_SENSITIVE')
})
