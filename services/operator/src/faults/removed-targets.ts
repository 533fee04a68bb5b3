import { HsmIdCodec } from '@hsmlab/domain'
import type { ActiveFault, ClusterStatus, Fault } from '@hsmlab/operator-api'

/** A fault needs a target in each of these lists. */
const targetListsOf = (fault: Fault): ReadonlyArray<ReadonlyArray<string>> => [
  ...('hsm' in fault && fault.hsm !== undefined ? [[fault.hsm]] : []),
  ...('place' in fault ? [[fault.place]] : []),
  ...('places' in fault ? [fault.places, ...(fault.from === undefined ? [] : [fault.from])] : []),
]

/** Marks the faults that cannot affect a call, because their HSMs were deleted or replaced. */
export const markRemovedTargets = (
  faults: ReadonlyArray<ActiveFault>,
  clusters: ReadonlyArray<Readonly<{ hsms: ReadonlyArray<Pick<ClusterStatus['hsms'][number], 'hsmId' | 'state'>> }>>,
): ReadonlyArray<ActiveFault> => {
  const existing = clusters.flatMap(({ hsms }) => hsms).filter(({ state }) => state !== 'DELETED')
  const isRemoved = (place: string): boolean => HsmIdCodec.is(place) && !existing.some(({ hsmId }) => hsmId === place)
  return faults.map((active) =>
    targetListsOf(active.fault).some((places) => places.every(isRemoved))
      ? { ...active, isTargetRemoved: true }
      : active,
  )
}
