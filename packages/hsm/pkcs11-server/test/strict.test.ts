import test, { type ExecutionContext } from 'ava'
import { ecParams } from '@hsmlab/crypto'
import { CKA, CKC, CKD, CKF, CKG, CKK, CKM, CKO, type CkrName } from '@hsmlab/pkcs11'
import { type Leniency, LENIENT, STRICT, strictnessOf } from '@hsmlab/ports'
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
  READ_ONLY,
  ROOM,
  SLOT,
  text,
  valuesOf,
} from './support/program.ts'

test('in strict mode, and only then, the token lacks CKF_USER_PIN_INITIALIZED', async (t) => {
  const measured = CKF.CKF_RNG | CKF.CKF_LOGIN_REQUIRED | CKF.CKF_TOKEN_INITIALIZED
  for (const strictness of [STRICT, LENIENT]) {
    const { p11 } = await program(t, { strictness })
    const { flags } = await done(t, p11.C_GetTokenInfo(SLOT))
    t.is(flags, strictness === STRICT ? measured : measured | CKF.CKF_USER_PIN_INITIALIZED)
  }
})

test('a public key is hidden without a login only in strict mode', async (t) => {
  for (const strictness of [STRICT, LENIENT]) {
    const { p11, session } = await program(t, { strictness })
    const { publicKey } = await generateEc(t, p11, session)
    await done(t, p11.C_Logout(session))
    await done(t, p11.C_FindObjectsInit(session, []))
    t.deepEqual(await done(t, p11.C_FindObjects(session, 9)), strictness === STRICT ? [] : [publicKey])
    const label = { type: CKA.CKA_LABEL, room: ROOM }
    const read = await code(p11.C_GetAttributeValue(session, publicKey, [label]))
    t.is(read, strictness === STRICT ? 'CKR_OBJECT_HANDLE_INVALID' : 'CKR_OK')
  }
})

test('a key for HMAC with SHA-1 has at most 64 bytes in strict mode, except in Java', async (t) => {
  for (const [settings, bytes, expected] of [
    [{ strictness: STRICT }, 64, 'CKR_OK'],
    [{ strictness: STRICT }, 65, 'CKR_KEY_SIZE_RANGE'],
    [{ strictness: STRICT, isJce: true }, 800, 'CKR_OK'],
    [{}, 800, 'CKR_OK'],
  ] as const) {
    const { p11, session } = await program(t, settings)
    const key = await generateSecret(t, p11, session, bytes)
    t.is(await code(p11.C_SignInit(session, plain(CKM.CKM_SHA_1_HMAC), key)), expected)
  }
})

test('the wrong half of a pair is refused for its class, not for FIPS mode, also in strict mode', async (t) => {
  for (const strictness of [STRICT, LENIENT]) {
    const { p11, session } = await program(t, { strictness })
    const { publicKey, privateKey } = await generateRsa(t, p11, session)
    const pkcs1 = plain(CKM.CKM_RSA_PKCS)
    t.like(await p11.C_EncryptInit(session, pkcs1, privateKey), {
      left: { _tag: 'CKR_KEY_TYPE_INCONSISTENT', cure: 'Use the other half of the pair, the public key.' },
    })
    t.is(await code(p11.C_DecryptInit(session, pkcs1, publicKey)), 'CKR_KEY_TYPE_INCONSISTENT')
    t.is(await code(p11.C_WrapKey(session, pkcs1, privateKey, privateKey, ROOM)), 'CKR_WRAPPING_KEY_TYPE_INCONSISTENT')
  }
})

test('a certificate with CKA_PRIVATE true is refused only in strict mode', async (t) => {
  const template = [
    attribute('CKA_CLASS', CKO.CKO_CERTIFICATE),
    attribute('CKA_CERTIFICATE_TYPE', CKC.CKC_X_509),
    attribute('CKA_SUBJECT', text('subject')),
    attribute('CKA_VALUE', text('a certificate')),
    attribute('CKA_PRIVATE', true),
  ]
  for (const strictness of [STRICT, LENIENT]) {
    const { p11, session } = await program(t, { strictness, certificateStorage: true, acceptNotPrivate: true })
    const created = await code(p11.C_CreateObject(session, template))
    t.is(created, strictness === STRICT ? 'CKR_ATTRIBUTE_VALUE_INVALID' : 'CKR_OK')
  }
})

type LenientCall = (running: Awaited<ReturnType<typeof program>>, t: ExecutionContext) => Promise<CkrName>

