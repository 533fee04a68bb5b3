import * as E from 'fp-ts/lib/Either.js'
import type { AvailabilityZone, HsmId } from '@hsmlab/domain'
import {
  type ControllerHandle,
  type Fault,
  type FaultState,
  type HsmNodeHandle,
  LOCAL_ERROR,
  type LocalError,
  placesNamedBy,
  type ServiceHandle,
} from '@hsmlab/operator-api'
import { type Clock, inTime } from '@hsmlab/ports'
import type { HsmSummary } from '../services.ts'

export const refusal = (code: string, message: string): E.Either<LocalError, never> => E.left({ code, message })

/** How long a fault command waits for one call of a service. A link reports a silent service a little earlier. */
export const CALL_MILLIS_MAX = 6000

/** The places that a fault can name: zones, HSMs and services. */
export interface Places {
  readonly hsmNodes: ReadonlyArray<HsmNodeHandle>
  readonly hsmNodeIn: (zone: AvailabilityZone) => HsmNodeHandle | undefined
  /** The HSMs of all clusters. While the controller is unreachable, its last response is used. */
  readonly hsms: () => Promise<ReadonlyArray<HsmSummary>>
  readonly hsmsIn: (zone: AvailabilityZone) => Promise<ReadonlyArray<HsmId>>
  readonly hsmNodeOf: (hsmId: HsmId) => Promise<HsmNodeHandle | undefined>
  /** Right: the HSMs that the fault affects. Left: it names an unknown place. */
  readonly reachedBy: (fault: Fault) => Promise<E.Either<LocalError, ReadonlyArray<HsmId>>>
}

export const placesOf = (
  clock: Clock,
  hsmNodes: ReadonlyArray<HsmNodeHandle>,
  controller: ControllerHandle,
  services: ReadonlyArray<ServiceHandle>,
  isOneProcess: boolean,
): Places => {
  let last: ReadonlyArray<HsmSummary> = []
  let controllerError: LocalError | undefined
  const hsms = async (): Promise<ReadonlyArray<HsmSummary>> => {
    const listed =
      (await inTime(clock, CALL_MILLIS_MAX, controller.clusters())) ??
      refusal(LOCAL_ERROR.serviceAway, 'The controller does not answer. See: hsmlab status')
    controllerError = E.isLeft(listed) ? listed.left : undefined
    // A controller with a damaged log reports position 0 and no clusters.
    if (E.isRight(listed) && listed.right.position > 0) last = listed.right.clusters.flatMap((cluster) => cluster.hsms)
    return last
  }
  const hsmNodeIn: Places['hsmNodeIn'] = (zone) => hsmNodes.find((hsmNode) => hsmNode.availabilityZone === zone)

  /** The error for an unknown place. `undefined`: the place exists. */
  const unknownPlace = (place: string, known: ReadonlyArray<HsmSummary>): E.Either<LocalError, never> | undefined => {
    if (hsmNodes.some(({ availabilityZone }) => availabilityZone === place)) return undefined
    if (known.some(({ hsmId }) => hsmId === place) || services.some(({ name }) => name === place)) return undefined
    if (place.startsWith('hsm-')) {
      if (controllerError !== undefined) {
        return refusal(controllerError.code, `${place} cannot be looked up: ${controllerError.message}`)
      }
      return refusal('HsmUnknown', `There is no ${place}. hsmlab status lists the HSMs.`)
    }
    if (place.startsWith('nats') && services.some(({ name }) => name === 'nats'))
      return refusal('ServiceUnknown', `This instance has one NATS server for all zones. Use nats instead of ${place}.`)
    if (place.startsWith('nats') && isOneProcess)
      return refusal(
        'ServiceUnknown',
        'This instance runs in one process, without NATS. To add it, start with: hsmlab up --nats local',
      )
    if (place.startsWith('nats'))
      return refusal('ServiceUnknown', `hsmlab did not start ${place}: stop and start it yourself.`)
    const zones = hsmNodes.map(({ availabilityZone }) => availabilityZone).join(', ')
    return refusal('ZoneUnknown', `There is no zone ${place}; there are ${zones}.`)
  }

  return {
    hsmNodes,
    hsmNodeIn,
    hsms,
    hsmsIn: async (zone) =>
      (await hsms()).filter(({ availabilityZone }) => availabilityZone === zone).map(({ hsmId }) => hsmId),
    hsmNodeOf: async (hsmId) => {
      const known = (await hsms()).find((each) => each.hsmId === hsmId)
      return known === undefined ? undefined : hsmNodeIn(known.availabilityZone)
    },
    reachedBy: async (fault) => {
      const known = await hsms()
      const names = placesNamedBy(fault)
      for (const name of names) {
        const wrong = unknownPlace(name, known)
        if (wrong !== undefined) return wrong
      }
      const isReached = ({ hsmId, availabilityZone }: HsmSummary): boolean =>
        names.includes(hsmId) || names.includes(availabilityZone)
      return E.right(known.filter(isReached).map(({ hsmId }) => hsmId))
    },
  }
}

/** The message to services: faults, and the current HSMs. */
export const faultState = (faults: ReadonlyArray<Fault>, hsms: ReadonlyArray<HsmSummary>): FaultState => ({
  faults,
  hsms: hsms.map(({ hsmId, availabilityZone, eniIp }) => ({ hsmId, availabilityZone, eniIp })),
})
