import { concatBytes } from '@noble/hashes/utils.js'
import * as E from 'fp-ts/lib/Either.js'
import {
  CK_SP800_108_DKM_LENGTH_METHOD,
  CKM,
  type CounterKdfField,
  type MechanismParameter,
  nameOf,
  type Rejection,
} from '@hsmlab/pkcs11'
import { numberToBytes } from '../bytes.ts'
import type { CryptoResult } from '../engine.ts'
import { HASHES } from '../hashes.ts'
import { mechanismFacts } from '../mechanisms.ts'
import type { Handle } from './open-key.ts'
import { badParameter, WRONG_KEY, WRONG_PARAMETER } from './results.ts'

/** The widths that CloudHSM accepts, in bits (AWS's samples `hmac_kdf`, `aes_cmac_kdf` and `AesCmacKdfOperationsRunner`). */
const COUNTER_BITS: ReadonlySet<number> = new Set([8, 16, 32])
const LENGTH_BITS: ReadonlySet<number> = new Set([8, 16, 32, 64])

const BAD_FIELD = badParameter(
  'A counter has 8, 16 or 32 bits. A length has 8, 16, 32 or 64 bits, is wide enough for the length of the key, and has ' +
    'the method CK_SP800_108_DKM_LENGTH_SUM_OF_KEYS.',
)

type Prf = Readonly<{ bytes: number; compute: (message: Uint8Array) => Uint8Array }>
type BaseKey = Extract<Handle, { _tag: 'aes' | 'mac' }>

/** CMAC needs an AES key. HMAC accepts any secret key. */
const prfOf = (base: BaseKey, prf: number): E.Either<Rejection, Prf> => {
  if (prf === CKM.CKM_AES_CMAC) {
    return base._tag === 'aes' ? E.right({ bytes: 16, compute: base.key.cmac }) : WRONG_KEY
  }
  const facts = mechanismFacts(prf)
  if (facts?.algorithm !== 'hmac' || facts.hash === undefined)
    return badParameter(`The PRF is ${nameOf(CKM, prf)}, and must be CKM_AES_CMAC or an HMAC.`)
  const { hash } = facts
  return E.right({ bytes: HASHES[hash].bytes, compute: (message) => base.key.mac(hash, message) })
}

const integer = (value: number, bits: number, littleEndian: boolean): Uint8Array => {
  const bytes = numberToBytes(BigInt(value), bits / 8)
  return littleEndian ? bytes.toReversed() : bytes
}

const isGood = (field: CounterKdfField, lengthBits: number): boolean => {
  switch (field._tag) {
    case 'bytes':
      return true
    case 'counter':
      return COUNTER_BITS.has(field.widthBits)
    case 'dkm-length': {
      const isOneKey = field.method === CK_SP800_108_DKM_LENGTH_METHOD.CK_SP800_108_DKM_LENGTH_SUM_OF_KEYS
      return isOneKey && LENGTH_BITS.has(field.widthBits) && lengthBits < 2 ** field.widthBits
    }
  }
}

const bytesOf = (field: CounterKdfField, counter: number, lengthBits: number): Uint8Array => {
  switch (field._tag) {
    case 'bytes':
      return field.value
    case 'counter':
      return integer(counter, field.widthBits, field.littleEndian)
    case 'dkm-length':
      return integer(lengthBits, field.widthBits, field.littleEndian)
  }
}

/** CKM_SP800_108_COUNTER_KDF (SP 800-108 rev. 1 §4.1, PKCS#11 v3.1 §6.26.6), with exactly one counter at any position. */
export const deriveByCounter = (base: BaseKey, parameter: MechanismParameter, length: number): CryptoResult => {
  if (parameter._tag !== 'counter-kdf') return WRONG_PARAMETER
  const { fields } = parameter
  const counters = fields.filter(({ _tag }) => _tag === 'counter')
  if (counters.length !== 1) return badParameter(`The KDF's input has ${counters.length} counters, and needs one.`)
  if (!fields.every((field) => isGood(field, length * 8))) return BAD_FIELD
  const prf = prfOf(base, parameter.prf)
  if (E.isLeft(prf)) return prf
  const { bytes, compute } = prf.right
  const blocks = Array.from({ length: Math.ceil(length / bytes) }, (_, i) =>
    compute(concatBytes(...fields.map((field) => bytesOf(field, i + 1, length * 8)))),
  )
  return E.right(concatBytes(...blocks).slice(0, length))
}
