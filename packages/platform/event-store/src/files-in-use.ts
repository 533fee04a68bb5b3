import type { ByteFiles } from '@hsmlab/ports'

/** Removes files that the log no longer references, once they have no readers. */
export interface FilesInUse {
  /** Keeps the files until `release` has been called as often as `hold`. */
  readonly hold: (ids: ReadonlyArray<string>) => void
  readonly release: (ids: ReadonlyArray<string>) => void
  readonly drop: (ids: Iterable<string>) => void
  /** Resolves when all dropped files have been removed. */
  readonly settled: () => Promise<unknown>
}

export const filesInUse = (files: Pick<ByteFiles, 'remove'>): FilesInUse => {
  /** The number of readers of each file. */
  const inUse = new Map<string, number>()
  const waiting = new Set<string>()
  let removing: Promise<unknown> = Promise.resolve()

  const remove = (ids: ReadonlyArray<string>): void => {
    if (ids.length > 0) removing = Promise.all([removing, files.remove(ids)])
  }
  return {
    hold: (ids) => {
      for (const id of ids) inUse.set(id, (inUse.get(id) ?? 0) + 1)
    },
    release: (ids) => {
      for (const id of ids) {
        const left = (inUse.get(id) ?? 1) - 1
        if (left > 0) inUse.set(id, left)
        else inUse.delete(id)
      }
      remove(ids.filter((id) => !inUse.has(id) && waiting.delete(id)))
    },
    drop: (ids) => {
      const all = [...ids]
      for (const id of all) if (inUse.has(id)) waiting.add(id)
      remove(all.filter((id) => !inUse.has(id)))
    },
    settled: () => removing,
  }
}
