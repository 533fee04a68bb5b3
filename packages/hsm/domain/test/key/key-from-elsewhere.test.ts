import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { fc, testProp } from '@fast-check/ava'
import { toBase64, utf8Bytes } from '@hsmlab/base'
import type { Rejection } from '@hsmlab/pkcs11'
import { keyRecord } from '../arbitrary/entries.ts'
import {
  copiedKey,
  derivedKey,
  importedKey,
  type KeyTemplate,
  type NewKey,
  toTemplateText,
  unwrappedKey,
} from '../../src/hsm/index.ts'
import type { KeyHandle } from '../../src/index.ts'
import { plainRecord } from '../arbitrary/index.ts'

const base: NewKey = plainRecord(0x100_0001 as KeyHandle)
const AES: KeyTemplate = { CKA_CLASS: 'CKO_SECRET_KEY', CKA_KEY_TYPE: 'CKK_AES' }
const under = (template: KeyTemplate): NewKey => ({
  ...base,
  mutable: { ...base.mutable, CKA_UNWRAP_TEMPLATE: toTemplateText(template) },
})

const right = <A>(result: E.Either<Rejection, A>): A => {
  if (E.isLeft(result)) throw new Error(result.left.message)
  return result.right
}
const codeOf = <A>(result: E.Either<Rejection, A>) => (E.isLeft(result) ? result.left._tag : 'made')

test('an imported key has only the requested uses, and its attributes record its origin', (t) => {
  for (const { fixed, mutable } of [right(importedKey(AES)), right(unwrappedKey(AES, base))]) {
    t.like(fixed, {
      CKA_LOCAL: false,
      CKA_SENSITIVE: true,
      CKA_ALWAYS_SENSITIVE: false,
      CKA_NEVER_EXTRACTABLE: false,
      CKA_KEY_GEN_MECHANISM: 0xffff_ffff,
    })
    t.like(mutable, { CKA_SIGN: false, CKA_VERIFY: false, CKA_ENCRYPT: false, CKA_EXTRACTABLE: true })
  }
})

test('a template must name a kind of key that the route supports', (t) => {
  for (const make of [importedKey, (template: KeyTemplate) => unwrappedKey(template, base)]) {
    t.is(codeOf(make({ CKA_KEY_TYPE: 'CKK_AES' })), 'CKR_TEMPLATE_INCOMPLETE')
    t.is(codeOf(make({ CKA_CLASS: 'CKO_SECRET_KEY' })), 'CKR_TEMPLATE_INCOMPLETE')
    t.is(codeOf(make({ ...AES, CKA_CLASS: 'CKO_PUBLIC_KEY' })), 'CKR_TEMPLATE_INCONSISTENT')
    t.is(codeOf(make({ ...AES, CKA_VALUE_LEN: 32 })), 'CKR_TEMPLATE_INCONSISTENT')
  }
  const mlDsa: KeyTemplate = { CKA_CLASS: 'CKO_PRIVATE_KEY', CKA_KEY_TYPE: 'CKK_CLOUDHSM_ML_DSA' }
  t.is(codeOf(importedKey(mlDsa)), 'CKR_TEMPLATE_INCONSISTENT')
  t.is(codeOf(unwrappedKey(mlDsa, base)), 'made')
  const publicKey: KeyTemplate = { CKA_CLASS: 'CKO_PUBLIC_KEY', CKA_KEY_TYPE: 'CKK_EC' }
  t.is(codeOf(importedKey(publicKey)), 'made')
  t.is(codeOf(unwrappedKey(publicKey, base)), 'CKR_TEMPLATE_INCONSISTENT')
})

test('an unwrap template applies to the unwrapped key, and conflicting values are refused', (t) => {
  const strict = under({ CKA_EXTRACTABLE: false, CKA_WRAP_WITH_TRUSTED: true })
  t.like(right(unwrappedKey(AES, strict)).mutable, { CKA_EXTRACTABLE: false, CKA_WRAP_WITH_TRUSTED: true })
  t.is(codeOf(unwrappedKey({ ...AES, CKA_EXTRACTABLE: false }, strict)), 'made')
  t.is(codeOf(unwrappedKey({ ...AES, CKA_EXTRACTABLE: true }, strict)), 'CKR_TEMPLATE_INCONSISTENT')
  t.is(codeOf(unwrappedKey(AES, under({ CKA_TRUSTED: true }))), 'CKR_ATTRIBUTE_READ_ONLY')
})

