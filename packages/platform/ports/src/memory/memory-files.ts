import * as E from 'fp-ts/lib/Either.js'
import { joinBytes } from '@hsmlab/base'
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
  return {
    kept,
    fail: (next) => {
      failure = next
    },
    write: async (fill) => {
      if (failure !== undefined) return E.left(failure)
      const parts: Uint8Array[] = []
      count += 1
      const id = `file${count}`
      const filled = await fill({
        id,
        append: async (more) => {
          parts.push(...more.map((part) => part.slice()))
          return failure === undefined ? E.right(undefined) : E.left(failure)
        },
      })
      if (E.isRight(filled)) kept.set(id, joinBytes(parts))
      return filled
    },
    read: async (id, at, length) => {
      const bytes = kept.get(id)
      return bytes === undefined ? E.left({ _tag: 'StoreMissing' }) : E.right(bytes.slice(at, at + length))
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
