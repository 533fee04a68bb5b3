import { joinBytes } from '@hsmlab/base'
import { CHUNK_BYTES } from './chunk-form.ts'

export type Chunk = Readonly<{ bytes: Uint8Array; isLast: boolean }>

const joined = (parts: ReadonlyArray<Uint8Array>): Uint8Array => {
  const [only] = parts
  return only !== undefined && parts.length === 1 ? only : joinBytes(parts)
}

/** If the callback returns a promise, the next piece waits for it. */
export type OnPiece = (part: Uint8Array) => void | Promise<void>

/**
 * Splits a stream into chunks of a fixed size. The last chunk may be shorter, and is empty only for an empty stream. The callback receives
 * each incoming piece first.
 */
export async function* chunksOf(source: AsyncIterable<Uint8Array>, onPiece: OnPiece): AsyncGenerator<Chunk> {
  let waiting: Uint8Array[] = []
  let size = 0
  for await (const part of source) {
    const pause = onPiece(part)
    if (pause !== undefined) await pause
    let rest = part
    while (rest.length > 0) {
      // A full chunk is held back until more data arrives, because it may be the last chunk.
      if (size === CHUNK_BYTES) {
        yield { bytes: joined(waiting), isLast: false }
        ;[waiting, size] = [[], 0]
      }
      const taken = rest.subarray(0, CHUNK_BYTES - size)
      waiting.push(taken)
      size += taken.length
      rest = rest.subarray(taken.length)
    }
  }
  yield { bytes: joined(waiting), isLast: true }
}