const lenient = (title: string, leniency: Leniency, refusal: CkrName, call: LenientCall): void =>
  test(`${title} is refused in strict mode, and reported otherwise`, async (t) => {
    const settings = { certificateStorage: true }
    const reported: Leniency[] = []
    const strictness = { ...LENIENT, refuses: (name: Leniency) => reported.push(name) === 0 }
    t.is(await call(await program(t, { ...settings, strictness }), t), 'CKR_OK')
    t.deepEqual(reported, [leniency])
    t.is(await call(await program(t, { ...settings, strictness: STRICT }), t), refusal)
  })

const AES = [attribute('CKA_CLASS', CKO.CKO_SECRET_KEY), attribute('CKA_KEY_TYPE', CKK.CKK_AES)]
const [LENGTH, VALUE] = [attribute('CKA_VALUE_LEN', 32), attribute('CKA_VALUE', new Uint8Array(32).fill(1))]
const NOT_SENSITIVE = attribute('CKA_SENSITIVE', false)
const [BAD_VALUE, BAD_PARAMETER] = ['CKR_ATTRIBUTE_VALUE_INVALID', 'CKR_MECHANISM_PARAM_INVALID'] as const
const GCM = { _tag: 'gcm', iv: text('twelve bytes'), aad: text(''), tagBits: 128 } as const
const KEY_WRAP = plain(CKM.CKM_CLOUDHSM_AES_KEY_WRAP_NO_PAD)

lenient('generating a non-sensitive key', 'non-sensitive-key', BAD_VALUE, ({ p11, session }) =>
  code(p11.C_GenerateKey(session, plain(CKM.CKM_GENERIC_SECRET_KEY_GEN), [LENGTH, NOT_SENSITIVE])),
)

lenient('importing a non-sensitive private key', 'non-sensitive-key', BAD_VALUE, ({ p11, session }) => {
  const kind = [attribute('CKA_CLASS', CKO.CKO_PRIVATE_KEY), attribute('CKA_KEY_TYPE', CKK.CKK_EC)]
  return code(
    p11.C_CreateObject(session, [...kind, attribute('CKA_EC_PARAMS', ecParams('secp256r1')), VALUE, NOT_SENSITIVE]),
  )
})

lenient('unwrapping a non-sensitive key', 'non-sensitive-key', BAD_VALUE, async ({ p11, session }, t) => {
  const key = await generateAes(t, p11, session, 32, [attribute('CKA_WRAP', true), attribute('CKA_UNWRAP', true)])
  const wrapped = await done(t, p11.C_WrapKey(session, KEY_WRAP, key, await generateAes(t, p11, session), ROOM))
  return code(p11.C_UnwrapKey(session, KEY_WRAP, key, wrapped as Uint8Array, [...AES, NOT_SENSITIVE]))
})

test('in strict mode, an older non-sensitive key does not show its value, and neither does its copy', async (t) => {
  let isStrict = false
  const { p11, session } = await program(t, { copyObject: true, strictness: { ...LENIENT, refuses: () => isStrict } })
  const key = await generateAes(t, p11, session, 32, [NOT_SENSITIVE])
  const read = (object: number) =>
    done(t, p11.C_GetAttributeValue(session, object, [{ type: CKA.CKA_VALUE, room: ROOM }]))
  t.like(await read(key), { code: 'CKR_OK' })
  isStrict = true
  t.is(await code(p11.C_CopyObject(session, key, [NOT_SENSITIVE])), BAD_VALUE)
  for (const object of [key, await done(t, p11.C_CopyObject(session, key, []))])
    t.like(await read(object), { code: 'CKR_ATTRIBUTE_SENSITIVE', attributes: [{ value: undefined }] })
})

lenient('a session key in a read-only session', 'read-only-session', 'CKR_SESSION_READ_ONLY', async ({ p11 }, t) =>
  code(p11.C_CreateObject(await done(t, p11.C_OpenSession(SLOT, READ_ONLY)), [...AES, VALUE])),
)

lenient("encrypting with the program's GCM IV", 'own-gcm-iv', BAD_PARAMETER, async ({ p11, session }, t) => {
  const [gcm, key] = [{ type: CKM.CKM_AES_GCM, parameter: GCM }, await generateAes(t, p11, session)]
  await done(t, p11.C_DecryptInit(session, gcm, key))
  return code(p11.C_EncryptInit(session, gcm, key))
})

lenient('a GCM parameter without ulIvBits', 'short-gcm-parameter', BAD_PARAMETER, async ({ p11, session }, t) => {
  const gcm = { type: CKM.CKM_AES_GCM, parameter: { ...GCM, lacksIvBits: true } } as const
  return code(p11.C_DecryptInit(session, gcm, await generateAes(t, p11, session)))
})

