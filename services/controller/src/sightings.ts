import type { HsmId } from '@hsmlab/domain'
import type { Clock } from '@hsmlab/ports'
import type { HsmDescription } from '@hsmlab/protocol'

/** Observations of an HSM that are kept in memory only. After a restart, the controller collects them again. */
export type Sighting = Readonly<{
  description: HsmDescription | undefined
  /** Version of the newest membership that the HSM has confirmed. */
  membershipVersion: number | undefined
  /** When the HSM first reported that it is activated, in the Region's time. */
  activatedMicros: number | undefined
  silentMillis: number
  /** `silentMillis` minus the time in which no hsm-node responded, because the controller itself may have been disconnected then. */
  missedMillis: number
  /** Failed backups since the last good one. */
  troubles: number
  /** Why the HSM's next step fails, and for how long no step has succeeded. */
  hindrance: Readonly<{ why: string; millis: number }> | undefined
}>

export const isBroken = ({ description }: Sighting): boolean =>
  description?.condition === 'failed' || description?.condition === 'zeroized'

export interface Sightings {
  readonly of: (hsmId: HsmId) => Sighting
  /** The newest description of every HSM that an hsm-node has reported. */
  readonly descriptions: () => ReadonlyArray<HsmDescription>
  readonly describe: (description: HsmDescription) => void
  /** Notes that a poll has ended without a description of the HSM. */
  readonly miss: (hsmId: HsmId) => void
  /** Whether the HSM has missed a poll since its last description. A controller that was paused has not polled it at all. */
  readonly isMissed: (hsmId: HsmId) => boolean
  /** Notes that an hsm-node has answered. */
  readonly hearHsmNode: () => void
  readonly hasMembership: (hsmId: HsmId, version: number) => void
  readonly backup: (hsmId: HsmId, succeeded: boolean) => void
  /** Notes why a step for an HSM is delayed. `undefined`: it is no longer delayed. */
  readonly hinder: (hsmId: HsmId, why: string | undefined) => void
}

type HsmObservation = {
  description: HsmDescription | undefined
  membershipVersion: number | undefined
  activatedMicros?: number | undefined
  heardAt: number
  isMissed?: boolean
  troubles: number
  hindrance?: Readonly<{ why: string; since: number }> | undefined
}

/** After this many polls without any reply, the controller assumes that it is disconnected from all hsm-nodes. */
const BREAK_POLLS = 2

/** `pollMillis` is the interval between polls of an hsm-node. `nowMicros` returns the Region's time. */
export const sightings = (clock: Clock, pollMillis: number, nowMicros = clock.wallMicros): Sightings => {
  /** No HSM counts as unresponsive for longer than the controller has been running. */
  const startedAt = clock.monotonicMillis()
  let hsmNodeHeardAt = startedAt
  /** The start of the current period of uninterrupted replies from hsm-nodes. */
  let hearingSince = startedAt
  const kept = new Map<HsmId, HsmObservation>()
  const keptOf = (hsmId: HsmId): HsmObservation =>
    kept.getOrInsertComputed(hsmId, () => {
      const heardAt = clock.monotonicMillis()
      return { description: undefined, membershipVersion: undefined, heardAt, troubles: 0 }
    })
  return {
    hinder: (hsmId, why) => {
      const entry = keptOf(hsmId)
      entry.hindrance =
        why === undefined ? undefined : { why, since: entry.hindrance?.since ?? clock.monotonicMillis() }
    },
    of: (hsmId) => {
      const { description, membershipVersion, activatedMicros, heardAt, troubles, hindrance: noted } = keptOf(hsmId)
      const silentMillis = clock.monotonicMillis() - Math.max(heardAt, startedAt)
      const missedMillis = Math.max(hsmNodeHeardAt - Math.max(heardAt, hearingSince), 0)
      const hindrance = noted && { why: noted.why, millis: clock.monotonicMillis() - noted.since }
      return { description, membershipVersion, activatedMicros, silentMillis, missedMillis, troubles, hindrance }
    },
    descriptions: () => [...kept.values()].flatMap(({ description }) => description ?? []),
    describe: (description) => {
      const entry = keptOf(description.hsmId)
      entry.description = description
      entry.membershipVersion = description.membershipVersion
      if (description.activated) entry.activatedMicros ??= nowMicros()
      entry.heardAt = clock.monotonicMillis()
      entry.isMissed = false
    },
    miss: (hsmId) => void (keptOf(hsmId).isMissed = true),
    isMissed: (hsmId) => keptOf(hsmId).isMissed === true,
    hearHsmNode: () => {
      const now = clock.monotonicMillis()
      if (now - hsmNodeHeardAt > BREAK_POLLS * pollMillis) hearingSince = now
      hsmNodeHeardAt = now
    },
    hasMembership: (hsmId, version) => {
      const entry = keptOf(hsmId)
      entry.membershipVersion = Math.max(entry.membershipVersion ?? 0, version)
    },
    backup: (hsmId, succeeded) => {
      const entry = keptOf(hsmId)
      entry.troubles = succeeded ? 0 : entry.troubles + 1
    },
  }
}
