import { factsOf, type KeyUsage } from '../state/specs.ts'
import type { KmsKey } from '../state/state.ts'

const ALWAYS = ['CreateGrant', 'RetireGrant', 'DescribeKey']
const ENCRYPTING = ['Encrypt', 'Decrypt', 'ReEncryptFrom', 'ReEncryptTo']
const DATA_KEYS = ['', 'WithoutPlaintext'].flatMap((end) => [`GenerateDataKey${end}`, `GenerateDataKeyPair${end}`])
const BY_USAGE: Readonly<Record<KeyUsage, ReadonlyArray<string>>> = {
  ENCRYPT_DECRYPT: ENCRYPTING,
  SIGN_VERIFY: ['Sign', 'Verify'],
  GENERATE_VERIFY_MAC: ['GenerateMac', 'VerifyMac'],
  KEY_AGREEMENT: ['DeriveSharedSecret'],
  ENCAPSULATE_DECAPSULATE: ['Encapsulate', 'Decapsulate'],
}

/** The grant operations that a key of this spec and usage supports ("Grant operations"). */
export const possibleFor = ({ spec, usage }: KmsKey): ReadonlyArray<string> => {
  const { kind } = factsOf(spec)
  const isAsymmetric = kind !== 'symmetric' && kind !== 'hmac'
  return [
    ...ALWAYS,
    ...BY_USAGE[usage],
    ...(kind === 'symmetric' ? DATA_KEYS : []),
    ...(isAsymmetric ? ['GetPublicKey'] : []),
  ]
}
