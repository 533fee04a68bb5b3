import * as E from 'fp-ts/lib/Either.js'
import type { SealedSecrets } from '@hsmlab/event-store'
import type { HasByteFiles, StoreFailure } from '@hsmlab/ports'
import { writeFile } from '../blocks/block-files.ts'

type FileResult<A> = Promise<E.Either<StoreFailure, A>>

/**
 * The data keys that the hosts of instances hold. An instance keeps running across a restart of hsmlab, so each key is also stored in a
 * file, sealed under the Region's root key. The file is removed when the volume is detached.
 */
export interface HostKeys {
  /** Stores a key, and returns the name of its file. */
  readonly keep: (volumeId: string, dataKey: Uint8Array) => FileResult<string>
  readonly find: (volumeId: string, file: string) => FileResult<Uint8Array>
  /** Discards the keys of files that are being removed. */
  readonly forget: (files: Iterable<string>) => void
}

/** An upper bound for the size of a sealed key. */
const FILE_BYTES_MAX = 1024

/** Names the secrets that EBS seals under the root key. */
export const SECRETS = 'hsmlab ebs secrets'

/** The associated data of a sealed data key. */
export const nameOf = (volumeId: string): string => `data key of ${volumeId}`

export const hostKeys = ({ files }: HasByteFiles, secrets: SealedSecrets): HostKeys => {
  const known = new Map<string, Uint8Array>()
  return {
    keep: async (volumeId, dataKey) => {
      const file = await writeFile(files, secrets.seal(nameOf(volumeId), dataKey))
      if (E.isRight(file)) known.set(file.right, dataKey)
      return file
    },
    find: async (volumeId, file) => {
      const before = known.get(file)
      if (before !== undefined) return E.right(before)
      const sealed = await files.read(file, 0, FILE_BYTES_MAX)
      if (E.isLeft(sealed)) return sealed
      const dataKey = secrets.open(nameOf(volumeId), sealed.right)
      if (dataKey === undefined) return E.left({ _tag: 'StoreDamaged' })
      known.set(file, dataKey)
      return E.right(dataKey)
    },
    forget: (ids) => {
      for (const id of ids) known.delete(id)
    },
  }
}
