import { invariant, utf8Bytes } from '@hsmlab/base'
import type { AesGcm, Primitives } from '@hsmlab/crypto'

/** The plaintext size of each chunk of a file, except the last chunk. */
export const CHUNK_BYTES = 65_536
const TAG_BYTES = 16
const NONCE_BYTES = 12
const [NOT_LAST, LAST] = [Uint8Array.of(0), Uint8Array.of(1)]
const NO_SALT = new Uint8Array(0)

/** Seals and opens the chunks of one file. */
export type ChunkForm = Readonly<{
  /** The size of a full chunk on the disk. */
  sealedBytes: number
  /** Returns buffers to write in sequence. */
  seal: (index: number, isLast: boolean, chunk: Uint8Array) => ReadonlyArray<Uint8Array>
  /** Returns `undefined` if the bytes do not authenticate as this chunk of this file. */
  open: (index: number, isLast: boolean, sealed: Uint8Array) => Uint8Array | undefined
}>

/** The size on the disk of `size` bytes of plaintext, with `layers` layers of encryption. */
export const sealedSize = (size: number, layers: number): number =>
  size + Math.ceil(size / CHUNK_BYTES) * TAG_BYTES * layers

const nonceOf = (index: number): Uint8Array => {
  const nonce = new Uint8Array(NONCE_BYTES)
  new DataView(nonce.buffer).setUint32(NONCE_BYTES - 4, index)
  return nonce
}

/**
 * AES-256-GCM with a per-file key, derived from the data key and the file's id. The nonce is the chunk's index, and the associated data
 * flags the last chunk. So reordered chunks and truncated files are detected. Each additional data key adds a layer of encryption.
 */
export const chunkForm = (
  { hkdfSha256, aesGcm }: Pick<Primitives, 'hkdfSha256' | 'aesGcm'>,
  dataKeys: ReadonlyArray<Uint8Array>,
  file: string,
): ChunkForm => {
  const info = utf8Bytes(`hsmlab s3 file ${file}`)
  const layers: ReadonlyArray<AesGcm> = dataKeys.map((key) => aesGcm(hkdfSha256(key, NO_SALT, info, 32)))
  const [within, outermost] = [layers.slice(0, -1), layers.at(-1)]
  invariant(outermost !== undefined, 'bytes are never stored without a key')
  return {
    sealedBytes: CHUNK_BYTES + TAG_BYTES * layers.length,
    seal: (index, isLast, chunk) => {
      const [nonce, place] = [nonceOf(index), isLast ? LAST : NOT_LAST]
      const inner = within.reduce((bytes, layer) => layer.seal(nonce, place, bytes), chunk)
      return outermost.sealInPieces?.(nonce, place, inner) ?? [outermost.seal(nonce, place, inner)]
    },
    open: (index, isLast, sealed) => {
      const [nonce, place] = [nonceOf(index), isLast ? LAST : NOT_LAST]
      return layers.reduceRight<Uint8Array | undefined>(
        (outer, layer) => outer && layer.open(nonce, place, outer),
        sealed,
      )
    },
  }
}
