import { createHash } from 'node:crypto'
import test from 'ava'
import { toBase64 } from '@hsmlab/base'
import { ecParams, ed25519Params, publicForm } from '@hsmlab/crypto'
import { RSA_FIXTURES } from '@hsmlab/crypto/noble'
import { quickEngine } from '@hsmlab/crypto/testing'
import type { KeyHandle, Username } from '@hsmlab/domain'
import { newKeyPair, pairMaterial, withValue } from '@hsmlab/domain/hsm'
import { CKM } from '@hsmlab/pkcs11'
import { seededRandom } from '@hsmlab/ports/memory'
import { withCurrentCheckValue } from '../src/keys/current-check-value.ts'
import { maskingKey } from '../src/keys/masking-key.ts'
import { right } from './client/key-steps.ts'

const TOKEN = { CKA_TOKEN: true }
const OUTDATED = toBase64(Uint8Array.of(1, 2, 3))
const PAIRS = [
  [
    'RSA',
    CKM.CKM_RSA_X9_31_KEY_PAIR_GEN,
    { CKA_MODULUS_BITS: 2048, CKA_PUBLIC_EXPONENT: toBase64(Uint8Array.of(1, 0, 1)) },
  ],
  ['EC', CKM.CKM_EC_KEY_PAIR_GEN, { CKA_EC_PARAMS: toBase64(ecParams('secp384r1')) }],
  ['Ed25519', CKM.CKM_EC_KEY_PAIR_GEN, { CKA_EC_PARAMS: toBase64(ed25519Params()) }],
  ['ML-DSA', CKM.CKM_CLOUDHSM_ML_DSA_KEY_PAIR_GEN, { CKA_CLOUDHSM_PARAMETER_SET: 1 }],
] as const

for (const [name, mechanism, template] of PAIRS) {
  test(`a stored ${name} key with an outdated check value shows AWS's, also without its public key`, async (t) => {
    const random = seededRandom(name)
    const engine = quickEngine({ random, rsaKeys: RSA_FIXTURES })
    const masking = maskingKey(engine, random, 'masking key', random.bytes(32))
    const pair = right(newKeyPair({ ...TOKEN, ...template }, TOKEN, mechanism, 'NON_FIPS'))
    const { publicMaterial, privateMaterial } = await pairMaterial(engine, pair.parameters)
    const expected = toBase64(createHash('sha1').update(publicForm(publicMaterial)!).digest().subarray(0, 3))
    const stored = (half: 'public' | 'private') => {
      const { fixed, mutable } = withValue(pair[half], engine, publicMaterial)
      const [handle, material] = half === 'public' ? [8, publicMaterial] : [9, privateMaterial]
      const belonging = { handle: handle as KeyHandle, owner: 'user1' as Username, shares: {} }
      return masking.mask({ ...belonging, fixed: { ...fixed, CKA_CHECK_VALUE: OUTDATED }, mutable, material })
    }
    for (const records of [[stored('public'), stored('private')], [stored('private')]]) {
      const keys = new Map(records.map((record) => [record.handle, record]))
      for (const record of records) {
        const shown = withCurrentCheckValue({ log: { state: { keys } }, maskingKey: () => masking, engine }, record)
        t.is(shown.fixed.CKA_CHECK_VALUE, expected)
        t.truthy(masking.unmask(record), 'the record still matches its seal')
      }
    }
  })
}
