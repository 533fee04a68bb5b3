import { cursorAt } from './level-format.ts'

/** A copy element of three bytes yields at most 64. */
const EXPANSION_MAX = 22

/** Decodes Snappy's raw format, which other tools use when they open a log. Throws a `RangeError` for invalid data. */
export const uncompress = (bytes: Buffer): Buffer => {
  const { varint, take, offset } = cursorAt(bytes)
  const number = (length: number): number => take(length).readUIntLE(0, length)
  const size = varint()
  if (!(size <= bytes.length * EXPANSION_MAX)) throw new RangeError('the length is impossible')
  const output = Buffer.alloc(size)
  let at = 0
  while (offset() < bytes.length) {
    const tag = number(1)
    const [kind, upper] = [tag & 3, tag >>> 2]
    if (kind === 0) {
      const literal = take(1 + (upper < 60 ? upper : number(upper - 59)))
      output.set(literal, at)
      at += literal.length
      continue
    }
    const distance = kind === 1 ? (upper >>> 3) * 256 + number(1) : number(kind === 2 ? 2 : 4)
    const end = at + (kind === 1 ? 4 + (upper & 7) : 1 + upper)
    for (; at < end; at++) output.writeUInt8(output.readUInt8(at - distance), at)
  }
  if (at !== size) throw new RangeError('the data ends early')
  return output
}
