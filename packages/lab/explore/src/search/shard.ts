import { crc32 } from 'node:zlib'
import { failureModesOf, seriesOf, serviceOf } from '../plan/failure-modes.ts'
import type { PlannedFault } from '../plan/plan.ts'

/** Share `index` of `count`, from 1. */
export type Shard = Readonly<{ index: number; count: number }>

/** The stalls of a service stay together, because one long wait ends them all. */
const numberOf = (fault: PlannedFault): number => {
  if (fault._tag === 'outage') return crc32(fault.place)
  const { call, mode } = fault
  return mode === 'stall'
    ? crc32(serviceOf(call))
    : crc32(seriesOf(call)) + call.nth + failureModesOf(call).indexOf(mode)
}

/**
 * Each shard makes its own clean run. If shards counted through the list, one more call in one of them would shift all later faults, and
 * some would be tried nowhere. So the shard of a fault depends only on that fault.
 */
export const isInShard = (shard: Shard | undefined, fault: PlannedFault): boolean =>
  shard === undefined || numberOf(fault) % shard.count === shard.index - 1
