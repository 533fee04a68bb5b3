import type { Cluster, Hsm } from '@hsmlab/domain/cluster'
import type { HsmId } from '@hsmlab/domain'
import type { ControllerSettings, TransitionDelays } from './controller-env.ts'
import type { Pace } from './pace.ts'
import type { Sighting } from './sightings.ts'

export type PlanContext = Readonly<{
  sight: (hsmId: HsmId) => Sighting
  settings: ControllerSettings
  pace: Pace
  nowMicros: number
}>

/** Milliseconds until `delayMillis` have passed since `sinceMicros`. Setting the wall clock back does not prolong it. */
export const remainingMillis = ({ nowMicros }: PlanContext, sinceMicros: number, delayMillis: number): number =>
  Math.max(0, delayMillis - Math.max(0, nowMicros - sinceMicros) / 1000)

/** Milliseconds until a transition that began at `sinceMicros` has taken its minimum time. */
export const delayOf = (
  context: PlanContext,
  { clusterId }: Cluster,
  transition: keyof TransitionDelays,
  sinceMicros: number,
): number =>
  sinceMicros <= (context.pace.hurriedMicros.get(clusterId) ?? -Infinity)
    ? 0
    : remainingMillis(context, sinceMicros, context.settings.delays[transition])

/** The fields of a step that name its HSM and zone. */
export const stepOn = (cluster: Cluster, hsm: Hsm) => ({
  clusterId: cluster.clusterId,
  hsmId: hsm.hsmId,
  zone: hsm.place.availabilityZone,
  waitMillis: 0,
})
