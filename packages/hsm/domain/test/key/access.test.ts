import test from 'ava'
import { type KeyFunction, mayUse, type MutableAttributes, visibility } from '../../src/hsm/index.ts'
import type { Stamp, Username, KeyHandle } from '../../src/index.ts'
import { plainRecord } from '../arbitrary/index.ts'
import { type GuardedKey, mayTrust, mayWrapWith } from '../../src/key/access.ts'

const stamp = '00000000000010000-hsm-aaaaaaaaaaa' as Stamp
const record = plainRecord(0x100_0001 as KeyHandle)
const key = (values: Partial<MutableAttributes> = {}): GuardedKey => ({
  ...record,
  owner: 'owner' as Username,
  shares: { friend: { shared: true, stamp }, former: { shared: false, stamp } },
  mutable: { ...record.mutable, CKA_WRAP: true, CKA_UNWRAP: true, CKA_DERIVE: true, ...values },
})
const publicKey = (values: Partial<MutableAttributes> = {}): GuardedKey => ({
  ...key(values),
  fixed: { CKA_CLASS: 'CKO_PUBLIC_KEY' },
})

const cryptoUser = (username: string) => ({ username, role: 'crypto-user' })
const [owner, friend, former, stranger] = ['owner', 'friend', 'former', 'stranger'].map(cryptoUser)
const admin = { username: 'admin', role: 'admin' }

const WORK: ReadonlyArray<KeyFunction> = ['sign', 'verify', 'encrypt', 'decrypt', 'wrap', 'unwrap']
const ALL: ReadonlyArray<KeyFunction> = [...WORK, 'derive', 'extract', 'modify', 'delete', 'read']

test('the owner may do everything with a key', (t) => {
  for (const wanted of ALL) t.is(mayUse(key(), owner, wanted), undefined)
})

test('a user with a share may use and read the key', (t) => {
  for (const wanted of [...WORK, 'read'] as const) t.is(mayUse(key(), friend, wanted), undefined)
})

test('a user with a share may not derive from, export, change or delete the key', (t) => {
  t.is(mayUse(key(), friend, 'derive')?._tag, 'CKR_KEY_FUNCTION_NOT_PERMITTED')
  t.is(mayUse(key(), friend, 'extract')?._tag, 'CKR_KEY_NOT_WRAPPABLE')
  t.is(mayUse(key(), friend, 'modify')?._tag, 'CKR_ACTION_PROHIBITED')
  t.is(mayUse(key(), friend, 'delete')?._tag, 'CKR_ACTION_PROHIBITED')
})

test('a key is hidden from users without a share or with a revoked share', (t) => {
  for (const user of [stranger, former]) {
    for (const wanted of [...WORK, 'derive', 'extract'] as const) {
      t.is(mayUse(key(), user, wanted)?._tag, 'CKR_KEY_HANDLE_INVALID')
    }
    for (const wanted of ['read', 'modify', 'delete'] as const) {
      t.is(mayUse(key(), user, wanted)?._tag, 'CKR_OBJECT_HANDLE_INVALID')
    }
  }
})

test('a username that equals an Object member name grants no share', (t) => {
  for (const name of ['__proto__', 'constructor']) t.is(visibility(key(), cryptoUser(name)), 'none')
})

test('a flag that is not set forbids its use, even to the owner', (t) => {
  const flags = {
    sign: 'CKA_SIGN',
    verify: 'CKA_VERIFY',
    encrypt: 'CKA_ENCRYPT',
    decrypt: 'CKA_DECRYPT',
    wrap: 'CKA_WRAP',
    unwrap: 'CKA_UNWRAP',
    derive: 'CKA_DERIVE',
  } as const
  for (const wanted of [...WORK, 'derive'] as ReadonlyArray<keyof typeof flags>) {
    t.is(mayUse(key({ [flags[wanted]]: false }), owner, wanted)?._tag, 'CKR_KEY_FUNCTION_NOT_PERMITTED')
  }
})

test("a key's attributes can forbid its export, modification and deletion", (t) => {
  t.is(mayUse(key({ CKA_EXTRACTABLE: false }), owner, 'extract')?._tag, 'CKR_KEY_UNEXTRACTABLE')
  t.is(mayUse(key({ CKA_MODIFIABLE: false }), owner, 'modify')?._tag, 'CKR_ACTION_PROHIBITED')
  t.is(mayUse(key({ CKA_DESTROYABLE: false }), owner, 'delete')?._tag, 'CKR_ACTION_PROHIBITED')
})

