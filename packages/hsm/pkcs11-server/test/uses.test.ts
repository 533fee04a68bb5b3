import test from 'ava'
import { CKK, CKM, CKO } from '@hsmlab/pkcs11'
import type { SoftCluster } from './soft-token/index.ts'
import { attribute, code, done, generateAes, generateSecret, plain, program, ROOM, text } from './support/program.ts'

const usesOf = ({ calls }: SoftCluster): Readonly<Record<string, number>> =>
  Object.fromEntries([...calls].filter(([name]) => name.includes(' ')))

test('length queries do not count as uses, and a multi-part HMAC counts once', async (t) => {
  const { cluster, p11, session } = await program(t)
  await done(t, p11.C_SignInit(session, plain(CKM.CKM_SHA256_HMAC), await generateSecret(t, p11, session)))
  for (const part of ['one', 'two']) await done(t, p11.C_SignUpdate(session, text(part)))
  for (const room of [undefined, 1]) await done(t, p11.C_SignFinal(session, room))
  t.deepEqual(usesOf(cluster), {})
  await done(t, p11.C_SignFinal(session, ROOM))
  t.deepEqual(usesOf(cluster), { 'sign used': 1 })
})

test('a multi-part decryption counts once at its first output, even without a Final call', async (t) => {
  const { cluster, p11, session } = await program(t)
  await done(t, p11.C_DecryptInit(session, plain(CKM.CKM_AES_ECB), await generateAes(t, p11, session)))
  await done(t, p11.C_DecryptUpdate(session, new Uint8Array(3), ROOM))
  t.deepEqual(usesOf(cluster), {})
  for (const length of [64, 64]) await done(t, p11.C_DecryptUpdate(session, new Uint8Array(length), ROOM))
  await p11.close()
  t.deepEqual(usesOf(cluster), { 'decrypt used': 1 })
})

test('a wrap counts once despite a length query, and a local refusal counts too', async (t) => {
  const { cluster, p11, session } = await program(t)
  const wrapping = await generateAes(t, p11, session, 32, [attribute('CKA_WRAP', true), attribute('CKA_UNWRAP', true)])
  const key = await generateAes(t, p11, session)
  const mechanism = plain(CKM.CKM_CLOUDHSM_AES_KEY_WRAP_NO_PAD)
  await done(t, p11.C_WrapKey(session, mechanism, wrapping, key, undefined))
  const wrapped = await done(t, p11.C_WrapKey(session, mechanism, wrapping, key, ROOM))
  const template = [attribute('CKA_CLASS', CKO.CKO_SECRET_KEY), attribute('CKA_KEY_TYPE', CKK.CKK_AES)]
  await done(t, p11.C_UnwrapKey(session, mechanism, wrapping, wrapped as Uint8Array, template))
  const refused = await code(p11.C_DeriveKey(session, mechanism, key, template))
  t.is(await code(p11.C_SignInit(session, plain(CKM.CKM_SHA256_HMAC), 12_345)), 'CKR_KEY_HANDLE_INVALID')
  t.deepEqual(usesOf(cluster), { 'wrap used': 1, 'unwrap used': 1, [`derive ${refused}`]: 1 })
})

test('an operation with a handle that the program no longer knows is counted as a miss', async (t) => {
  const { cluster, p11, session } = await program(t)
  const key = await generateSecret(t, p11, session)
  await done(t, p11.C_DestroyObject(session, key))
  t.is(await code(p11.C_SignInit(session, plain(CKM.CKM_SHA256_HMAC), key)), 'CKR_KEY_HANDLE_INVALID')
  t.deepEqual(usesOf(cluster), { 'sign missed': 1 })
})
