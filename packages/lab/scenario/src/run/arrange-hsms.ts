import * as E from 'fp-ts/lib/Either.js'
import { composeCommand } from '@hsmlab/base'
import type { AsyncResult, ClusterStatus, HsmStatus } from '@hsmlab/operator-api'
import { poll } from '../ports/clock.ts'
import type { RunningInstance } from '../ports/instance.ts'
import { isAgreed } from './agreement.ts'
import { notRun, statusOf } from './prepare.ts'

/** Where an HSM should be. Without `eniIp`, any address of the zone will do. */
export type HsmPlace = Readonly<{ availabilityZone: string; eniIp?: string }>

const CHANGE_MILLIS_MAX = 120_000
/** Each round creates or deletes an HSM, and a cluster has at most 28. */
const ROUNDS_MAX = 60

/** Spreads `count` HSMs over the zones, and keeps as many of the `present` places as that allows. */
export const spreadPlaces = (
  present: ReadonlyArray<HsmPlace>,
  zones: ReadonlyArray<string>,
  count: number,
): ReadonlyArray<HsmPlace> => {
  const inZone = (zone: string) => present.filter(({ availabilityZone }) => availabilityZone === zone)
  const ordered = zones.toSorted().toSorted((a, b) => inZone(b).length - inZone(a).length)
  return Array.from({ length: count }, (_, i) => {
    const availabilityZone = ordered[i % ordered.length] ?? ''
    return inZone(availabilityZone)[Math.floor(i / ordered.length)] ?? { availabilityZone }
  })
}

const differenceOf = ({ hsms }: ClusterStatus, places: ReadonlyArray<HsmPlace>) => {
  const surplus = new Set<HsmStatus>(hsms)
  const missing = places.filter(({ availabilityZone, eniIp }) => {
    const match = [...surplus].find(
      (hsm) => hsm.availabilityZone === availabilityZone && hsm.eniIp === (eniIp ?? hsm.eniIp),
    )
    return match === undefined || !surplus.delete(match)
  })
  return { missing, surplus: [...surplus] }
}

/**
 * Creates and deletes HSMs of the run's cluster until they are at `places`. In each zone, the places with an address must come first. An
 * HSM is deleted only while another one has all its keys.
 */
export const arrangeHsms = async (
  instance: Pick<RunningInstance, 'status' | 'aws'> & Readonly<{ project: string }>,
  places: ReadonlyArray<HsmPlace>,
  signal: AbortSignal,
): AsyncResult<void> => {
  for (let round = 0; round < ROUNDS_MAX && !signal.aborted; round += 1) {
    const cluster = await poll(CHANGE_MILLIS_MAX, signal, async () => {
      const status = await statusOf(instance)
      return status !== undefined && isAgreed(status) ? status.clusters[0] : undefined
    })
    if (cluster === undefined) break
    const { missing, surplus } = differenceOf(cluster, places)
    if (missing.length + surplus.length === 0) return E.right(undefined)
    const change = (operation: string, input: object) =>
      instance.aws('cloudhsm', operation, { ClusterId: cluster.clusterId, ...input })
    const created = []
    for (const { availabilityZone, eniIp } of missing)
      created.push(await change('CreateHsm', { AvailabilityZone: availabilityZone, IpAddress: eniIp }))
    if (created.some(E.isRight)) continue
    // At the quota of HSMs, a surplus one must go first. AWS has no code of its own for the quota.
    const refusal = created.find(E.isLeft)?.left
    const isAtQuota = refusal?.code === 'CloudHsmInvalidRequestException'
    if (refusal !== undefined && (!isAtQuota || surplus.length === 0 || cluster.hsms.length === 1))
      return notRun(
        `An HSM cannot be created: ${refusal.message}${isAtQuota ? ' Under Compose, HSMLAB_HSM_QUOTA sets the quota.' : ''}`,
      )
    for (const { hsmId } of isAtQuota ? surplus.slice(0, 1) : surplus) {
      const deleted = await change('DeleteHsm', { HsmId: hsmId })
      if (E.isLeft(deleted)) return notRun(`${hsmId} cannot be deleted: ${deleted.left.message}`)
    }
  }
  return signal.aborted
    ? E.left({ code: 'Interrupted', message: 'The run was interrupted.' })
    : notRun(
        `Not all HSMs are ACTIVE and hold the same keys. See: ${composeCommand(instance.project, 'exec operator hsmlab status')}`,
      )
}
