import type { Rejection } from '@hsmlab/pkcs11'
import { byteReader } from '@hsmlab/protocol'
import { UNAVAILABLE } from '../attribute.ts'
import { EMPTY } from '../output.ts'
import { type Dialect, UP_TO_0_24 } from './dialect.ts'

const NULL_LENGTH = 0xffff_ffff
/** The largest upper half of a number below 2^53. */
const SAFE_HIGH_MAX = 0x1f_ffff
const WIDE_NUMBERS_MAX = 16

/**
 * Reads the values of message bodies. Each connection reuses one reader. Reading past the end returns zeros and empty bytes, and marks the
 * body as malformed, so a decoder needs only one check at the end.
 */
export interface WireReader {
  readonly reset: (source: Uint8Array, from: number, to: number, dialect: Dialect) => void
  readonly dialect: () => Dialect
  readonly u8: () => number
  readonly u32: () => number
  /** A value with all bits set reads as `UNAVAILABLE`. Values above 2^53 lose low bits, but no valid handle or length is that large. */
  readonly u64: () => number
  /** The exact values of the first numbers in this body that `u64` has rounded, if there are any. */
  readonly wideNumbers: () => ReadonlyArray<bigint> | undefined
  /** Returns a view into the source, without copying. */
  readonly raw: (count: number) => Uint8Array
  /** Reads a length-prefixed byte string, or `undefined` for a null pointer. */
  readonly string: () => Uint8Array | undefined
  readonly skip: (expected: Uint8Array) => boolean
  readonly malformed: () => void
  /** Marks a well-formed body that requests something unknown. The rest is not read. */
  readonly refuse: (why: Rejection) => void
  readonly refusal: () => Rejection | undefined
  readonly failed: () => boolean
  /** True if the body was consumed exactly. */
  readonly finished: () => boolean
}

export const createWireReader = (): WireReader => {
  const { reset, u8, u32, raw, remaining, failed, finished } = byteReader(EMPTY)
  let isMalformed = false
  let refusal: Rejection | undefined
  let wide: bigint[] | undefined
  let dialect = UP_TO_0_24

  return {
    reset: (bytes, from, to, nextDialect) => {
      reset(bytes, from, to)
      isMalformed = false
      refusal = undefined
      wide = undefined
      dialect = nextDialect
    },
    dialect: () => dialect,
    u8,
    u32,
    u64: () => {
      const high = u32()
      const low = u32()
      if (high === 0 || failed()) return low
      if (high > SAFE_HIGH_MAX && (wide ??= []).length < WIDE_NUMBERS_MAX)
        wide.push((BigInt(high) << 32n) | BigInt(low))
      return high === 0xffff_ffff && low === 0xffff_ffff ? UNAVAILABLE : high * 0x1_0000_0000 + low
    },
    wideNumbers: () => wide,
    raw,
    string: () => {
      const length = u32()
      return length === NULL_LENGTH ? undefined : raw(length)
    },
    skip: (expected) => expected.every((byte) => u8() === byte) && !failed(),
    malformed: () => {
      isMalformed = true
      raw(remaining())
    },
    refuse: (why) => {
      // Reading past the end counts only before the first refusal.
      isMalformed ||= refusal === undefined && failed()
      refusal ??= why
      raw(remaining())
    },
    refusal: () => refusal,
    failed: () => isMalformed || failed() || refusal !== undefined,
    finished: () => !isMalformed && (refusal !== undefined || finished()),
  }
}
