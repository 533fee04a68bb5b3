import test, { type ExecutionContext } from 'ava'
import { ed25519Params } from '@hsmlab/crypto'
import { CKK, CKM, CKP, type CkpName } from '@hsmlab/pkcs11'
import type { CallMechanism } from '../src/call-mechanism.ts'
import { attribute, code, done, generateAes, plain, program, ROOM, text, valuesOf } from './support/program.ts'

type Running = Awaited<ReturnType<typeof program>>

/** Signs in single-part or multi-part mode, verifies in single-part mode, and returns the signature's length. */
const signAndVerify = async (
  t: ExecutionContext,
  { p11, session }: Running,
  mechanism: CallMechanism,
  { privateKey, publicKey }: Readonly<{ privateKey: number; publicKey: number }>,
  parts: ReadonlyArray<Uint8Array>,
) => {
  await done(t, p11.C_SignInit(session, mechanism, privateKey))
  const message = new Uint8Array(Buffer.concat(parts))
  if (parts.length > 1) for (const part of parts) await done(t, p11.C_SignUpdate(session, part))
  const whole = parts.length === 1
  const length = Number(
    await done(t, whole ? p11.C_Sign(session, message, undefined) : p11.C_SignFinal(session, undefined)),
  )
  const signature = await done(t, whole ? p11.C_Sign(session, message, length) : p11.C_SignFinal(session, length))
  if (typeof signature === 'number') return t.fail('there was room enough')
  await done(t, p11.C_VerifyInit(session, mechanism, publicKey))
  t.is(await code(p11.C_Verify(session, message, signature)), 'CKR_OK')
  await done(t, p11.C_VerifyInit(session, mechanism, publicKey))
  t.is(await code(p11.C_Verify(session, text('another'), signature)), 'CKR_SIGNATURE_INVALID')
  t.is(signature.length, length)
  return length
}

test('Ed25519 is single-part only, and Ed25519ph signs multi-part messages of any length', async (t) => {
  const running = await program(t, {}, { mode: 'NON_FIPS' })
  const { p11, session } = running
  const pair = await done(
    t,
    p11.C_GenerateKeyPair(
      session,
      plain(CKM.CKM_EC_KEY_PAIR_GEN),
      [attribute('CKA_EC_PARAMS', ed25519Params()), attribute('CKA_VERIFY', true)],
      [attribute('CKA_SIGN', true)],
    ),
  )
  const pure = plain(CKM.CKM_CLOUDHSM_EDDSA)
  const prehashed: CallMechanism = {
    type: CKM.CKM_CLOUDHSM_EDDSA,
    parameter: { _tag: 'eddsa', prehash: true, context: new Uint8Array(0) },
  }
  t.is(await signAndVerify(t, running, pure, pair, [text('a message')]), 64)
  t.is(await signAndVerify(t, running, prehashed, pair, [text('a message')]), 64)
  t.is(await signAndVerify(t, running, prehashed, pair, [new Uint8Array(20_000), text('and more')]), 64)
  await done(t, p11.C_SignInit(session, pure, pair.privateKey))
  t.is(await code(p11.C_SignUpdate(session, text('part'))), 'CKR_MECHANISM_INVALID')
  await done(t, p11.C_SignInit(session, pure, pair.privateKey))
  t.is(await code(p11.C_Sign(session, new Uint8Array(16_001), ROOM)), 'CKR_DATA_LEN_RANGE')
})

