import { EMPTY } from '../output.ts'

/** The header has the call code, the options length and the body length, each 4 bytes, big-endian. */
export const FRAME_HEADER_SIZE = 12
/** The maximum size of a frame's options. A valid client sends only a name there. */
export const OPTIONS_SIZE_MAX = 4 * 1024
export const BODY_SIZE_MAX = 16 * 1024 * 1024
/** The longest body that is skipped. A larger length means that the stream has lost its framing. */
const SKIPPED_SIZE_MAX = 1024 * 1024 * 1024
/** How many bytes of a skipped body are read: enough for the call number and the first argument. */
const BEGINNING_SIZE = 64

/** Receives one frame: its code, the position of its body in `source`, and the length of the options that directly precede the body. */
export type FrameSink = (code: number, source: Uint8Array, from: number, to: number, options: number) => void

export type FrameFault = 'code is 0' | 'options too long' | 'body too long'

/**
 * Splits a stream into frames, regardless of chunk boundaries. A frame within one chunk is passed on without a copy. After a framing error,
 * the rest of the stream is ignored.
 */
export interface FrameReader {
  /** `tooLong` receives the beginning of an oversized body, and the rest is skipped. Without `tooLong`, such a body is a framing error. */
  readonly push: (chunk: Uint8Array, sink: FrameSink, tooLong?: FrameSink) => FrameFault | undefined
  /** Returns the number of buffered bytes of an incomplete frame. */
  readonly waiting: () => number
  /** Whether the stream so far ends within a frame, which may be a skipped one. */
  readonly isWithinFrame: () => boolean
}

const faultOf = (options: number, body: number): FrameFault | undefined => {
  if (options > OPTIONS_SIZE_MAX) return 'options too long'
  return body > BODY_SIZE_MAX ? 'body too long' : undefined
}

/** `hasNotices`: the stream is that of a server to our module, which gets notices in frames with the code 0. */
export const createFrameReader = (hasNotices = false): FrameReader => {
  let pending = EMPTY
  let filled = 0
  /** The remaining bytes of a skipped body. */
  let left = 0

  /** Returns the size of the frame at `from` including its header, or 0 while the header is incomplete. */
  const sizeAt = (view: DataView, from: number, end: number): number => {
    if (end - from < FRAME_HEADER_SIZE) return 0
    return FRAME_HEADER_SIZE + view.getUint32(from + 4) + view.getUint32(from + 8)
  }

  /** Delivers all complete frames of `source` up to `end`. Returns the offset of the first incomplete frame. */
  const cut = (source: Uint8Array, end: number, sink: FrameSink, tooLong?: FrameSink): number | FrameFault => {
    const view = new DataView(source.buffer, source.byteOffset, source.byteLength)
    let from = 0
    for (;;) {
      const size = sizeAt(view, from, end)
      if (size === 0) return from
      const code = view.getUint32(from)
      const options = view.getUint32(from + 4)
      const fault = code === 0 && !hasNotices ? 'code is 0' : faultOf(options, view.getUint32(from + 8))
      const isPassedOver = fault === 'body too long' && tooLong !== undefined && size <= SKIPPED_SIZE_MAX
      if (fault !== undefined && !isPassedOver) return fault
      if (isPassedOver) {
        const body = from + FRAME_HEADER_SIZE + options
        if (end - body < BEGINNING_SIZE) return from
        tooLong(code, source, body, body + BEGINNING_SIZE, options)
        left = Math.max(0, from + size - end)
        from = Math.min(end, from + size)
        continue
      }
      if (size > end - from) return from
      sink(code, source, from + FRAME_HEADER_SIZE + options, from + size, options)
      from += size
    }
  }

  const keep = (chunk: Uint8Array): void => {
    if (filled + chunk.length > pending.length) {
      // A long frame gets its whole buffer at once, because every growth copies and wipes the bytes so far.
      const size = sizeAt(new DataView(pending.buffer), 0, filled)
      const fits = size >= filled + chunk.length && size <= FRAME_HEADER_SIZE + OPTIONS_SIZE_MAX + BODY_SIZE_MAX
      const grown = new Uint8Array(fits ? size : Math.max(256, (filled + chunk.length) * 2))
      grown.set(pending.subarray(0, filled))
      // The old buffer is wiped, because it may contain a PIN.
      pending.fill(0)
      pending = grown
    }
    pending.set(chunk, filled)
    filled += chunk.length
    chunk.fill(0)
  }

  return {
    push: (received, sink, tooLong) => {
      const chunk = left === 0 ? received : received.subarray(left)
      left = Math.max(0, left - received.length)
      if (chunk.length === 0) return undefined
      if (filled === 0) {
        const rest = cut(chunk, chunk.length, sink, tooLong)
        if (typeof rest !== 'number') return rest
        if (rest < chunk.length) keep(chunk.subarray(rest))
        return undefined
      }
      keep(chunk)
      const source = pending
      const rest = cut(source, filled, sink, tooLong)
      if (typeof rest !== 'number') return rest
      if (rest === 0) return undefined
      // Copy the remainder, because the delivered frames are views into `source`.
      const kept = source.slice(rest, filled)
      pending = EMPTY
      filled = 0
      if (kept.length > 0) keep(kept)
      return undefined
    },
    waiting: () => filled,
    isWithinFrame: () => filled + left > 0,
  }
}
