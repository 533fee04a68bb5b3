import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import {
  creationRefusal,
  decideChangeKey,
  decideCreateCertificate,
  decideCreateUser,
  decideRegisterTrustAnchor,
  decideSetQuorumValue,
  type HsmDecision,
  type HsmEvent,
  keyTypeRefusal,
  type MutableAttributes,
  oneKey,
} from '../../src/hsm/index.ts'
import type { KeyHandle, Username } from '../../src/index.ts'
import {
  activated,
  alice,
  as,
  asAdmin,
  certified,
  command,
  created,
  generated,
  initialized,
  provisioned,
  record,
  SESSION,
  stampAt,
  stateAfter,
  text,
} from './samples.ts'

const hmac = () => new Uint8Array(32)
const refusalOf = ({ reply }: HsmDecision<unknown>) => (E.isLeft(reply) ? reply.left._tag : 'accepted')

/** An HSM in use, of this type. */
const hsmOf = (hsmType: string, ...events: ReadonlyArray<HsmEvent>) =>
  stateAfter({ ...provisioned, hsmType } as HsmEvent, initialized, certified, activated, created(alice), ...events)

const users = (count: number) => Array.from({ length: count }, (_, i) => created(`user${i}` as Username))
const TYPES = ['hsm1.medium', 'hsm2m.medium'] as const

test('an hsm1.medium holds 3,300 keys, an hsm2m.medium 16,666', (t) => {
  const withKeys = (type: string, keys: number) =>
    creationRefusal(hsmOf(type), as(alice), { keys, asymmetric: 0 }, oneKey('CKO_SECRET_KEY'))?._tag
  t.is(withKeys('hsm1.medium', 3299), undefined)
  t.is(withKeys('hsm1.medium', 3300), 'CKR_DEVICE_MEMORY')
  t.is(withKeys('hsm2m.medium', 3300), undefined)
  t.is(withKeys('hsm2m.medium', 16_666), 'CKR_DEVICE_MEMORY')
})

test('an hsm1.medium is limited to 250 users', (t) => {
  // The first admin, alice and the appliance user count too.
  const added = TYPES.map((type) => {
    const command_ = { commandId: command('one more'), username: 'last' as Username, role: 'crypto-user' } as const
    return refusalOf(decideCreateUser(hsmOf(type, ...users(247)), asAdmin, command_, text('v')))
  })
  t.deepEqual(added, ['CKR_FUNCTION_FAILED', 'accepted'])
})

for (const attributes of [{ CKA_ID: text('id') }, { CKA_EXTRACTABLE: false }] as const) {
  const [name = ''] = Object.keys(attributes)
  test(`${name} cannot be changed on an hsm1.medium`, (t) => {
    const change: { attributes: Partial<MutableAttributes> } = { attributes }
    const changed = TYPES.map((type) => {
      const wish = { caller: as(alice), commandId: command('c'), handle: 9 as KeyHandle, change }
      return refusalOf(decideChangeKey(hsmOf(type, generated(record(9, alice))), wish, stampAt(9), hmac))
    })
    t.deepEqual(changed, ['CKR_ATTRIBUTE_READ_ONLY', 'accepted'])
  })
}

test('CKA_DERIVE can be changed on an hsm1.medium, except for RSA keys', (t) => {
  const aes = record(9, alice)
  const rsa = record(9, alice, { fixed: { ...aes.fixed, CKA_CLASS: 'CKO_PRIVATE_KEY', CKA_KEY_TYPE: 'CKK_RSA' } })
  const change = { attributes: { CKA_DERIVE: true } }
  const request = { caller: as(alice), commandId: command('c'), handle: 9 as KeyHandle, change }
  const changed = [aes, rsa].map((key) =>
    TYPES.map((type) => refusalOf(decideChangeKey(hsmOf(type, generated(key)), request, stampAt(9), hmac))),
  )
  t.deepEqual(changed, [
    ['accepted', 'accepted'],
    ['CKR_ATTRIBUTE_READ_ONLY', 'accepted'],
  ])
})

test('an hsm1.medium stores no certificates', (t) => {
  const stored = TYPES.map((type) => {
    const store = { session: SESSION, commandId: command('store'), stamp: stampAt(9) }
    const at = { handle: 9 as KeyHandle, maskingKeyId: '00112233445566aa' }
    return refusalOf(decideCreateCertificate(hsmOf(type), store, {} as never, at, hmac))
  })
  t.is(stored[0], 'CKR_ATTRIBUTE_VALUE_INVALID')
  t.not(stored[1], 'CKR_ATTRIBUTE_VALUE_INVALID')
})

test('an hsm1.medium has no ML-DSA keys', (t) => {
  t.deepEqual(
    TYPES.map((type) => keyTypeRefusal(hsmOf(type), 'CKK_CLOUDHSM_ML_DSA')?._tag),
    ['CKR_MECHANISM_INVALID', undefined],
  )
})

test('an hsm1.medium supports neither mTLS nor its quorum service', (t) => {
  const anchors = TYPES.map((type) => {
    const wish = { commandId: command('anchor'), certificate: 'PEM' }
    return refusalOf(decideRegisterTrustAnchor(hsmOf(type), asAdmin, wish))
  })
  t.deepEqual(anchors, ['CKR_FUNCTION_FAILED', 'accepted'])
  const value = { commandId: command('value'), service: 'cluster', value: 1 } as const
  t.deepEqual(
    TYPES.map((type) => refusalOf(decideSetQuorumValue(hsmOf(type), asAdmin, value))),
    ['CKR_FUNCTION_FAILED', 'accepted'],
  )
})
