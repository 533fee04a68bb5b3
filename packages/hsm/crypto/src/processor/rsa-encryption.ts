import * as E from 'fp-ts/lib/Either.js'
import { CKZ, type MechanismParameter, type Rejection } from '@hsmlab/pkcs11'
import type { CryptoResult } from '../engine.ts'
import { hashOfMechanism, hashOfMgf } from '../hashes.ts'
import type { Algorithm } from '../mechanisms.ts'
import { leftPadded } from '../rsa/left-padded.ts'
import { oaepDecode, oaepEncode, oaepRoom } from '../rsa/oaep.ts'
import { PKCS1_OVERHEAD, pkcs1EncryptionPad, pkcs1EncryptionUnpad } from '../rsa/pkcs1-padding.ts'
import { andThen, type CryptoBackend, type MaybePromise } from './backend.ts'
import type { Handle } from './open-key.ts'
import { badParameter, DECRYPTION_FAILED, lengthRange, WRONG_MECHANISM, WRONG_PARAMETER } from './results.ts'
import { hasher } from './hasher.ts'

/** Pads a plaintext to the width of the modulus, and removes the padding. */
type Padding = Readonly<{
  /** The maximum plaintext length in bytes. Negative if no plaintext fits. */
  room: number
  pad: (plaintext: Uint8Array) => Uint8Array
  unpad: (block: Uint8Array) => Uint8Array | undefined
}>

type PaddingOf = (
  backend: CryptoBackend,
  modulusBytes: number,
  parameter: MechanismParameter,
) => E.Either<Rejection, Padding>

/** CloudHSM requires the same hash for OAEP and MGF1. A source of 0 without data is equivalent to an empty label. */
const oaep: PaddingOf = (backend, modulusBytes, parameter) => {
  if (parameter._tag !== 'oaep' && parameter._tag !== 'rsa-aes-wrap') return WRONG_PARAMETER
  const name = hashOfMechanism(parameter.hash)
  if (name === undefined || hashOfMgf(parameter.mgf) !== name) {
    return badParameter('OAEP takes SHA-1 or a SHA-2 hash, and CloudHSM needs the same one for MGF1.')
  }
  const { source, sourceData } = parameter
  if (source !== CKZ.CKZ_DATA_SPECIFIED && (source !== 0 || sourceData.length > 0)) {
    return badParameter('The source of OAEP must be CKZ_DATA_SPECIFIED.')
  }
  const hash = hasher(backend, name)
  return E.right({
    room: oaepRoom(hash, modulusBytes),
    pad: (plaintext) => oaepEncode(hash, sourceData, backend.randomBytes(hash.bytes), plaintext, modulusBytes),
    unpad: (block) => oaepDecode(hash, sourceData, block),
  })
}

const pkcs1: PaddingOf = (backend, modulusBytes) =>
  E.right({
    room: modulusBytes - PKCS1_OVERHEAD,
    pad: (plaintext) => pkcs1EncryptionPad(plaintext, modulusBytes, backend.randomBytes),
    unpad: pkcs1EncryptionUnpad,
  })

const raw: PaddingOf = (_backend, modulusBytes) =>
  E.right({
    room: modulusBytes,
    pad: (plaintext) => leftPadded(plaintext, modulusBytes),
    unpad: (block) => block.slice(),
  })

const PADDINGS: Readonly<Partial<Record<Algorithm, PaddingOf>>> = {
  'rsa-oaep': oaep,
  'rsa-aes-wrap': oaep,
  'rsa-pkcs1': pkcs1,
  'rsa-raw': raw,
}

const paddingFor = (
  backend: CryptoBackend,
  modulusBytes: number,
  algorithm: Algorithm,
  parameter: MechanismParameter,
): E.Either<Rejection, Padding> => PADDINGS[algorithm]?.(backend, modulusBytes, parameter) ?? WRONG_MECHANISM

/** CKM_RSA_PKCS, CKM_RSA_PKCS_OAEP and CKM_RSA_X_509 (PKCS#11 v3.1 §6.1). */
export const encryptRsa = (
  backend: CryptoBackend,
  { modulusBytes, key }: Extract<Handle, { _tag: 'rsa-public' }>,
  algorithm: Algorithm,
  parameter: MechanismParameter,
  plaintext: Uint8Array,
): CryptoResult => {
  const padding = paddingFor(backend, modulusBytes, algorithm, parameter)
  if (E.isLeft(padding)) return padding
  const { room, pad } = padding.right
  if (plaintext.length > room) return lengthRange('encrypt', plaintext.length, `at most ${room} bytes with this key`)
  return key.publicOperation(pad(plaintext))
}

export const decryptRsa = (
  backend: CryptoBackend,
  { modulusBytes, key }: Extract<Handle, { _tag: 'rsa-private' }>,
  algorithm: Algorithm,
  parameter: MechanismParameter,
  ciphertext: Uint8Array,
): MaybePromise<CryptoResult> => {
  const padding = paddingFor(backend, modulusBytes, algorithm, parameter)
  if (E.isLeft(padding)) return padding
  if (ciphertext.length !== modulusBytes)
    return lengthRange('decrypt', ciphertext.length, `${modulusBytes} bytes with this key`)
  return andThen(key.privateOperation(ciphertext), (block): CryptoResult => {
    if (E.isLeft(block)) return block.left._tag === 'CKR_DATA_INVALID' ? DECRYPTION_FAILED : block
    const plaintext = padding.right.unpad(block.right)
    block.right.fill(0)
    return plaintext === undefined ? DECRYPTION_FAILED : E.right(plaintext)
  })
}
