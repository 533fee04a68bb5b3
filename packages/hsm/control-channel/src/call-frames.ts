import { concatBytes } from '@noble/hashes/utils.js'
import { utf8Bytes } from '@hsmlab/base'

/**
 * The messages of a call between services over the bus. The server sends only responses:
 * - handshake: `HANDSHAKE`, Noise KK message 1 with the caller's id → channel id, Noise message 2 with the epoch.
 * - call: `CALL`, channel id, a sealed `CallFrame` → a sealed `CallFrame` with the next bytes of the response, if there are any yet. The
 *   caller resends a frame until it gets a response, and then requests the next part.
 */
export const HANDSHAKE = 1
export const CALL = 2

/** The size of caller, channel and epoch ids, in bytes. */
export const ID_SIZE = 8

/** Unencrypted responses. Forging one only causes a retry. */
export const DROPPED = new Uint8Array(0)
export const CHANNEL_UNKNOWN = Uint8Array.of(0)

/** The server waits this long for data before it sends an empty response. */
export const HOLD_MILLIS = 500

export const callPrologue = (service: string): Uint8Array => utf8Bytes(`hsmlab calls ${service}`)

export type CallFrame = Readonly<{
  /** The sequence number of the call, per caller. */
  call: number
  /** All calls below this number have ended. The server forgets them, and never runs them again. */
  settled: number
  /** The sequence number of this part of the response. */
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
