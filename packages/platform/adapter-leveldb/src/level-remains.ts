import type { StoreFile } from '@hsmlab/ports'
import { contentOf, namesIn } from './check-folder.ts'
import { FRAME_BLOCK_BYTES, FRAME_HEADER_BYTES, KEY_TRAILER_BYTES } from './level-format.ts'
import { RECORD_COPY } from './record-copy.ts'

const VARINT_BYTES_MAX = 4
/** The length of the longest key to search for, including its trailer. */
const KEY_BYTES_MAX = 16 + KEY_TRAILER_BYTES

/** Returns the varints that could end just before `end`, each with the offset of its first byte. */
const varintsBefore = (bytes: Uint8Array, end: number): ReadonlyArray<Readonly<{ value: number; at: number }>> => {
  let value = bytes[end - 1] ?? 0x80
  if (value >= 0x80) return []
  const found = [{ value, at: end - 1 }]
  for (let at = end - 2; at >= end - VARINT_BYTES_MAX && (bytes[at] ?? 0) >= 0x80; at--) {
    value = value * 128 + ((bytes[at] ?? 0) & 0x7f)
    found.unshift({ value, at })
  }
  return found
}

/** An entry consists of: shared key length, unshared key length, value length, unshared key bytes, value. */
const tableFile = (bytes: Uint8Array): StoreFile => ({
  bytes,
  lengthsAt: (offset) => {
    const lengths: number[] = []
    for (let own = 1; own <= KEY_BYTES_MAX; own++) {
      for (const { value, at } of varintsBefore(bytes, offset - own)) if (bytes[at - 1] === own) lengths.push(value)
    }
    return lengths
  },
})

const lengthPrefixed = (bytes: Uint8Array): StoreFile => ({
  bytes,
  lengthsAt: (offset) => varintsBefore(bytes, offset).map(({ value }) => value),
})

/** A value is interrupted only by the header at the start of a block, so no header has to be intact. */
const withoutBlockHeaders = (file: Buffer): Buffer =>
  Buffer.concat(
    Array.from({ length: Math.ceil(file.length / FRAME_BLOCK_BYTES) }, (_, block) =>
      file.subarray(block * FRAME_BLOCK_BYTES + FRAME_HEADER_BYTES, (block + 1) * FRAME_BLOCK_BYTES),
    ),
  )

const plain = (bytes: Buffer): Uint8Array => new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length)

/** Reads every file in `location` that may hold values, whether or not LevelDB would use it. */
export const levelRemains = async (location: string): Promise<ReadonlyArray<StoreFile>> => {
  const files: StoreFile[] = []
  for (const name of await namesIn(location)) {
    const kind = name === RECORD_COPY ? 'copy' : /^\d+\.(ldb|log)(\.|$)/.exec(name)?.[1]
    if (kind === undefined) continue
    const content = await contentOf(location, name)
    const bytes = plain(kind === 'log' ? withoutBlockHeaders(content) : content)
    files.push(kind === 'ldb' ? tableFile(bytes) : lengthPrefixed(bytes))
  }
  return files
}