test('public keys are seen by all and used by every crypto user, but belong to their owner', (t) => {
  t.is(mayUse(publicKey(), undefined, 'read'), undefined)
  t.is(mayUse(publicKey(), stranger, 'verify'), undefined)
  t.is(mayUse(publicKey(), stranger, 'encrypt'), undefined)
  t.is(mayUse(publicKey({ CKA_VERIFY: false }), stranger, 'verify')?._tag, 'CKR_KEY_FUNCTION_NOT_PERMITTED')
  t.is(mayUse(publicKey(), stranger, 'delete')?._tag, 'CKR_ACTION_PROHIBITED')
  t.is(mayUse(publicKey(), owner, 'delete'), undefined)
})

test('no key can be used before login', (t) => {
  for (const each of [key(), publicKey()]) t.is(mayUse(each, undefined, 'verify')?._tag, 'CKR_USER_NOT_LOGGED_IN')
  t.is(mayUse(key(), undefined, 'read')?._tag, 'CKR_OBJECT_HANDLE_INVALID')
})

test('admins see labels of all keys and use none', (t) => {
  t.is(visibility(key(), admin), 'label')
  t.is(visibility(publicKey(), admin), 'all')
  t.is(mayUse(key(), admin, 'read'), undefined)
  for (const wanted of ALL.filter((each) => each !== 'read')) {
    t.is(mayUse(key(), admin, wanted)?._tag, 'CKR_USER_NOT_LOGGED_IN')
  }
})

test('an admin with the name of the owner is not the owner', (t) => {
  t.is(mayUse(key(), { username: 'owner', role: 'admin' }, 'sign')?._tag, 'CKR_USER_NOT_LOGGED_IN')
})

test('only admins trust keys', (t) => {
  t.is(mayTrust(key(), admin), undefined)
  t.is(mayTrust(key({ CKA_MODIFIABLE: false }), admin)?._tag, 'CKR_ACTION_PROHIBITED')
  t.is(mayTrust(key(), owner)?._tag, 'CKR_ATTRIBUTE_READ_ONLY')
  t.is(mayTrust(key(), stranger)?._tag, 'CKR_OBJECT_HANDLE_INVALID')
})

test('a wrap-with-trusted key cannot be wrapped with an untrusted key', (t) => {
  const payload = key({ CKA_WRAP_WITH_TRUSTED: true })
  t.is(mayWrapWith(payload, key())?._tag, 'CKR_KEY_NOT_WRAPPABLE')
  t.is(mayWrapWith(payload, key({ CKA_TRUSTED: true })), undefined)
  t.is(mayWrapWith(key(), key()), undefined)
})

test('a refusal names the wrong half of a key pair', (t) => {
  const privateKey: GuardedKey = { ...key({ CKA_WRAP: false }), fixed: { CKA_CLASS: 'CKO_PRIVATE_KEY' } }
  t.is(mayUse(publicKey({ CKA_SIGN: false }), owner, 'sign')?.cure, 'Use the other half of the pair, the private key.')
  t.is(mayUse(privateKey, owner, 'wrap')?.cure, 'Use the other half of the pair, the public key.')
})

test('a hint suggests set-attribute only for a key that can be changed', (t) => {
  const flags = { CKA_SIGN: false, CKA_DESTROYABLE: false }
  const hints = (of: GuardedKey) =>
    [
      mayUse(of, owner, 'sign'),
      mayUse(of, owner, 'delete'),
      mayTrust(of, owner),
      mayWrapWith(key({ CKA_WRAP_WITH_TRUSTED: true }), of),
    ].map((refusal) => refusal?.cure ?? '')
  for (const hint of hints(key(flags))) t.regex(hint, /set-attribute --filter key-reference=0x0000000001000001 /)
  const sessionKey = { ...key(flags), fixed: { ...record.fixed, CKA_TOKEN: false } }
  for (const hint of [sessionKey, key({ ...flags, CKA_MODIFIABLE: false })].flatMap(hints))
    t.regex(hint, /cannot be changed[^:]*$/)
})
