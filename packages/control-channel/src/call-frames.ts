import { concatBytes } from '@noble/hashes/utils.js'
import { utf8Bytes } from '@hsmlab/event-sourcing'

/**
 * The messages by which one service calls another over the bus. The caller asks, and the server only answers:
 *
 * - handshake: `HANDSHAKE`, Noise KK message 1 with the caller's id → channel id, Noise message 2 with the epoch.
 * - call: `CALL`, channel id, a sealed `CallFrame` → a sealed `CallFrame` with the next bytes of the answer, or none yet.
 *
 * The caller repeats a frame until it is answered, and then asks for the next part.
 */
export const HANDSHAKE = 1
export const CALL = 2

/** Of the ids of callers, channels and epochs. */
export const ID_SIZE = 8

/** Answers that are not sealed. A forged one only causes another attempt. */
export const DROPPED = new Uint8Array(0)
export const CHANNEL_UNKNOWN = Uint8Array.of(0)

/** The server waits this long for bytes before it answers that there are none yet. */
export const HOLD_MILLIS = 500

export const callPrologue = (service: string): Uint8Array => utf8Bytes(`hsmlab calls ${service}`)

export type CallFrame = Readonly<{
  /** Counts the calls of one caller. */
  call: number
  /** All calls below this number have ended. The server forgets them, and never runs them again. */
  settled: number
  /** Counts the parts of the answer. */
  part: number
  /** To the server: the request, with part 0 only. To the caller: bytes of the answer. */
  bytes: Uint8Array
}>

const HEAD_SIZE = 24

export const encodeCallFrame = ({ call, settled, part, bytes }: CallFrame): Uint8Array => {
  const head = new DataView(new ArrayBuffer(HEAD_SIZE))
  for (const [index, value] of [call, settled, part].entries()) head.setFloat64(index * 8, value)
  return concatBytes(new Uint8Array(head.buffer), bytes)
}

export const decodeCallFrame = (frame: Uint8Array | undefined): CallFrame | undefined => {
  if (frame === undefined || frame.length < HEAD_SIZE) return undefined
  const head = new DataView(frame.buffer, frame.byteOffset, HEAD_SIZE)
  return {
    call: head.getFloat64(0),
    settled: head.getFloat64(8),
    part: head.getFloat64(16),
    bytes: frame.subarray(HEAD_SIZE),
  }
}
