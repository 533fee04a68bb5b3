import * as E from 'fp-ts/lib/Either.js'
import { joinBytes } from '@hsmlab/event-sourcing'
import type { ByteFiles } from '../byte-files.ts'
import type { StoreFailure } from '../key-value-store.ts'

export type MemoryFiles = ByteFiles &
  Readonly<{
    /** Bytes of each file that was kept. */
    kept: Map<string, Uint8Array>
    /** Makes later writes fail with `failure`. Pass `undefined` to let them succeed again. */
    fail: (failure: StoreFailure | undefined) => void
  }>

/** Files in memory, for tests. */
export const memoryFiles = (): MemoryFiles => {
  const kept = new Map<string, Uint8Array>()
  let count = 0
  let failure: StoreFailure | undefined
  const done = (): E.Either<StoreFailure, void> => (failure === undefined ? E.right(undefined) : E.left(failure))
  return {
    kept,
    fail: (next) => {
      failure = next
    },
    create: async () => {
      const parts: Uint8Array[] = []
      count += 1
      const id = `file${count}`
      return E.right({
        id,
        append: async (more) => {
          parts.push(...more.map((part) => part.slice()))
          return done()
        },
        keep: async () => {
          if (failure === undefined) kept.set(id, joinBytes(parts))
          return done()
        },
        discard: async () => undefined,
      })
    },
    open: async (id) => {
      const bytes = kept.get(id)
      if (bytes === undefined) return E.left({ _tag: 'StoreMissing' })
      return E.right({
        read: async (at, length) => E.right(bytes.slice(at, at + length)),
        close: async () => undefined,
      })
    },
    remove: async (ids) => {
      for (const id of ids) kept.delete(id)
    },
    removeUnnamed: async (isNamed) => {
      const strays = [...kept.keys()].filter((id) => !isNamed(id))
      for (const id of strays) kept.delete(id)
      return E.right(strays.length)
    },
    close: async () => undefined,
  }
}
