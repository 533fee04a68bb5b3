import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { CKK, CKM, CKO } from '@hsmlab/pkcs11'
import { unusableKeys } from '../src/unusable-keys.ts'
import { attribute, done, generateAes, plain, program, ROOM } from './support/program.ts'

const WITHOUT_USAGE = [
  attribute('CKA_CLASS', CKO.CKO_SECRET_KEY),
  attribute('CKA_KEY_TYPE', CKK.CKK_AES),
  attribute('CKA_VALUE', new Uint8Array(32).fill(1)),
  attribute('CKA_SIGN', false),
  attribute('CKA_VERIFY', false),
]

test('a key without a usage attribute is unusable, unless the program exports that key', async (t) => {
  const { p11, session } = await program(t)
  const wrapping = await generateAes(t, p11, session, 32, [attribute('CKA_WRAP', true)])
  const key = await done(t, p11.C_CreateObject(session, WITHOUT_USAGE))
  const unusableAfterExportOf = async (exported: number) => {
    const { observe, take } = unusableKeys(p11)
    observe('C_CreateObject', [session, WITHOUT_USAGE], E.right(key))
    const args = [session, plain(CKM.CKM_CLOUDHSM_AES_KEY_WRAP_NO_PAD), wrapping, exported, ROOM] as const
    observe('C_WrapKey', args, E.right(await done(t, p11.C_WrapKey(...args))))
    return take()
  }
  t.deepEqual(await unusableAfterExportOf(key), {})
  t.deepEqual(await unusableAfterExportOf(await generateAes(t, p11, session)), { C_CreateObject: 1 })
})