for (const [name, length] of [
  ['CKP_CLOUDHSM_ML_DSA_44', 2420],
  ['CKP_CLOUDHSM_ML_DSA_65', 3309],
  ['CKP_CLOUDHSM_ML_DSA_87', 4627],
] as const satisfies ReadonlyArray<readonly [CkpName, number]>) {
  test(`keys of ${name} sign and verify`, async (t) => {
    const running = await program(t, {}, { mode: 'NON_FIPS' })
    const { p11, session } = running
    const parameterSet = attribute('CKA_CLOUDHSM_PARAMETER_SET', CKP[name])
    const generation = plain(CKM.CKM_CLOUDHSM_ML_DSA_KEY_PAIR_GEN)
    const [ofPublic, ofPrivate] = [[parameterSet, attribute('CKA_VERIFY', true)], [attribute('CKA_SIGN', true)]]
    const pair = await done(t, p11.C_GenerateKeyPair(session, generation, ofPublic, ofPrivate))
    t.is(await signAndVerify(t, running, plain(CKM.CKM_CLOUDHSM_ML_DSA), pair, [text('a message')]), length)
    const values = await valuesOf(t, running, pair.privateKey, ['CKA_KEY_TYPE', 'CKA_CLOUDHSM_PARAMETER_SET'])
    t.deepEqual(values, [CKK.CKK_CLOUDHSM_ML_DSA, CKP[name]])
    const withCurve = p11.C_GenerateKeyPair(
      session,
      generation,
      [...ofPublic, attribute('CKA_DERIVE', true)],
      ofPrivate,
    )
    t.is(await code(withCurve), 'CKR_TEMPLATE_INCONSISTENT')
    t.is(await code(p11.C_GenerateKeyPair(session, generation, [], ofPrivate)), 'CKR_TEMPLATE_INCOMPLETE')
  })
}

test('3DES encrypts in single-part and multi-part mode outside FIPS mode', async (t) => {
  const running = await program(t, {}, { mode: 'NON_FIPS' })
  const { p11, session } = running
  const template = [attribute('CKA_ENCRYPT', true), attribute('CKA_DECRYPT', true)]
  const key = await done(t, p11.C_GenerateKey(session, plain(CKM.CKM_DES3_KEY_GEN), template))
  const iv = new Uint8Array(8).fill(3)
  const mechanism: CallMechanism = { type: CKM.CKM_DES3_CBC_PAD, parameter: { _tag: 'iv', iv } }
  await done(t, p11.C_EncryptInit(session, mechanism, key))
  const ciphertext = (await done(t, p11.C_Encrypt(session, text('eleven char'), ROOM))) as Uint8Array
  t.is(ciphertext.length, 16)
  await done(t, p11.C_DecryptInit(session, mechanism, key))
  const parts = [
    await done(t, p11.C_DecryptUpdate(session, ciphertext.slice(0, 9), ROOM)),
    await done(t, p11.C_DecryptUpdate(session, ciphertext.slice(9), ROOM)),
    await done(t, p11.C_DecryptFinal(session, ROOM)),
  ]
  t.is(Buffer.concat(parts as ReadonlyArray<Uint8Array>).toString(), 'eleven char')
  const long = { ...mechanism, parameter: { _tag: 'iv', iv: new Uint8Array(16) } } as const
  t.is(await code(p11.C_EncryptInit(session, long, key)), 'CKR_MECHANISM_PARAM_INVALID')
})

test('3DES keys cannot be generated in FIPS mode', async (t) => {
  const { p11, session } = await program(t)
  t.is(await code(p11.C_GenerateKey(session, plain(CKM.CKM_DES3_KEY_GEN), [])), 'CKR_FUNCTION_FAILED')
})

test('an Ed25519 key is an EC key with its SubjectPublicKeyInfo as the point, and is refused in FIPS mode', async (t) => {
  const make = ({ p11, session }: Running) => {
    const params = attribute('CKA_EC_PARAMS', ed25519Params())
    return p11.C_GenerateKeyPair(session, plain(CKM.CKM_EC_KEY_PAIR_GEN), [params], [])
  }
  const running = await program(t, {}, { mode: 'NON_FIPS' })
  const { publicKey } = await done(t, make(running))
  const [type, point, isPrivate] = await valuesOf(t, running, publicKey, [
    'CKA_KEY_TYPE',
    'CKA_EC_POINT',
    'CKA_PRIVATE',
  ])
  t.deepEqual([type, isPrivate], [CKK.CKK_EC, true])
  // RFC 8410 §4: the header of an Ed25519 key, and 32 bytes.
  t.regex(Buffer.from(point as Uint8Array).toString('hex'), /302a300506032b6570032100[0-9a-f]{64}$/)
  t.is(await code(make(await program(t))), 'CKR_ATTRIBUTE_VALUE_INVALID')
})

test('AES keys compute multi-part MACs', async (t) => {
  const running = await program(t)
  const { p11, session } = running
  const key = await generateAes(t, p11, session)
  const pair = { privateKey: key, publicKey: key }
  const mechanism = plain(CKM.CKM_AES_CMAC)
  t.is(await signAndVerify(t, running, mechanism, pair, [text('a '), text('message')]), 16)
})
