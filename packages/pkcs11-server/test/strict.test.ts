import test from 'ava'
import { CKA, CKC, CKF, CKM, CKO } from '@hsmlab/pkcs11'
import { LENIENT, STRICT } from '@hsmlab/ports'
import {
  attribute,
  code,
  done,
  generateEc,
  generateRsa,
  generateSecret,
  plain,
  program,
  ROOM,
  SLOT,
  text,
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
