import * as E from 'fp-ts/lib/Either.js'
import type { Fault } from '@hsmlab/operator-api'
import { type Clock, type Disk, type Nvram, sleep, type StoreFailure } from '@hsmlab/ports'

/** The current faults of writes. */
export type DiskFault = Readonly<{ refusal: StoreFailure | undefined; millis: number }>

export const diskFaultOf = (faults: ReadonlyArray<Fault>): DiskFault => {
  let refusal: StoreFailure | undefined
  let millis = 0
  for (const fault of faults) {
    if (fault.fault === 'disk-full') refusal = { _tag: 'StoreFull', cause: 'disk-full' }
    if (fault.fault === 'disk-error') refusal = { _tag: 'StoreUnavailable', cause: 'disk-error' }
    if (fault.fault === 'disk-slow') millis += fault.millis
  }
  return { refusal, millis }
}

type WriteWrapper = (write: () => Promise<E.Either<StoreFailure, void>>) => Promise<E.Either<StoreFailure, void>>

const hindered =
  (fault: () => DiskFault, clock: Clock): WriteWrapper =>
  (write) => {
    const { refusal, millis } = fault()
    if (refusal === undefined && millis === 0) return write()
    const late = async (): Promise<E.Either<StoreFailure, void>> => {
      if (millis > 0) await sleep(clock, millis)
      return refusal === undefined ? write() : E.left(refusal)
    }
    return late()
  }

export const faultyNvram = (nvram: Nvram, fault: () => DiskFault, clock: Clock): Nvram => {
  const writing = hindered(fault, clock)
  return { ...nvram, write: (cell) => writing(() => nvram.write(cell)) }
}

/** A disk whose writes may fail or be slow. A failed write changes nothing. */
export const faultyDisk = (disk: Disk, fault: () => DiskFault, clock: Clock): Disk => {
  const writing = hindered(fault, clock)
  return {
    ...disk,
    open: async (create) => {
      const { refusal } = fault()
      // LevelDB writes when it opens, so it cannot open on a full disk.
      if (refusal !== undefined) return E.left(refusal)
      const opened = await disk.open(create)
      if (E.isLeft(opened)) return opened
      const store = opened.right
      return E.right({ ...store, batch: (operations) => writing(() => store.batch(operations)) })
    },
    nvram: faultyNvram(disk.nvram, fault, clock),
  }
}
