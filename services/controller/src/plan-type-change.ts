import { type Cluster, type Hsm, hsmsOf, mustChange, targetType } from '@hsmlab/domain/cluster'
import type { Step } from './plan.ts'
import { type PlanContext, remainingMillis, stepOn } from './plan-context.ts'

/** True if all HSMs have installed the membership that limits writes. */
const isLimited = (cluster: Cluster, { sight }: PlanContext): boolean =>
  hsmsOf(cluster).every(({ hsmId }) => sight(hsmId).membershipVersion === cluster.membership.version)

const isTurningBack = ({ typeChange }: Cluster): boolean => typeChange?.underWay === 'ROLLBACK_IN_PROGRESS'

/** During a rollback to the old type, an HSM that is already draining is replaced too. */
const hasToGo = (cluster: Cluster, hsm: Hsm, { sight }: PlanContext): boolean =>
  mustChange(cluster, hsm) || (isTurningBack(cluster) && sight(hsm.hsmId).description?.condition === 'draining')

/** Before its replacement an HSM hands over and is backed up. All HSMs must be ACTIVE for that. */
const farewell = (cluster: Cluster, hsm: Hsm, context: PlanContext): ReadonlyArray<Step> => {
  const areWell = hsmsOf(cluster).every(({ state }) => state === 'ACTIVE')
  if (!areWell || !isLimited(cluster, context)) return []
  return [
    hsm.handedOver
      ? { kind: 'takeBackup', ...stepOn(cluster, hsm) }
      : { kind: 'handOver', ...stepOn(cluster, hsm), mayGiveUp: isTurningBack(cluster) },
  ]
}

/**
 * Changes the type of a cluster by replacing one HSM after the other. A change that takes too long is given up, and the
 * cluster returns to its old type. The return has no time limit.
 */
export const typeChangeSteps = (cluster: Cluster, context: PlanContext): ReadonlyArray<Step> => {
  const { clusterId, typeChange } = cluster
  if (typeChange === undefined || targetType(cluster) === undefined) return []
  const hsms = hsmsOf(cluster)
  const coming = hsms.find(({ state }) => state === 'CREATE_IN_PROGRESS')
  const next = coming ?? hsms.find((hsm) => hasToGo(cluster, hsm, context))
  if (next === undefined) return [{ kind: 'completeTypeChange', clusterId, waitMillis: 0 }]
  const steps = coming === undefined ? farewell(cluster, next, context) : []
  if (isTurningBack(cluster)) return steps
  const since = coming?.since ?? typeChange.since
  const waitMillis = remainingMillis(context, since, context.settings.typeChangeMillisMax)
  return [...steps, { kind: 'giveUpTypeChange', ...stepOn(cluster, next), waitMillis }]
}