lenient('a pointer to an empty OAEP label', 'oaep-label-pointer', BAD_PARAMETER, async ({ p11, session }, t) => {
  const label = { source: 1, sourceData: text(''), pointsToEmptyLabel: true } as const
  const parameter = { _tag: 'oaep', hash: CKM.CKM_SHA256, mgf: CKG.CKG_MGF1_SHA256, ...label } as const
  const { privateKey } = await generateRsa(t, p11, session)
  return code(p11.C_DecryptInit(session, { type: CKM.CKM_RSA_PKCS_OAEP, parameter }, privateKey))
})

lenient('ECDH with a standard KDF', 'standard-kdf', BAD_PARAMETER, async ({ p11, session }, t) => {
  const { publicKey, privateKey } = await generateEc(t, p11, session, 'secp256r1', [attribute('CKA_DERIVE', true)])
  const [point] = await valuesOf(t, { p11, session }, publicKey, ['CKA_EC_POINT'])
  const derive = (kdf: number) => {
    const parameter = { _tag: 'ecdh', kdf, sharedData: text(''), publicData: point as Uint8Array } as const
    return p11.C_DeriveKey(session, { type: CKM.CKM_ECDH1_DERIVE, parameter }, privateKey, [...AES, LENGTH])
  }
  await done(t, derive(CKD.CKD_CLOUDHSM_X963_SHA256_KDF))
  return code(derive(CKD.CKD_SHA256_KDF))
})

lenient(
  'a repeated attribute of a certificate',
  'repeated-attribute',
  'CKR_TEMPLATE_INCONSISTENT',
  ({ p11, session }) => {
    const kind = [attribute('CKA_CLASS', CKO.CKO_CERTIFICATE), attribute('CKA_CERTIFICATE_TYPE', CKC.CKC_X_509)]
    return code(p11.C_CreateObject(session, [...kind, attribute('CKA_SUBJECT', text('subject')), VALUE, VALUE]))
  },
)

test("a library that cannot pass on AWS's slot number gets 1, also in strict mode", async (t) => {
  const { p11, session } = await program(t, { strictness: STRICT })
  for (const [takesWideSlots, slotId] of [
    [true, 0x2000_0000_0000_0001n],
    [false, 1],
  ] as const) {
    t.deepEqual(await done(t, p11.C_GetSlotList(takesWideSlots)), [slotId])
    t.like(await done(t, p11.C_GetSessionInfo(session)), { slotId })
  }
})

test('a refusal names its rule and a single report, and allowing that rule leaves the others', async (t) => {
  const generate = async (allowedRules: ReadonlyArray<Leniency>, ...template: ReadonlyArray<typeof LENGTH>) => {
    const { p11 } = await program(t, { strictness: strictnessOf({ strict: true, allowedRules }) })
    const session = await done(t, p11.C_OpenSession(SLOT, READ_ONLY))
    const result = await p11.C_GenerateKey(session, plain(CKM.CKM_AES_KEY_GEN), [LENGTH, ...template])
    return result._tag === 'Left' ? (result.left.cure ?? '') : 'generated'
  }
  t.regex(await generate([]), /AWS rule read-only-session, which rests on a single report/)
  t.is(await generate(['read-only-session']), 'generated')
  t.regex(await generate(['read-only-session'], NOT_SENSITIVE), /AWS rule non-sensitive-key;/)
})

test('a generic secret takes the usages of a cipher only as false', async (t) => {
  const { p11, session } = await program(t, { strictness: STRICT })
  for (const name of ['CKA_ENCRYPT', 'CKA_DECRYPT', 'CKA_WRAP', 'CKA_UNWRAP'] as const) {
    const generate = (value: boolean) =>
      code(p11.C_GenerateKey(session, plain(CKM.CKM_GENERIC_SECRET_KEY_GEN), [LENGTH, attribute(name, value)]))
    t.deepEqual([await generate(false), await generate(true)], ['CKR_OK', 'CKR_TEMPLATE_INCONSISTENT'])
  }
})

test('an OAEP label works in strict mode, and is reported to the profile', async (t) => {
  for (const label of ['', 'label']) {
    const reported: string[] = []
    const { p11, session } = await program(t, {
      strictness: { ...STRICT, noteExtension: (name) => void reported.push(name) },
    })
    const { publicKey } = await generateRsa(t, p11, session)
    const parameter = {
      _tag: 'oaep',
      hash: CKM.CKM_SHA256,
      mgf: CKG.CKG_MGF1_SHA256,
      source: 1,
      sourceData: text(label),
    } as const
    await done(t, p11.C_EncryptInit(session, { type: CKM.CKM_RSA_PKCS_OAEP, parameter }, publicKey))
    t.deepEqual(reported, label === '' ? [] : ['oaep-label'])
  }
})
