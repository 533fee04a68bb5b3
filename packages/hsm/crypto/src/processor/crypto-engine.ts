import * as E from 'fp-ts/lib/Either.js'
import { type Mechanism, refuse, type Rejection } from '@hsmlab/pkcs11'
import type { CryptoEngine, CryptoResult, OpenKey } from '../engine.ts'
import { lackingFunction, unknownMechanism } from '../mechanism-rules.ts'
import { type MechanismFacts, mechanismFacts, type MechanismFunction, takesParameter } from '../mechanisms.ts'
import { andThen, type CryptoBackend, type Direction, type MaybePromise } from './backend.ts'
import { cipherWith } from './ciphers.ts'
import { deriveByCounter } from './counter-mode-kdf.ts'
import { deriveEcdh } from './ecdh.ts'
import { closeHandle, GENERIC_SECRET_BYTES_MAX, type Handle, openKey } from './open-key.ts'
import { publicHalf } from './public-half.ts'
import { lengthRange, WRONG_KEY, WRONG_MECHANISM, WRONG_PARAMETER } from './results.ts'
import { signWith, verifyWith } from './signatures.ts'
import { ofAKey } from './wrap-codes.ts'

const KEY_TYPES = {
  aes: 'CKK_AES',
  des3: 'CKK_DES3',
  mac: 'CKK_GENERIC_SECRET',
  'ec-private': 'CKK_EC',
  'ec-public': 'CKK_EC',
  'ed25519-private': 'CKK_EC',
  'ed25519-public': 'CKK_EC',
  'rsa-private': 'CKK_RSA',
  'rsa-public': 'CKK_RSA',
  'ml-dsa-private': 'CKK_CLOUDHSM_ML_DSA',
  'ml-dsa-public': 'CKK_CLOUDHSM_ML_DSA',
} as const

const ML_DSA_SEED_BYTES = 32

/** Looks up a mechanism and checks that it supports the function and the parameter type. */
const planned = (mechanism: Mechanism, mechanismFunction: MechanismFunction): E.Either<Rejection, MechanismFacts> => {
  const facts = mechanismFacts(mechanism.type)
  if (facts === undefined) return E.left(unknownMechanism(mechanism.type))
  if (!facts.functions.includes(mechanismFunction)) return E.left(lackingFunction(facts, mechanismFunction))
  return takesParameter(facts, mechanism.parameter) ? E.right(facts) : WRONG_PARAMETER
}

const tooLong = ({ limitBytes = Infinity }: MechanismFacts, { length }: Uint8Array): CryptoResult | undefined =>
  length > limitBytes ? lengthRange('sign', length, `at most ${limitBytes} bytes`) : undefined

