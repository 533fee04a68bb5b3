import * as E from 'fp-ts/lib/Either.js'
import type { Controller } from '@hsmlab/controller'
import type { AvailabilityZone, HsmId } from '@hsmlab/domain'
import { type Cluster, type Hsm, hsmsOf } from '@hsmlab/domain/cluster'
import { sleep } from '@hsmlab/ports'
import { type ControllerMachine, CUSTOMER } from './controller-machine.ts'
import type { World } from './world.ts'

/** Time between two attempts to send a request to the controller, in milliseconds. */
const RETRY_MILLIS = 200
const ANSWER_MILLIS = 20

/** A customer who creates and deletes HSMs through the API. */
export interface Operator {
  /** Creates an HSM. Gives up if the controller dies before it responds, because the outcome is then unknown. */
  readonly createHsm: (zone: AvailabilityZone) => void
  /** Deletes the oldest healthy HSM of the zone. */
  readonly deleteHsm: (zone: AvailabilityZone) => void
  /** Deletes `lost` and creates another HSM in its zone. Retries until both have succeeded. */
  readonly replaceHsm: (lost: HsmId, zone: AvailabilityZone) => void
  /** Whether all requests have finished. */
  readonly isIdle: () => boolean
  /** Acknowledged requests. */
  readonly acknowledged: () => Readonly<{ created: ReadonlyArray<HsmId>; deleted: ReadonlyArray<HsmId> }>
}

type Api = Readonly<{ controller: Controller; cluster: Cluster }>

export const newOperator = ({ clock }: World, machine: ControllerMachine): Operator => {
  const created: HsmId[] = []
  const deleted: HsmId[] = []
  let underWay = 0

  /** Retries the pending requests until none is left. A request stays pending if the controller dies. */
  const persist = async (ask: (api: Api) => Promise<void> | undefined, times: number): Promise<void> => {
    underWay += 1
    for (let requestCount = 0; requestCount < times;) {
      const [controller, cluster] = [machine.controller(), machine.cluster()]
      if (controller !== undefined && cluster !== undefined) {
        const answer = ask({ controller, cluster })
        if (answer === undefined) break
        requestCount += 1
        let isAnswered = false
        void answer.then(() => (isAnswered = true))
        while (!isAnswered && machine.controller() === controller) await sleep(clock, ANSWER_MILLIS)
      } else await sleep(clock, RETRY_MILLIS)
    }
    underWay -= 1
  }

  const create = async ({ controller, cluster: { clusterId } }: Api, availabilityZone: AvailabilityZone) => {
    const result = await controller.createHsm(CUSTOMER, { clusterId, availabilityZone })
    if (E.isRight(result)) created.push(result.right.hsmId)
  }
  const remove = async ({ controller, cluster: { clusterId } }: Api, hsmId: HsmId) => {
    const result = await controller.deleteHsm(CUSTOMER, { clusterId, which: { by: 'HsmId', value: hsmId } })
    if (E.isRight(result)) deleted.push(hsmId)
  }
  const standingIn = ({ cluster }: Api, zone: AvailabilityZone): ReadonlyArray<Hsm> =>
    hsmsOf(cluster).filter(({ place, state }) => place.availabilityZone === zone && state !== 'DELETE_IN_PROGRESS')

  return {
    createHsm: (zone) => void persist((api) => create(api, zone), 1),
    deleteHsm: (zone) =>
      void persist((api) => {
        const oldest = standingIn(api, zone).find(({ state }) => state === 'ACTIVE')
        return oldest && remove(api, oldest.hsmId)
      }, 1),
    replaceHsm: (lost, zone) =>
      void persist((api) => {
        const standing = standingIn(api, zone)
        if (standing.some(({ hsmId }) => hsmId === lost)) return remove(api, lost)
        return standing.length === 0 ? create(api, zone) : undefined
      }, Infinity),
    isIdle: () => underWay === 0,
    acknowledged: () => ({ created, deleted }),
  }
}
