import { sha512 } from '@noble/hashes/sha2.js'
import * as E from 'fp-ts/lib/Either.js'
import { type Outcome, type Refusal, refuseBecause } from '@hsmlab/aws-front'
import { type CryptoResult, digestInfo, ecdsaSignatureOf, ecdsaSigValue, HASHES, type HashName } from '@hsmlab/crypto'
import { CKG, CKM, type Mechanism, NO_PARAMETER } from '@hsmlab/pkcs11'
import type { CryptoEngine } from '@hsmlab/ports'
import type { OpenedMaterial } from '../material/materials.ts'
import { invalid } from '../refusals.ts'
import { factsOf, type KeySpec } from '../state/specs.ts'

export type MessageType = 'RAW' | 'DIGEST' | 'EXTERNAL_MU' | 'PRE_HASH'

/** The mechanism and the input with which the crypto engine computes a KMS signing algorithm. */
export type SigningPlan = Readonly<{ mechanism: Mechanism; input: Uint8Array }>

const ED25519_DIGEST_BYTES = 64
const MU_BYTES = 64

const hashIn = (algorithm: string): HashName => {
  if (algorithm.endsWith('384')) return 'SHA-384'
  return algorithm.endsWith('512') ? 'SHA-512' : 'SHA-256'
}

const suffixOf = (hash: HashName): '256' | '384' | '512' => hash.slice(-3) as '256' | '384' | '512'

const plain = (type: number, input: Uint8Array): SigningPlan => ({
  mechanism: { type, parameter: NO_PARAMETER },
  input,
})

const pss = (hash: HashName, type: number, input: Uint8Array): SigningPlan => {
  const suffix = suffixOf(hash)
  const parameter = {
    _tag: 'pss',
    hash: CKM[`CKM_SHA${suffix}`],
    mgf: CKG[`CKG_MGF1_SHA${suffix}`],
    saltLength: HASHES[hash].bytes,
  } as const
  return { mechanism: { type, parameter }, input }
}

/** Ed25519ph over a precomputed SHA-512 digest. */
const prehashed = (input: Uint8Array): SigningPlan => ({
  mechanism: { type: CKM.CKM_CLOUDHSM_EDDSA, parameter: { _tag: 'eddsa', prehash: true, context: new Uint8Array(0) } },
  input,
})

const lengthFault = (algorithm: string, bytes: number): Refusal =>
  refuseBecause(
    'ValidationException',
    `Digest is invalid length for algorithm ${algorithm}.`,
    `A digest for ${algorithm} has ${bytes} bytes.`,
  )

const typeFault = (algorithm: string, type: string): Refusal =>
  invalid(`Message type ${type} is incompatible with algorithm ${algorithm}.`)

const planOfHash = (algorithm: string, isDigest: boolean, message: Uint8Array): SigningPlan => {
  const hash = hashIn(algorithm)
  const suffix = suffixOf(hash)
  if (algorithm.startsWith('ECDSA')) return plain(isDigest ? CKM.CKM_ECDSA : CKM[`CKM_ECDSA_SHA${suffix}`], message)
  if (algorithm.startsWith('RSASSA_PSS')) {
    return pss(hash, isDigest ? CKM.CKM_RSA_PKCS_PSS : CKM[`CKM_SHA${suffix}_RSA_PKCS_PSS`], message)
  }
  return isDigest
    ? plain(CKM.CKM_RSA_PKCS, digestInfo(hash, message))
    : plain(CKM[`CKM_SHA${suffix}_RSA_PKCS`], message)
}

/** Only PRE_HASH skips the hash. KMS hashes a DIGEST again, as if it were the message. */
const planOfEd25519ph = (algorithm: string, type: MessageType, message: Uint8Array): Outcome<SigningPlan> => {
  if (type === 'EXTERNAL_MU') return typeFault(algorithm, type)
  if (type !== 'RAW' && message.length !== ED25519_DIGEST_BYTES) return lengthFault(algorithm, ED25519_DIGEST_BYTES)
  return E.right(prehashed(type === 'PRE_HASH' ? message : sha512(message)))
}

/** Returns the reason as Left if the message is invalid for its message type ("Sign", AWS KMS API Reference). */
export const planSignature = (algorithm: string, type: MessageType, message: Uint8Array): Outcome<SigningPlan> => {
  if (algorithm === 'ED25519_PH_SHA_512') return planOfEd25519ph(algorithm, type, message)
  if (type === 'PRE_HASH') return typeFault(algorithm, type)
  if (algorithm === 'ML_DSA_SHAKE_256') {
    if (type === 'DIGEST') return typeFault(algorithm, type)
    if (type === 'RAW') return E.right(plain(CKM.CKM_CLOUDHSM_ML_DSA, message))
    return message.length === MU_BYTES
      ? E.right(plain(CKM.CKM_CLOUDHSM_EXT_MU_ML_DSA, message))
      : lengthFault(algorithm, MU_BYTES)
  }
  if (type === 'EXTERNAL_MU') return typeFault(algorithm, type)
  const isDigest = type === 'DIGEST'
  if (algorithm === 'ED25519_SHA_512') {
    return isDigest ? typeFault(algorithm, type) : E.right(plain(CKM.CKM_CLOUDHSM_EDDSA, message))
  }
  const { bytes } = HASHES[hashIn(algorithm)]
  return isDigest && message.length !== bytes
    ? lengthFault(algorithm, bytes)
    : E.right(planOfHash(algorithm, isDigest, message))
}

/** ECDSA signatures are DER-encoded (ANSI X9.62-2005), as in KMS. */
export const signWith = async (
  engine: CryptoEngine,
  spec: KeySpec,
  opened: OpenedMaterial,
  { mechanism, input }: SigningPlan,
): Promise<CryptoResult> => {
  const signature = await engine.sign(opened.secretKey(), mechanism, input)
  return factsOf(spec).kind === 'ec' ? E.map(ecdsaSigValue)(signature) : signature
}

export const isSignedWith = async (
  engine: CryptoEngine,
  spec: KeySpec,
  opened: OpenedMaterial,
  { mechanism, input }: SigningPlan,
  signature: Uint8Array,
): Promise<boolean> => {
  const facts = factsOf(spec)
  const plainSignature = facts.kind === 'ec' ? ecdsaSignatureOf(signature, facts.orderBytes) : signature
  if (plainSignature === undefined) return false
  return E.isRight(await engine.verify(opened.publicKey(), mechanism, input, plainSignature))
}

/** HMAC with the hash function of the key spec. */
export const macWith = async (
  engine: CryptoEngine,
  spec: KeySpec,
  opened: OpenedMaterial,
  message: Uint8Array,
): Promise<CryptoResult> => {
  const suffix = spec.slice(-3) as '224' | '256' | '384' | '512'
  return engine.sign(opened.secretKey(), plain(CKM[`CKM_SHA${suffix}_HMAC`], message).mechanism, message)
}
