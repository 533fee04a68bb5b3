import * as E from 'fp-ts/lib/Either.js'
import { equalBytes } from '@hsmlab/base'
import type { ClientResult } from '@hsmlab/client'
import { lengthRange } from '@hsmlab/crypto'
import type { Mechanism } from '@hsmlab/pkcs11'
import { type CallResult, type Reply, whenDone } from '../call-result.ts'
import { EMPTY, fit, type Output, type Room } from '../output.ts'
import { BEGUN_IN_PARTS, onlyInOnePart } from '../refusals.ts'
import { blockMode } from './block-modes.ts'
import { createBlockStream } from './block-stream.ts'
import { outputLength } from './cipher-length.ts'
import { splitNewIv, underNewIv } from './new-iv.ts'
import type { CipherOperation, EncryptOperation } from './operation.ts'
import type { KeyOperation } from './sign.ts'

export type Direction = 'encrypt' | 'decrypt'

/** One stateless operation of the HSM. */
export type CipherCall = (mechanism: Mechanism, input: Uint8Array) => ClientResult<Uint8Array>

/**
 * Caches a result that did not fit into the program's buffer. A second call with the same input and a larger buffer gets the cached result,
 * so the HSM computes it only once.
 */
const createResultCache = () => {
  let kept: Uint8Array | undefined
  let of: Uint8Array | undefined

  return {
    hand: (input: Uint8Array, room: Room, make: () => Reply<Uint8Array>): Reply<Output> => {
      if (kept !== undefined && of !== undefined && equalBytes(input, of)) return E.right(fit(kept, room))
      return whenDone(make(), (created): CallResult<Output> => {
        if (E.isLeft(created)) return created
        const output = fit(created.right, room)
        if (typeof output === 'number') {
          kept = created.right
          of = input.slice()
        }
        return E.right(output)
      })
    },
  }
}

/** A mechanism that needs the whole message at once, such as AES-GCM ("Known issues for the PKCS #11 library"). */
const wholeOnly = <Whole>({ facts }: KeyOperation, whole: CipherOperation<Whole>['whole']): CipherOperation<Whole> => ({
  whole,
  update: () => onlyInOnePart(facts.name),
  final: () => onlyInOnePart(facts.name),
})

/** Encryption or decryption, in one part or several, with stateless HSM operations. */
const cipherOperation = (operation: KeyOperation, direction: Direction): CipherOperation => {
  const { application, key, mechanism, facts } = operation
  const { limitBytes } = facts
  const call: CipherCall = (of, input) => application[direction](key.handle, of, input)
  const keeper = createResultCache()

  const whole =
    (compute: (input: Uint8Array) => Reply<Uint8Array>): CipherOperation['whole'] =>
    (input, room) => {
      const { exact, bytes } = outputLength(operation, direction, input.length)
      if (room === undefined || (exact && room < bytes)) return E.right(bytes)
      return keeper.hand(input, room, () => compute(input))
    }

  const mode = blockMode(facts.algorithm)
  if (mode === undefined)
    return wholeOnly(
      operation,
      whole((input) => call(mechanism, input)),
    )

  const stream = createBlockStream(call, mechanism, mode, direction)
  const inOne = whole((input) => createBlockStream(call, mechanism, mode, direction).all(input))
  let begun = false
  return {
    whole: (input, room) => {
      if (begun) return BEGUN_IN_PARTS
      if (limitBytes === undefined || input.length <= limitBytes) return inOne(input, room)
      return lengthRange(
        direction,
        input.length,
        `at most ${limitBytes} bytes in one call`,
        'Pass it in parts, with Update and Final.',
      )
    },
    update: (part, room) => {
      const length = stream.lengthAfter(part.length)
      if (room === undefined || room < length) return E.right(length)
      begun = true
      return stream.update(part)
    },
    final: (room) => {
      const { exact, bytes } = stream.finalLength()
      if (room === undefined || (exact && room < bytes)) return E.right(bytes)
      return keeper.hand(EMPTY, room, stream.final)
    },
  }
}

export const decryptOperation = (operation: KeyOperation): CipherOperation => cipherOperation(operation, 'decrypt')

/** If the HSM generates the IV of a CKM_AES_GCM encryption, the IV is returned with the ciphertext. */
export const encryptOperation = (operation: KeyOperation): EncryptOperation => {
  const { application, key, mechanism, makesIv } = operation
  if (!makesIv) return cipherOperation(operation, 'encrypt')
  return wholeOnly(operation, (plaintext, room) => {
    const length = outputLength(operation, 'encrypt', plaintext.length).bytes
    if (room === undefined || room < length) return E.right(length)
    return application
      .encrypt(key.handle, underNewIv(mechanism), plaintext)
      .then(E.map((sealed) => splitNewIv(sealed, room)))
  })
}
