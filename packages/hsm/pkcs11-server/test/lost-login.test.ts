import test from 'ava'
import { PKCS11_FUNCTIONS, type Pkcs11Function } from '@hsmlab/operator-api'
import { CKM, CKU } from '@hsmlab/pkcs11'
import type { Reply } from '../src/call-result.ts'
import {
  code,
  done,
  generateAes,
  generateSecret,
  PIN,
  plain,
  program,
  READ_WRITE,
  ROOM,
  SLOT,
} from './support/program.ts'

const WITHOUT_LOGIN = /^C_(?:Initialize|Finalize|Login|Digest.*|FindObjectsFinal)$|Info|List|Session/
const BLOCK = new Uint8Array(16)

const argumentsOf = (name: Pkcs11Function, key: number): ReadonlyArray<unknown> => {
  const mechanism = plain(/Sign|Verify/.test(name) ? CKM.CKM_SHA256_HMAC : CKM.CKM_AES_ECB)
  if (/FindObjectsInit|CreateObject/.test(name)) return [[]]
  if (/FindObjects|Random/.test(name)) return [1]
  if (/Object|Attribute/.test(name)) return [key, []]
  if (name.includes('Generate')) return [mechanism, [], []]
  if (name === 'C_WrapKey') return [mechanism, key, key, ROOM]
  if (name === 'C_UnwrapKey') return [mechanism, key, BLOCK, []]
  return /Init|Derive/.test(name) ? [mechanism, key, []] : [BLOCK, ROOM]
}

test('every function that depends on the login reports a lost login', async (t) => {
  for (const name of PKCS11_FUNCTIONS.filter((each) => !WITHOUT_LOGIN.test(each))) {
    const { p11, session } = await program(t)
    const key = await (/Sign|Verify/.test(name) ? generateSecret : generateAes)(t, p11, session)
    const call = (each: Pkcs11Function) =>
      (p11[each] as (...values: ReadonlyArray<unknown>) => Reply<unknown>)(session, ...argumentsOf(each, key))
    const init = PKCS11_FUNCTIONS.find((each) => each === `${name.replace(/Update|Final/, '')}Init`)
    if (init !== undefined) await done(t, call(init))
    await p11.lose('login')
    t.is(await code(call(name)), 'CKR_USER_NOT_LOGGED_IN', name)
  }
})

test('a new login finds the keys again, even if the failed search was not finished', async (t) => {
  const { p11, session } = await program(t)
  const key = await generateAes(t, p11, session)
  await done(t, p11.C_FindObjectsInit(session, []))
  await p11.lose('login')
  t.is(await code(p11.C_FindObjects(session, 1)), 'CKR_USER_NOT_LOGGED_IN')
  await done(t, p11.C_Login(session, CKU.CKU_USER, PIN))
  await done(t, p11.C_FindObjectsInit(session, []))
  t.deepEqual(await done(t, p11.C_FindObjects(session, 9)), [key])
})

test('a program that closes its last session after a lost login can search without a login', async (t) => {
  const { p11, session } = await program(t)
  await p11.lose('login')
  await done(t, p11.C_CloseSession(session))
  t.is(await code(p11.C_FindObjectsInit(await done(t, p11.C_OpenSession(SLOT, READ_WRITE)), [])), 'CKR_OK')
})
