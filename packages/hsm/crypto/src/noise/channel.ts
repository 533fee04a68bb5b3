import type { Primitives } from '../engine.ts'
import { TAG_BYTES, transportCipher } from './cipher.ts'
import { type Checksum, clearCipher, type FrameCipher } from './clear-cipher.ts'
import type { HandshakeResult } from './handshake.ts'
import { roomFor } from '../room.ts'

const COUNTER_BYTES = 8
const NO_DATA = new Uint8Array(0)

/** The bytes that a frame adds to its plaintext: the counter and the tag. */
export const FRAME_OVERHEAD_BYTES = COUNTER_BYTES + TAG_BYTES

/**
 * Both directions of an established channel, over datagrams that may be lost, duplicated, late or forged. A frame is an 8-byte counter
 * followed by the sealed plaintext. Counters only increase, and a gap means a loss. Opening a late, duplicated or forged frame returns
 * `undefined` and changes no state, so the receiver drops it.
 */
export interface Channel {
  /** `before`: the number of bytes reserved in front of the frame, for a header that the caller writes. */
  readonly seal: (plaintext: Uint8Array, associatedData?: Uint8Array, before?: number) => Uint8Array
  readonly open: (frame: Uint8Array, associatedData?: Uint8Array) => Uint8Array | undefined
}

export type ChannelEnv = Readonly<{ engine: Primitives; bus: Readonly<{ inProcessChecksum?: Checksum | undefined }> }>

/** A counter above the safe integers is rounded, but stays above them. */
const readCounter = (frame: Uint8Array): number => {
  let counter = 0
  for (let at = 0; at < COUNTER_BYTES; at += 1) counter = counter * 256 + (frame[at] ?? 0)
  return counter
}

/**
 * The channel of a finished handshake; counters start at 0. The bus decides the kind of the channel, and no frame can change it: the
 * frames are encrypted, unless the bus has an `inProcessChecksum`.
 */
export const channel = (
  { engine, bus }: ChannelEnv,
  { sendKey, receiveKey }: Pick<HandshakeResult, 'sendKey' | 'receiveKey'>,
): Channel => {
  const cipherOf = (key: Uint8Array): FrameCipher =>
    bus.inProcessChecksum === undefined ? transportCipher(engine, key) : clearCipher(bus.inProcessChecksum, key)
  const sending = cipherOf(sendKey)
  const receiving = cipherOf(receiveKey)
  let next = 0
  let highest = -1

  const seal: Channel['seal'] = (plaintext, associatedData = NO_DATA, before = 0) => {
    const counter = next++
    const { bytes, view, at } = roomFor(before + FRAME_OVERHEAD_BYTES + plaintext.length)
    view.setUint32(at + before, Math.floor(counter / 2 ** 32))
    view.setUint32(at + before + 4, counter >>> 0)
    let end = at + before + COUNTER_BYTES
    for (const piece of sending.sealInPieces(counter, associatedData, plaintext)) {
      bytes.set(piece, end)
      end += piece.length
    }
    return bytes.subarray(at, end)
  }

  const open: Channel['open'] = (frame, associatedData = NO_DATA) => {
    if (frame.length < FRAME_OVERHEAD_BYTES) return undefined
    const counter = readCounter(frame)
    if (counter <= highest || counter > Number.MAX_SAFE_INTEGER) return undefined
    const plaintext = receiving.open(counter, associatedData, frame.subarray(COUNTER_BYTES))
    if (plaintext !== undefined) highest = counter
    return plaintext
  }

  return { seal, open }
}