/** Builds an engine on a backend. */
export const cryptoEngine = (backend: CryptoBackend): CryptoEngine => {
  const handles = new WeakMap<OpenKey, Handle>()

  const open: CryptoEngine['open'] = (material) => {
    const opened = openKey(backend, material)
    if (E.isLeft(opened)) return opened
    const handle = opened.right
    const key: OpenKey = {
      keyType: KEY_TYPES[handle._tag],
      bits: handle.bits,
      close: () => {
        if (handles.delete(key)) closeHandle(handle)
      },
    }
    handles.set(key, handle)
    return E.right(key)
  }

  /** Whether the key is open and of a type that the mechanism works with. */
  const handleFor = (key: OpenKey, facts: MechanismFacts): E.Either<Rejection, Handle> => {
    const handle = handles.get(key)
    if (handle === undefined) return refuse('CKR_KEY_HANDLE_INVALID', 'The key was deleted or changed in the meantime.')
    return facts.keyTypes.includes(key.keyType) ? E.right(handle) : WRONG_KEY
  }

  const digest: CryptoEngine['digest'] = (mechanism, message) => {
    const plan = planned(mechanism, 'digest')
    if (E.isLeft(plan)) return plan
    const { hash } = plan.right
    return hash === undefined ? WRONG_MECHANISM : E.right(backend.hash(hash, message))
  }

  const sign: CryptoEngine['sign'] = (key, mechanism, message): MaybePromise<CryptoResult> => {
    const plan = planned(mechanism, 'sign')
    if (E.isLeft(plan)) return plan
    const handle = handleFor(key, plan.right)
    if (E.isLeft(handle)) return handle
    return tooLong(plan.right, message) ?? signWith(backend, handle.right, plan.right, mechanism.parameter, message)
  }

  const verify: CryptoEngine['verify'] = (key, mechanism, message, signature): MaybePromise<CryptoResult> => {
    const plan = planned(mechanism, 'verify')
    if (E.isLeft(plan)) return plan
    const handle = handleFor(key, plan.right)
    if (E.isLeft(handle)) return handle
    return (
      tooLong(plan.right, message) ??
      verifyWith(backend, handle.right, plan.right, mechanism.parameter, message, signature)
    )
  }

  /** Encrypts or decrypts data or a key, depending on `mechanismFunction`. */
  const cipher = (
    direction: Direction,
    mechanismFunction: MechanismFunction,
    key: OpenKey,
    mechanism: Mechanism,
    input: Uint8Array,
  ): MaybePromise<CryptoResult> => {
    const plan = planned(mechanism, mechanismFunction)
    if (E.isLeft(plan)) return plan
    const handle = handleFor(key, plan.right)
    if (E.isLeft(handle)) return handle
    return cipherWith(backend, handle.right, plan.right, direction, mechanism.parameter, input)
  }

  const derive: CryptoEngine['derive'] = (key, mechanism, lengthBytes): MaybePromise<CryptoResult> => {
    const plan = planned(mechanism, 'derive')
    if (E.isLeft(plan)) return plan
    const opened = handleFor(key, plan.right)
    if (E.isLeft(opened)) return opened
    if (lengthBytes < 1 || lengthBytes > GENERIC_SECRET_BYTES_MAX) {
      return refuse('CKR_KEY_SIZE_RANGE', `A derived key has 1 to ${GENERIC_SECRET_BYTES_MAX} bytes.`)
    }
    const handle = opened.right
    if (handle._tag === 'ec-private') return deriveEcdh(backend, handle, mechanism.parameter, lengthBytes)
    const isBase = handle._tag === 'aes' || handle._tag === 'mac'
    return isBase ? deriveByCounter(handle, mechanism.parameter, lengthBytes) : WRONG_KEY
  }

  return {
    ...primitivesOf(backend),
    name: backend.name,
    generateEc: backend.generateEc,
    generateRsa: backend.generateRsa,
    generateMlDsa: (parameterSet) => {
      const seed = backend.randomBytes(ML_DSA_SEED_BYTES)
      return { seed, publicKey: backend.mlDsa.publicKeyOf(parameterSet, seed) }
    },
    publicHalf: (material) => publicHalf(backend, material),
    open,
    digest,
    startHash: backend.startHash,
    sign,
    verify,
    encrypt: (key, mechanism, plaintext) => cipher('encrypt', 'encrypt', key, mechanism, plaintext),
    decrypt: (key, mechanism, ciphertext) => cipher('decrypt', 'decrypt', key, mechanism, ciphertext),
    wrap: (key, mechanism, payload) => andThen(cipher('encrypt', 'wrap', key, mechanism, payload), ofAKey),
    unwrap: (key, mechanism, wrapped) => andThen(cipher('decrypt', 'unwrap', key, mechanism, wrapped), ofAKey),
    derive,
  }
}

const primitivesOf = (backend: CryptoBackend) => {
  const { sha256, hmacSha256, hkdfSha256, aesGcm, x25519, ed25519, pbkdf2Sha256 } = backend
  const { aesKeyWrapPadded, aesKeyUnwrapPadded } = backend
  return { sha256, hmacSha256, hkdfSha256, aesGcm, x25519, ed25519, pbkdf2Sha256, aesKeyWrapPadded, aesKeyUnwrapPadded }
}
