import type { Reply } from '../call-result.ts'
import type { Output, Room, EncryptOutput } from '../output.ts'

/**
 * An active operation of a session. If the output does not fit, a call returns the required length and changes nothing. Every other call
 * except an update finishes the operation.
 */
export interface SignOperation {
  readonly whole: (message: Uint8Array, room: Room) => Reply<Output>
  readonly update: (part: Uint8Array) => Reply<void>
  readonly final: (room: Room) => Reply<Output>
}

export type DigestOperation = SignOperation

export interface VerifyOperation {
  readonly whole: (message: Uint8Array, signature: Uint8Array) => Reply<void>
  readonly update: (part: Uint8Array) => Reply<void>
  readonly final: (signature: Uint8Array) => Reply<void>
}

export interface CipherOperation<Whole = Output> {
  readonly whole: (input: Uint8Array, room: Room) => Reply<Whole>
  readonly update: (part: Uint8Array, room: Room) => Reply<Output>
  readonly final: (room: Room) => Reply<Output>
}

export type EncryptOperation = CipherOperation<EncryptOutput>
