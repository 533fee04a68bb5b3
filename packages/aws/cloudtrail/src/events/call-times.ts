/**
 * An event's `eventTime` has whole seconds, which is too coarse to order it among the records of the HSMs. So the gzip header of a batch
 * has the exact time of each event, in an extra field (RFC 1952 §2.3.1.1). Readers of gzip skip that field.
 */

const HEADER_BYTES = 10
const FLAGS_AT = 3
const FEXTRA = 4
/** The gzip signature, and the compression method "deflate". */
const SIGNATURE = [0x1f, 0x8b, 8]
/** The letters "TM". */
const SUBFIELD_ID = 0x4d54
/** The length of the extra field, and the id and length of its subfield. */
const PREFIX_BYTES = 6
const TIMES_AT = HEADER_BYTES + PREFIX_BYTES
const TIME_BYTES = 8
/** The extra field holds 64 KiB. A batch of real events has fewer than a tenth of this number. */
const TIMES_MAX = 8000

const hasHeader = (packed: Uint8Array, flags: number): boolean =>
  SIGNATURE.every((byte, at) => packed[at] === byte) && packed[FLAGS_AT] === flags

/** Adds the time of each line, in microseconds since 1970, to gzipped lines. A header with optional fields is left unchanged. */
export const withCallTimes = (packed: Uint8Array, times: ReadonlyArray<number>): Uint8Array => {
  if (times.length === 0 || times.length > TIMES_MAX || !hasHeader(packed, 0)) return packed
  const size = times.length * TIME_BYTES
  const timed = new Uint8Array(packed.length + PREFIX_BYTES + size)
  timed.set(packed.subarray(0, HEADER_BYTES))
  timed.set(packed.subarray(HEADER_BYTES), TIMES_AT + size)
  const view = new DataView(timed.buffer)
  view.setUint8(FLAGS_AT, FEXTRA)
  view.setUint16(HEADER_BYTES, size + 4, true)
  view.setUint16(HEADER_BYTES + 2, SUBFIELD_ID, true)
  view.setUint16(HEADER_BYTES + 4, size, true)
  for (const [line, time] of times.entries()) view.setFloat64(TIMES_AT + line * TIME_BYTES, time)
  return timed
}

/**
 * Returns a function that gives the time of a line, counted from 0, in microseconds since 1970. It gives `undefined` for a batch without
 * times: those of releases before 0.4.0, and those that were recovered after a crash.
 */
export const callTimesOf = (packed: Uint8Array): ((line: number) => number | undefined) => {
  const view = new DataView(packed.buffer, packed.byteOffset, packed.length)
  const isTimed = hasHeader(packed, FEXTRA) && view.getUint16(HEADER_BYTES + 2, true) === SUBFIELD_ID
  const count = isTimed ? view.getUint16(HEADER_BYTES + 4, true) / TIME_BYTES : 0
  return (line) => (line < count ? view.getFloat64(TIMES_AT + line * TIME_BYTES) : undefined)
}
