import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { CKA, CKM, CKO, CKU, nameOf } from '@hsmlab/pkcs11'
import type { Attribute } from '../src/attribute.ts'
import { describeAnswer, describeCall } from '../src/describe-call.ts'
import { attribute, PIN, plain, program, text } from './support/program.ts'

const SECRET = text('a secret of 32 bytes, as AES has')
const UNKNOWN_TYPE = 0x8765_4321
const NO_DETAILS = { mechanism: undefined, key: undefined, detail: '' }

test('the list of calls shows the class, label, id and flags of an imported key, but not its value', async (t) => {
  const { p11, session } = await program(t)
  const template = [
    attribute('CKA_CLASS', CKO.CKO_SECRET_KEY),
    attribute('CKA_VALUE', SECRET),
    attribute('CKA_LABEL', text('orders')),
    attribute('CKA_ID', Uint8Array.of(1, 0xab)),
    attribute('CKA_SIGN', false),
  ]
  t.deepEqual(describeCall(p11, 'C_CreateObject', [session, template]), {
    session,
    mechanism: undefined,
    key: 'orders',
    detail: 'CKA_CLASS=CKO_SECRET_KEY,CKA_VALUE,CKA_LABEL,CKA_ID=01ab,CKA_SIGN=false',
  })
})

test('the list of calls shows the bytes of no attribute except the label and the id', async (t) => {
  const { p11, session } = await program(t)
  const types = [...Object.values(CKA), UNKNOWN_TYPE].filter((type) => type !== CKA.CKA_LABEL && type !== CKA.CKA_ID)
  const template: ReadonlyArray<Attribute> = [
    ...types.map((type) => ({ type, value: SECRET })),
    attribute('CKA_UNWRAP_TEMPLATE', { _tag: 'template', attributes: [attribute('CKA_VALUE', SECRET)] }),
  ]
  const detail = template.map(({ type }) => nameOf(CKA, type)).join(',')
  for (const name of ['C_CreateObject', 'C_FindObjectsInit'])
    t.deepEqual(describeCall(p11, name, [session, template]), { ...NO_DETAILS, session, detail })
})

test('the list of calls shows no PIN, plaintext, wrapped key or returned attribute', async (t) => {
  const { p11, session } = await program(t)
  const expected = { ...NO_DETAILS, session }
  t.deepEqual(describeCall(p11, 'C_Login', [session, CKU.CKU_USER, PIN]), expected)
  t.deepEqual(describeCall(p11, 'C_Encrypt', [session, SECRET, 32]), expected)
  const unwrap = describeCall(p11, 'C_UnwrapKey', [session, plain(CKM.CKM_RSA_PKCS), 0, SECRET, []])
  t.deepEqual(unwrap, { ...expected, mechanism: 'CKM_RSA_PKCS' })
  t.deepEqual(describeAnswer('C_Decrypt', E.right(SECRET)), { error: undefined })
  const readings = { attributes: [attribute('CKA_VALUE', SECRET)] }
  t.deepEqual(describeAnswer('C_GetAttributeValue', E.right(readings)), { error: undefined })
})
