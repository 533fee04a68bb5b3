import type { TestFn } from 'ava'
import { CKM, NO_PARAMETER } from '@hsmlab/pkcs11'
import * as E from 'fp-ts/lib/Either.js'
import { wycheproofContract, type WycheproofShare } from '../src/contract/index.ts'
import type { MlDsaParameterSet } from '../src/index.ts'
import { nobleEngine } from '../src/noble/index.ts'
import { seededRandom } from './seeded-random.ts'
import { readWycheproof } from './wycheproof-files.ts'

/** All-zero entropy gives the deterministic signatures of FIPS 204 §3.4, which published vectors use. */
const engine = nobleEngine({ random: { bytes: (count) => new Uint8Array(count) } })

const FILES: ReadonlyArray<readonly [MlDsaParameterSet, string]> = [
  ['ML-DSA-44', 'mldsa_44_sign_seed'],
  ['ML-DSA-65', 'mldsa_65_sign_seed'],
  ['ML-DSA-87', 'mldsa_87_sign_seed'],
]

/** One file of each kind. The full Wycheproof set runs against the faster production engine. */
const names = [
  'aes_cbc_pkcs5',
  'aes_cmac',
  'aes_gcm',
  'aes_kwp',
  'aes_wrap',
  'ecdh_secp256r1_ecpoint',
  'ecdsa_secp224r1_sha224_p1363',
  'ecdsa_secp256r1_sha256_p1363',
  'ed25519',
  'hmac_sha1',
  'hmac_sha224',
  'hmac_sha256',
  'hmac_sha384',
  'hmac_sha512',
  'mldsa_44_verify',
  'rsa_oaep_2048_sha256_mgf1sha256',
  'rsa_pkcs1_2048',
  'rsa_pkcs1_2048_sig_gen',
  'rsa_pss_2048_sha256_mgf1_32',
  'rsa_pss_misc',
  'rsa_signature_2048_sha256',
]

/** Declares the tests of the noble engine with a share of Wycheproof's vectors. */
export const nobleVectorTests = (test: TestFn, share: WycheproofShare): void => {
  wycheproofContract(test, nobleEngine({ random: seededRandom('wycheproof') }), { read: readWycheproof, names, share })

  for (const [parameterSet, name] of FILES) {
    test(`${parameterSet}: deterministic signatures of messages and of µ match the published vectors`, async (t) => {
      const file = readWycheproof(name)
      if (file === undefined) {
        t.log('left out: HSMLAB_VECTORS names no folder with these vectors')
        t.pass()
        return
      }
      const { oneIn, from } = share
      for (const { privateSeed, tests } of file.testGroups) {
        for (const { tcId, result, flags, msg, ctx = '', mu, sig } of tests) {
          if (result !== 'valid' || flags?.includes('Randomized') || tcId % oneIn !== from) continue
          const key = engine.open({ _tag: 'ml-dsa-private', parameterSet, seed: Uint8Array.fromHex(privateSeed ?? '') })
          if (E.isLeft(key)) throw new Error(`${tcId}: no key`)
          const sign = async (type: number, input: string) => {
            const signature = await engine.sign(key.right, { type, parameter: NO_PARAMETER }, Uint8Array.fromHex(input))
            return E.isRight(signature) ? signature.right.toHex() : signature.left._tag
          }
          if (msg !== undefined && ctx === '') t.is(await sign(CKM.CKM_CLOUDHSM_ML_DSA, msg), sig ?? '', `${tcId}`)
          if (mu !== undefined) t.is(await sign(CKM.CKM_CLOUDHSM_EXT_MU_ML_DSA, mu), sig ?? '', `${tcId}, µ`)
        }
      }
    })
  }
}
