import * as E from 'fp-ts/lib/Either.js'
import { fromBase64 } from '@hsmlab/base'
import { CKM, CKZ, type Mechanism, NO_PARAMETER } from '@hsmlab/pkcs11'
import type { CliArguments, CliOption } from '../../syntax/syntax.ts'
import { countOf, textOf } from '../../syntax/given.ts'
import { hashAndMgf } from '../crypto/hash-functions.ts'
import { HASH_FUNCTION, MGF } from '../options.ts'
import { hexBytes } from './hex.ts'

const NONE = new Uint8Array(0)

/** A subcommand of `key wrap` and `key unwrap`. */
export type WrapMethod = Readonly<{
  name: string
  /** The separator in the member names that `key wrap` prints, as in AWS's samples. */
  joint: '_' | '-'
  /** The IV is returned beside the wrapped key, not in front of it. */
  hasIvApart: boolean
  options: ReadonlyArray<CliOption>
  mechanism: (args: CliArguments) => E.Either<string, Mechanism>
}>

/** The bytes of a hexadecimal option. */
export const hexOf = (args: CliArguments, name: string): E.Either<string, Uint8Array> => {
  const text = textOf(args, name)
  if (text === undefined) return E.right(NONE)
  const bytes = hexBytes(/^\s*0x/i.test(text) ? text : `0x${text.trim()}`)
  return bytes === undefined
    ? E.left(`Invalid value for --${name}: expected hexadecimal digits`)
    : E.right(fromBase64(bytes))
}

const GCM_OPTIONS: ReadonlyArray<CliOption> = [
  { name: 'aad', value: 'AAD', summary: 'Additional authenticated data, in hexadecimal' },
  { name: 'tag-length-bits', value: 'TAG_LENGTH_BITS', summary: 'Length of the tag in bits', required: true },
]

/** The HSM creates the IV, and puts it in front of the wrapped key. */
const gcm = (args: CliArguments): E.Either<string, Mechanism> => {
  const tagBits = countOf(args, 'tag-length-bits', 1, 128)
  if (E.isLeft(tagBits)) return tagBits
  const aad = hexOf(args, 'aad')
  if (E.isLeft(aad)) return aad
  const parameter = { _tag: 'gcm', iv: NONE, aad: aad.right, tagBits: tagBits.right ?? 0 } as const
  return E.right({ type: CKM.CKM_CLOUDHSM_AES_GCM, parameter })
}

const plain = (type: number) => () => E.right({ type, parameter: NO_PARAMETER })

const source = { source: CKZ.CKZ_DATA_SPECIFIED, sourceData: NONE } as const

const rsaOaep = (args: CliArguments): E.Either<string, Mechanism> => {
  const hashes = hashAndMgf(args)
  if (E.isLeft(hashes)) return hashes
  return E.right({ type: CKM.CKM_RSA_PKCS_OAEP, parameter: { _tag: 'oaep', ...hashes.right, ...source } })
}

/** Size in bits of the AES key that wraps the payload and is wrapped by the RSA key. AWS does not publish it. */
const AES_KEY_BITS = 256

const rsaAes = (args: CliArguments): E.Either<string, Mechanism> => {
  const hashes = hashAndMgf(args)
  if (E.isLeft(hashes)) return hashes
  const parameter = { _tag: 'rsa-aes-wrap', aesKeyBits: AES_KEY_BITS, ...hashes.right, ...source } as const
  return E.right({ type: CKM.CKM_RSA_AES_KEY_WRAP, parameter })
}

const method = (name: string, own: Pick<WrapMethod, 'mechanism'> & Partial<WrapMethod>): WrapMethod => ({
  name,
  joint: '_',
  hasIvApart: false,
  options: [],
  ...own,
})

/** "The key wrap command in CloudHSM CLI". */
export const WRAP_METHODS: ReadonlyArray<WrapMethod> = [
  method('aes-gcm', { options: GCM_OPTIONS, mechanism: gcm, hasIvApart: true }),
  method('aes-no-pad', { mechanism: plain(CKM.CKM_CLOUDHSM_AES_KEY_WRAP_NO_PAD) }),
  method('aes-pkcs5-pad', { mechanism: plain(CKM.CKM_CLOUDHSM_AES_KEY_WRAP_PKCS5_PAD) }),
  method('aes-zero-pad', { mechanism: plain(CKM.CKM_CLOUDHSM_AES_KEY_WRAP_ZERO_PAD) }),
  method('cloudhsm-aes-gcm', { options: GCM_OPTIONS, mechanism: gcm }),
  method('rsa-aes', { options: [HASH_FUNCTION, MGF], mechanism: rsaAes, joint: '-' }),
  method('rsa-oaep', { options: [HASH_FUNCTION, MGF], mechanism: rsaOaep, joint: '-' }),
  method('rsa-pkcs', { mechanism: plain(CKM.CKM_RSA_PKCS) }),
]
