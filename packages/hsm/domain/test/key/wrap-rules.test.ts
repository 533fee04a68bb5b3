import test from 'ava'
import {
  type AttributedKey,
  type KeyTemplate,
  type MutableAttributes,
  revealRefusal,
  toTemplateText,
  wrapRefusal,
} from '../../src/hsm/index.ts'
import type { KeyHandle } from '../../src/index.ts'
import { plainRecord } from '../arbitrary/index.ts'

const record = plainRecord(0x100_0001 as KeyHandle)
const owner = { username: record.owner, role: 'crypto-user' }
const key = (mutable: Partial<MutableAttributes> = {}, fixed: Partial<AttributedKey['fixed']> = {}): AttributedKey => ({
  ...record,
  fixed: { ...record.fixed, ...fixed },
  mutable: { ...record.mutable, ...mutable },
})
const wrapping = (mutable: Partial<MutableAttributes> = {}) => key({ CKA_WRAP: true, ...mutable })

test('an extractable key can be wrapped with a wrapping key', (t) => {
  t.is(wrapRefusal(key(), wrapping(), owner), undefined)
  t.is(wrapRefusal(key(), wrapping({ CKA_WRAP: false }), owner)?._tag, 'CKR_KEY_FUNCTION_NOT_PERMITTED')
  t.is(wrapRefusal(key({ CKA_EXTRACTABLE: false }), wrapping(), owner)?._tag, 'CKR_KEY_UNEXTRACTABLE')
  t.is(wrapRefusal(key({}, { CKA_CLASS: 'CKO_PUBLIC_KEY' }), wrapping(), owner)?._tag, 'CKR_KEY_NOT_WRAPPABLE')
})

test('a wrap-with-trusted key needs a trusted wrapping key', (t) => {
  const guarded = key({ CKA_WRAP_WITH_TRUSTED: true })
  t.is(wrapRefusal(guarded, wrapping(), owner)?._tag, 'CKR_KEY_NOT_WRAPPABLE')
  t.is(wrapRefusal(guarded, wrapping({ CKA_TRUSTED: true }), owner), undefined)
})

test('a wrap template is matched like a search', (t) => {
  const wrap = (template: KeyTemplate) =>
    wrapRefusal(key(), wrapping({ CKA_WRAP_TEMPLATE: toTemplateText(template) }), owner)
  t.is(wrap({}), undefined)
  t.is(wrap({ CKA_KEY_TYPE: 'CKK_AES', CKA_SIGN: true }), undefined)
  t.is(wrap({ CKA_KEY_TYPE: 'CKK_AES', CKA_SIGN: false })?._tag, 'CKR_KEY_HANDLE_INVALID')
})

test("a secret key's value is readable only if the key is extractable and not sensitive", (t) => {
  const open = { CKA_SENSITIVE: false }
  t.is(revealRefusal(key({}, open), owner), undefined)
  t.is(revealRefusal(key({}, { CKA_SENSITIVE: true }), owner)?._tag, 'CKR_ATTRIBUTE_SENSITIVE')
  t.is(revealRefusal(key({ CKA_EXTRACTABLE: false }, open), owner)?._tag, 'CKR_ATTRIBUTE_SENSITIVE')
  t.is(revealRefusal(key({}, open), { username: 'stranger', role: 'crypto-user' })?._tag, 'CKR_OBJECT_HANDLE_INVALID')
  t.is(revealRefusal(key({}, { ...open, CKA_CLASS: 'CKO_PUBLIC_KEY' }), undefined), undefined)
})