test("a derived key is sensitive, has the requested length, and inherits its base key's secrecy history", (t) => {
  const key = right(derivedKey({ ...AES, CKA_VALUE_LEN: 16 }, base))
  t.is(key.lengthBytes, 16)
  t.like(key.fixed, { CKA_LOCAL: true, CKA_SENSITIVE: true, CKA_ALWAYS_SENSITIVE: true, CKA_NEVER_EXTRACTABLE: false })
  const known: NewKey = { ...base, fixed: { ...base.fixed, CKA_ALWAYS_SENSITIVE: false } }
  t.is(right(derivedKey({ ...AES, CKA_VALUE_LEN: 16 }, known)).fixed.CKA_ALWAYS_SENSITIVE, false)
  t.is(codeOf(derivedKey(AES, base)), 'CKR_TEMPLATE_INCOMPLETE')
  t.is(codeOf(derivedKey({ ...AES, CKA_VALUE_LEN: 17 }, base)), 'CKR_ATTRIBUTE_VALUE_INVALID')
  t.is(codeOf(derivedKey({ ...AES, CKA_VALUE_LEN: 16, CKA_SENSITIVE: false }, base)), 'CKR_ATTRIBUTE_VALUE_INVALID')
  t.is(right(derivedKey({ ...AES, CKA_KEY_TYPE: 'CKK_DES3' }, base)).lengthBytes, 24)
})

test('a copy inherits unchanged attributes, except CKA_TRUSTED', (t) => {
  const trusted: NewKey = { ...base, mutable: { ...base.mutable, CKA_TRUSTED: true } }
  const label = toBase64(utf8Bytes('copy'))
  const copy = right(copiedKey(trusted, { CKA_TOKEN: false, CKA_LABEL: label, CKA_SIGN: false }))
  t.deepEqual(copy.fixed, { ...base.fixed, CKA_TOKEN: false })
  t.deepEqual(copy.mutable, { ...base.mutable, CKA_LABEL: label, CKA_SIGN: false, CKA_TRUSTED: false })
  t.is(codeOf(copiedKey(base, { CKA_KEY_TYPE: 'CKK_DES3' })), 'CKR_TEMPLATE_INCONSISTENT')
  t.is(codeOf(copiedKey(base, { CKA_SENSITIVE: false })), 'CKR_ATTRIBUTE_READ_ONLY')
  t.is(codeOf(copiedKey(base, { CKA_VALUE_LEN: 16 })), 'CKR_ATTRIBUTE_READ_ONLY')
  const locked: NewKey = { ...base, mutable: { ...base.mutable, CKA_MODIFIABLE: false } }
  t.is(codeOf(copiedKey(locked, { CKA_LABEL: label })), 'made')
  t.is(codeOf(copiedKey(locked, { CKA_DERIVE: true })), 'CKR_ATTRIBUTE_READ_ONLY')
})

const changes: fc.Arbitrary<KeyTemplate> = fc.record(
  {
    CKA_EXTRACTABLE: fc.boolean(),
    CKA_MODIFIABLE: fc.boolean(),
    CKA_WRAP_WITH_TRUSTED: fc.boolean(),
    CKA_SENSITIVE: fc.boolean(),
    CKA_TOKEN: fc.boolean(),
    CKA_TRUSTED: fc.boolean(),
  },
  { requiredKeys: [] },
)

testProp(
  'no template gives a copy attributes that its original could not be changed to',
  [keyRecord, changes],
  (t, original, template) => {
    const copy = copiedKey(original, template)
    fc.pre(E.isRight(copy))
    const { fixed, mutable } = copy.right
    t.false(mutable.CKA_TRUSTED)
    t.true(original.mutable.CKA_EXTRACTABLE || !mutable.CKA_EXTRACTABLE)
    t.true(original.mutable.CKA_MODIFIABLE || !mutable.CKA_MODIFIABLE)
    t.true(!original.mutable.CKA_WRAP_WITH_TRUSTED || mutable.CKA_WRAP_WITH_TRUSTED)
    t.true(!original.fixed.CKA_SENSITIVE || fixed.CKA_SENSITIVE)
  },
)
