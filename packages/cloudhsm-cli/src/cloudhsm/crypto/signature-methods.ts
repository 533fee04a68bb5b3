import * as E from 'fp-ts/lib/Either.js'
import { equalBytes } from '@hsmlab/base'
import { digestInfo, HASHES } from '@hsmlab/crypto'
import { CKM, type Mechanism, NO_PARAMETER } from '@hsmlab/pkcs11'
import type { CliArguments, CliOption } from '../../syntax/syntax.ts'
import { countOf, textOf } from '../../syntax/given.ts'
import { bytesGiven, digestGiven } from '../files.ts'
import { HASH_FUNCTION, MGF } from '../options.ts'
import { HASH_FUNCTIONS, type HashFunction, hashAndMgf, hashFunctionOf } from './hash-functions.ts'

/** The message and mechanism for an HSM, to sign or verify. */
export type SignatureCall = Readonly<{ mechanism: Mechanism; message: Uint8Array; wasBareDigest?: true }>
type Attempt<A> = Promise<E.Either<string, A>>

/** A subcommand of `crypto sign` and `crypto verify`. */
export type SignatureMethod = Readonly<{
  name: string
  options: ReadonlyArray<CliOption>
  call: (args: CliArguments) => Attempt<SignatureCall>
}>

const dataType = (...choices: ReadonlyArray<string>): CliOption => ({
  name: 'data-type',
  value: 'DATA_TYPE',
  summary: 'raw: the data is the message; digest: it is already hashed [default: raw]',
  choices,
})
const DATA_TYPE = dataType('raw', 'digest')

/** Hashes the message here, like CloudHSM's client, so that messages can have any length. */
const digestOf = async (args: CliArguments, hash: HashFunction): Attempt<Uint8Array> => {
  if (textOf(args, 'data-type') !== 'digest') return digestGiven(args, 'data', hash)
  const digest = await bytesGiven(args, 'data')
  const { bytes } = HASHES[HASH_FUNCTIONS[hash]]
  if (E.isLeft(digest) || digest.right.length === bytes) return digest
  return E.left(`A digest of ${hash} has ${bytes} bytes, not ${digest.right.length}`)
}

const hashed =
  (mechanismOf: (args: CliArguments) => E.Either<string, Mechanism>) =>
  async (args: CliArguments): Attempt<SignatureCall> => {
    const hash = hashFunctionOf(args)
    if (E.isLeft(hash)) return hash
    const mechanism = mechanismOf(args)
    if (E.isLeft(mechanism)) return mechanism
    const digest = await digestOf(args, hash.right)
    if (E.isLeft(digest)) return digest
    return E.right({ mechanism: mechanism.right, message: digest.right })
  }

const plain = (type: number) => () => E.right({ type, parameter: NO_PARAMETER })

/** With `--data-type digest`, the data is a DER DigestInfo (RFC 8017 §9.2). A bare hash is accepted outside strict mode. */
const rsaPkcs = async (args: CliArguments): Attempt<SignatureCall> => {
  const hash = hashFunctionOf(args)
  if (E.isLeft(hash)) return hash
  const name = HASH_FUNCTIONS[hash.right]
  const mechanism = { type: CKM.CKM_RSA_PKCS, parameter: NO_PARAMETER }
  const isDigest = textOf(args, 'data-type') === 'digest'
  const data = await (isDigest ? bytesGiven(args, 'data') : digestGiven(args, 'data', hash.right))
  if (E.isLeft(data)) return data
  const { bytes } = HASHES[name]
  const message = digestInfo(name, data.right.subarray(-bytes))
  if (data.right.length === bytes) return E.right({ mechanism, message, ...(isDigest && { wasBareDigest: true }) })
  if (data.right.length > bytes && equalBytes(message, data.right)) return E.right({ mechanism, message })
  return E.left(`The digest is not a DER DigestInfo of ${hash.right} (RFC 8017, section 9.2)`)
}

const pss = (args: CliArguments): E.Either<string, Mechanism> => {
  const hashes = hashAndMgf(args)
  if (E.isLeft(hashes)) return hashes
  const saltLength = countOf(args, 'salt-length', 0, 512)
  if (E.isLeft(saltLength)) return saltLength
  const parameter = { _tag: 'pss', ...hashes.right, saltLength: saltLength.right ?? 0 } as const
  return E.right({ type: CKM.CKM_RSA_PKCS_PSS, parameter })
}

const ED25519PH: Mechanism = {
  type: CKM.CKM_CLOUDHSM_EDDSA,
  parameter: { _tag: 'eddsa', prehash: true, context: new Uint8Array(0) },
}

/** The longest message that is sent to the HSM without being hashed here. */
const WHOLE_BYTES_MAX = 512 * 1024

const whole =
  (mechanismOf: (args: CliArguments) => Mechanism, bytesMax = WHOLE_BYTES_MAX) =>
  async (args: CliArguments): Attempt<SignatureCall> => {
    const message = await bytesGiven(args, 'data')
    if (E.isLeft(message)) return message
    if (message.right.length > bytesMax) return E.left(`The data is longer than ${bytesMax} bytes`)
    return E.right({ mechanism: mechanismOf(args), message: message.right })
  }

const mlDsa = (args: CliArguments): Mechanism => {
  const isMu = textOf(args, 'data-type') === 'external-mu'
  return { type: isMu ? CKM.CKM_CLOUDHSM_EXT_MU_ML_DSA : CKM.CKM_CLOUDHSM_ML_DSA, parameter: NO_PARAMETER }
}

const SALT_LENGTH: CliOption = {
  name: 'salt-length',
  value: 'SALT_LENGTH',
  summary: 'Length of the salt in bytes',
  required: true,
}

/** "The crypto sign category in CloudHSM CLI". */
export const SIGNATURE_METHODS: ReadonlyArray<SignatureMethod> = [
  { name: 'ecdsa', options: [HASH_FUNCTION, DATA_TYPE], call: hashed(plain(CKM.CKM_ECDSA)) },
  {
    name: 'ed25519',
    options: [],
    call: whole(() => ({ type: CKM.CKM_CLOUDHSM_EDDSA, parameter: NO_PARAMETER }), 16_000),
  },
  {
    name: 'ed25519ph',
    options: [
      { ...DATA_TYPE, required: true },
      { ...HASH_FUNCTION, choices: ['sha512'] },
    ],
    call: hashed(() => E.right(ED25519PH)),
  },
  {
    name: 'ml-dsa',
    options: [
      { ...dataType('raw', 'external-mu'), required: true },
      { ...HASH_FUNCTION, choices: ['shake256'] },
    ],
    call: whole(mlDsa),
  },
  {
    name: 'rsa-pkcs',
    options: [HASH_FUNCTION, DATA_TYPE],
    call: rsaPkcs,
  },
  { name: 'rsa-pkcs-pss', options: [HASH_FUNCTION, MGF, SALT_LENGTH, DATA_TYPE], call: hashed(pss) },
]
