/** Reads lines and byte ranges from a stream with chunks of any size. */
export interface ByteReader {
  /** The next line without its line ending, or `undefined` at the end of the stream. Throws `tooLong` if the line exceeds the limit. */
  readonly line: (tooLong: () => Error) => Promise<string | undefined>
  /** Up to `sizeMax` bytes, or `undefined` at the end of the stream. */
  readonly some: (sizeMax: number) => Promise<Uint8Array | undefined>
}

/** A line holds either a chunk size with its signature, or one trailer field. */
const LINE_LENGTH_MAX = 8192
const [CR, LF] = [13, 10]
const NOTHING = new Uint8Array(0)

const textOf = (bytes: Uint8Array): string => {
  let text = ''
  for (const byte of bytes) text += String.fromCharCode(byte)
  return text
}

export const byteReader = (source: AsyncIterator<Uint8Array>): ByteReader => {
  let rest: Uint8Array = NOTHING
  const fill = async (): Promise<boolean> => {
    while (rest.length === 0) {
      const next = await source.next()
      if (next.done === true) return false
      rest = next.value
    }
    return true
  }
  const take = (size: number): Uint8Array => {
    const taken = rest.subarray(0, size)
    rest = rest.subarray(size)
    return taken
  }
  return {
    line: async (tooLong) => {
      let text = ''
      while (await fill()) {
        const end = rest.indexOf(LF)
        text += textOf(take(end < 0 ? Math.min(rest.length, LINE_LENGTH_MAX + 1) : end + 1))
        if (text.length > LINE_LENGTH_MAX) throw tooLong()
        if (end >= 0) return text.slice(0, text.charCodeAt(text.length - 2) === CR ? -2 : -1)
      }
      return text === '' ? undefined : text
    },
    some: async (sizeMax) => ((await fill()) ? take(sizeMax) : undefined),
  }
}
