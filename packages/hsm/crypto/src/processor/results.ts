import * as E from 'fp-ts/lib/Either.js'
import { refuse, type Rejection } from '@hsmlab/pkcs11'
import type { CryptoResult } from '../engine.ts'
import type { Direction } from './backend.ts'

type Refusal = E.Either<Rejection, never>

const VALID: CryptoResult = E.right(new Uint8Array(0))
export const SIGNATURE_INVALID = refuse('CKR_SIGNATURE_INVALID', 'The signature does not match the data and the key.')
export const WRONG_KEY = refuse(
  'CKR_KEY_TYPE_INCONSISTENT',
  'The mechanism does not work with this kind of key, or with this half of a key pair.',
)
export const WRONG_PARAMETER = refuse(
  'CKR_MECHANISM_PARAM_INVALID',
  'The parameter is not of the kind that the mechanism takes.',
)
export const WRONG_MECHANISM = refuse('CKR_MECHANISM_INVALID', 'The mechanism does not do this with such a key.')
export const ABOVE_MODULUS = refuse('CKR_DATA_INVALID', 'As a number, the input is not below the modulus of the key.')

/** Every cause has the same message, because different messages would be a padding oracle (RFC 8017 §7.2). */
export const DECRYPTION_FAILED = refuse(
  'CKR_ENCRYPTED_DATA_INVALID',
  'The input does not decrypt: it was made with another key, mechanism or parameter, or it was altered.',
)

/** The result of a verification. */
export const verdict = (holds: boolean): CryptoResult => (holds ? VALID : SIGNATURE_INVALID)

export const badParameter = (message: string, fix?: string): Refusal =>
  refuse('CKR_MECHANISM_PARAM_INVALID', message, fix)

/** The error for an input length that the mechanism does not accept. `takes` describes the valid lengths, as in `at most 64 bytes`. */
export const lengthRange = (direction: Direction | 'sign', bytes: number, takes: string, fix?: string): Refusal =>
  refuse(
    direction === 'decrypt' ? 'CKR_ENCRYPTED_DATA_LEN_RANGE' : 'CKR_DATA_LEN_RANGE',
    `The input has ${bytes} bytes, and the mechanism takes ${takes}.`,
    fix,
  )

export const signatureLengthRange = (bytes: number, wantedBytes: number): Refusal =>
  refuse(
    'CKR_SIGNATURE_LEN_RANGE',
    `The signature has ${bytes} bytes, and one of this key and mechanism has ${wantedBytes}.`,
    'Check key and mechanism. An ECDSA signature is r and s side by side, without DER.',
  )
