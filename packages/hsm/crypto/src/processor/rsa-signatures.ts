import * as E from 'fp-ts/lib/Either.js'
import { equalBytes } from '@hsmlab/base'
import type { MechanismParameter, Rejection } from '@hsmlab/pkcs11'
import type { CryptoResult } from '../engine.ts'
import { hashOfMechanism, hashOfMgf } from '../hashes.ts'
import type { MechanismFacts } from '../mechanisms.ts'
import { digestInfo } from '../rsa/digest-info.ts'
import { pssEncode, pssFits, type PssRule, pssVerify } from '../rsa/emsa-pss.ts'
import { leftPadded } from '../rsa/left-padded.ts'
import { PKCS1_OVERHEAD, pkcs1SignaturePad } from '../rsa/pkcs1-padding.ts'
import type { CryptoBackend, MaybePromise } from './backend.ts'
import type { Handle } from './open-key.ts'
import { badParameter, lengthRange, SIGNATURE_INVALID, verdict, WRONG_MECHANISM, WRONG_PARAMETER } from './results.ts'
import { hasher } from './hasher.ts'

type PrivateHandle = Extract<Handle, { _tag: 'rsa-private' }>
type PublicHandle = Extract<Handle, { _tag: 'rsa-public' }>
type RsaHandle = PrivateHandle | PublicHandle

const HASH_FIRST = 'Hash the message first, or use a mechanism that hashes it.'

/** The digest to sign: computed here, or supplied by the caller. */
const digestOf = (backend: CryptoBackend, facts: MechanismFacts, message: Uint8Array): Uint8Array =>
  facts.hash === undefined ? message : backend.hash(facts.hash, message)

type PssPlan = Readonly<{ rule: PssRule; digest: Uint8Array }>

const pssPlan = (
  backend: CryptoBackend,
  handle: RsaHandle,
  facts: MechanismFacts,
  parameter: MechanismParameter,
  message: Uint8Array,
): E.Either<Rejection, PssPlan> => {
  if (parameter._tag !== 'pss') return WRONG_PARAMETER
  const hash = hashOfMechanism(parameter.hash)
  const mgf = hashOfMgf(parameter.mgf)
  if (hash === undefined || mgf === undefined) return badParameter('PSS and its MGF1 take SHA-1 or a SHA-2 hash.')
  if (facts.hash !== undefined && facts.hash !== hash)
    return badParameter(`${facts.name} needs ${facts.hash} in its parameter.`)
  const { saltLength } = parameter
  const rule = { hash: hasher(backend, hash), mgf: hasher(backend, mgf), saltLength }
  if (!Number.isInteger(saltLength) || saltLength < 0 || !pssFits(rule, handle.bits)) {
    return badParameter('The salt of PSS is too long for this key and hash.')
  }
  const digest = digestOf(backend, facts, message)
  if (digest.length === rule.hash.bytes) return E.right({ rule, digest })
  return lengthRange('sign', digest.length, `a ${hash} digest of ${rule.hash.bytes} bytes`, HASH_FIRST)
}

const pkcs1Block = (
  backend: CryptoBackend,
  handle: RsaHandle,
  facts: MechanismFacts,
  message: Uint8Array,
): CryptoResult => {
  const digest = digestOf(backend, facts, message)
  const data = facts.hash === undefined ? digest : digestInfo(facts.hash, digest)
  const room = handle.modulusBytes - PKCS1_OVERHEAD
  if (data.length > room) return lengthRange('sign', data.length, `at most ${room} bytes with this key`, HASH_FIRST)
  return E.right(pkcs1SignaturePad(data, handle.modulusBytes))
}

const pssBlock = (
  backend: CryptoBackend,
  handle: RsaHandle,
  facts: MechanismFacts,
  parameter: MechanismParameter,
  message: Uint8Array,
): CryptoResult => {
  const plan = pssPlan(backend, handle, facts, parameter, message)
  if (E.isLeft(plan)) return plan
  const { rule, digest } = plan.right
  return E.right(pssEncode(rule, digest, backend.randomBytes(rule.saltLength), handle.bits))
}

/** For CKM_RSA_X_509 the block is the message itself, an integer below the modulus. */
const rawBlock = ({ modulusBytes }: RsaHandle, message: Uint8Array): CryptoResult =>
  message.length > modulusBytes
    ? lengthRange('sign', message.length, `at most ${modulusBytes} bytes with this key`)
    : E.right(leftPadded(message, modulusBytes))

/** The padded block that the private key signs, for the deterministic mechanisms. PSS is randomized, so it has no fixed block. */
const fixedBlock = (
  backend: CryptoBackend,
  handle: RsaHandle,
  facts: MechanismFacts,
  message: Uint8Array,
): CryptoResult => {
  if (facts.algorithm === 'rsa-raw') return rawBlock(handle, message)
  return facts.algorithm === 'rsa-pkcs1' ? pkcs1Block(backend, handle, facts, message) : WRONG_MECHANISM
}

/** CKM_RSA_PKCS, CKM_RSA_PKCS_PSS, their hashing forms, and CKM_RSA_X_509 (PKCS#11 v3.1 §6.1). */
export const signRsa = (
  backend: CryptoBackend,
  handle: PrivateHandle,
  facts: MechanismFacts,
  parameter: MechanismParameter,
  message: Uint8Array,
): MaybePromise<CryptoResult> => {
  const block =
    facts.algorithm === 'rsa-pss'
      ? pssBlock(backend, handle, facts, parameter, message)
      : fixedBlock(backend, handle, facts, message)
  return E.isLeft(block) ? block : handle.key.privateOperation(block.right)
}

export const verifyRsa = (
  backend: CryptoBackend,
  handle: PublicHandle,
  facts: MechanismFacts,
  parameter: MechanismParameter,
  message: Uint8Array,
  signature: Uint8Array,
): CryptoResult => {
  const opened = handle.key.publicOperation(signature)
  if (facts.algorithm === 'rsa-pss') {
    const plan = pssPlan(backend, handle, facts, parameter, message)
    if (E.isLeft(plan)) return plan
    if (E.isLeft(opened)) return SIGNATURE_INVALID
    return verdict(pssVerify(plan.right.rule, plan.right.digest, opened.right, handle.bits))
  }
  const expected = fixedBlock(backend, handle, facts, message)
  if (E.isLeft(expected)) return expected
  return E.isLeft(opened) ? SIGNATURE_INVALID : verdict(equalBytes(opened.right, expected.right))
}
