import * as E from 'fp-ts/lib/Either.js'
import type { Disk, KeyValueStore, StoreFailure } from '../key-value-store.ts'
import { type OrderedBytes, orderedBytes } from './ordered-bytes.ts'

const RUN_LENGTH = 256

/** Passes entries to `visit` in batches of limited size, as a real store does. */
const visitInRuns = <Entry>(
  entries: ReadonlyArray<Entry>,
  visit: (run: ReadonlyArray<Entry>) => boolean | void,
): void => {
  for (let start = 0; start < entries.length; start += RUN_LENGTH) {
    if (visit(entries.slice(start, start + RUN_LENGTH)) === false) return
  }
}

/** A disk without faults that lives as long as the process: a closed store can be opened again. */
export const memoryDisk = (): Disk => {
  let kept: OrderedBytes | undefined
  let cell: Uint8Array | undefined
  let isOpen = false

  const handle = (bytes: OrderedBytes): KeyValueStore => {
    let closed = false
    const guarded = async <Result>(run: () => Result): Promise<E.Either<StoreFailure, Result>> =>
      closed ? E.left({ _tag: 'StoreUnavailable' }) : E.right(run())
    return {
      batch: (operations) =>
        guarded(() => {
          for (const operation of operations) {
            if (operation.type === 'put') bytes.put(operation.key.slice(), operation.value.slice())
            else bytes.del(operation.key)
          }
        }),
      get: (key) => guarded(() => bytes.get(key)),
      iterate: (range, visit) => guarded(() => visitInRuns(bytes.range(range), visit)),
      close: () =>
        guarded(() => {
          closed = true
          isOpen = false
        }),
    }
  }

  return {
    open: async (create): Promise<E.Either<StoreFailure, KeyValueStore>> => {
      if (isOpen) return E.left({ _tag: 'StoreLocked' })
      if (kept === undefined && !create) return E.left({ _tag: 'StoreMissing' })
      kept ??= orderedBytes()
      isOpen = true
      return E.right(handle(kept))
    },
    nvram: {
      read: async () => E.right(cell?.slice()),
      write: async (next) => {
        cell = next.slice()
        return E.right(undefined)
      },
    },
  }
}
