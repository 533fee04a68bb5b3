import * as E from 'fp-ts/lib/Either.js'
import { invariant, toBase64 } from '@hsmlab/base'
import { type FilesInUse, filesInUse } from '@hsmlab/event-store'
import type { ByteFiles, HasByteFiles, HasCryptoEngine, HasDiskCipher, StoreFailure } from '@hsmlab/ports'
import type { Block } from '../state/events.ts'

/** "The size of the blocks in the snapshot" (EBS direct APIs). Volumes use the same block size. */
export const BLOCK_BYTES = 524_288
export const BLOCKS_PER_GIB = 2048

type FileResult<A> = Promise<E.Either<StoreFailure, A>>

/** Stores `bytes` durably in a new file, and returns the file's id. */
export const writeFile = (files: ByteFiles, bytes: Uint8Array): FileResult<string> =>
  files.write(async ({ id, append }) => E.map(() => id)(await append([bytes])))

export interface BlockFiles extends Pick<FilesInUse, 'drop'> {
  /** Encrypts a whole block with a 64-byte data key. The file is durable when this resolves, but is used only once the log refers to it. */
  readonly store: (dataKey: Uint8Array, index: number, bytes: Uint8Array) => FileResult<Block>
  /** Fails with `StoreDamaged` if the file differs from the stored bytes. */
  readonly read: (dataKey: Uint8Array, block: Block) => FileResult<Uint8Array>
  readonly close: () => Promise<void>
}

/**
 * Stores each block in its own file, encrypted with AES-256-XTS. The block index is the XTS data unit number. A block has the same index in
 * a volume and in its snapshots, so they can share the file. XTS does not authenticate, so the log has a checksum of the ciphertext.
 */
export const blockFiles = ({
  files,
  engine,
  diskCipher,
}: HasByteFiles & HasDiskCipher & HasCryptoEngine): BlockFiles => {
  const { hold, release, drop, settled } = filesInUse(files)
  const sumOf = (sealed: Uint8Array): string => toBase64(engine.sha256(sealed))

  return {
    drop,
    store: async (dataKey, index, bytes) => {
      invariant(bytes.length === BLOCK_BYTES, 'blocks are stored whole')
      const sealed = diskCipher.encrypt(dataKey, index, bytes)
      const file = await writeFile(files, sealed)
      return E.isLeft(file) ? file : E.right({ index, file: file.right, sum: sumOf(sealed) })
    },
    read: async (dataKey, { index, file, sum }) => {
      hold([file])
      const sealed = await files.read(file, 0, BLOCK_BYTES)
      release([file])
      if (E.isLeft(sealed)) return sealed
      return sumOf(sealed.right) === sum
        ? E.right(diskCipher.decrypt(dataKey, index, sealed.right))
        : E.left({ _tag: 'StoreDamaged' })
    },
    close: async () => {
      await settled()
    },
  }
}
