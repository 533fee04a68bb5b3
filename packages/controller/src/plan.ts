import {
  allClusters,
  type Cluster,
  type ControlPlane,
  hasContent,
  type Hsm,
  hsmsOf,
  isMember,
  mayBeRetired,
  newestBackup,
  restorableFrom,
  targetType,
} from '@hsmlab/domain/cluster'
import type { AvailabilityZone, BackupId, ClusterId, HsmId } from '@hsmlab/domain'
import { whyNotMade } from './hindrances.ts'
import { backupSteps, type BackupStep, isBackupDue } from './plan-backups.ts'
import { type PlanContext, remaining, stepOn } from './plan-context.ts'
import { typeChangeSteps } from './plan-type-change.ts'
import type { Sighting } from './sightings.ts'

type OfCluster = Readonly<{ clusterId: ClusterId }>
type OfHsm = OfCluster & Readonly<{ hsmId: HsmId; zone: AvailabilityZone }>

/**
 * A step that the controller must execute next. Steps are idempotent, and a step leaves the plan when its report is in the log. A restarted
 * controller therefore resumes by folding the log and planning again.
 */
export type Step = (
  | Readonly<{ kind: 'completeClusterCreation' } & OfCluster>
  | Readonly<{ kind: 'completeClusterDeletion' } & OfCluster>
  | Readonly<{ kind: 'completeClusterRestore' } & OfCluster>
  | Readonly<{ kind: 'installCertificate' } & OfHsm>
  | Readonly<{ kind: 'provision' } & OfHsm>
  | Readonly<{ kind: 'takeBackup' } & OfHsm>
  | Readonly<{ kind: 'restore'; backupId: BackupId } & OfHsm>
  /** The new HSM needs a backup, and no HSM is healthy enough to create one. */
  | Readonly<{ kind: 'awaitSource' } & OfHsm>
  | Readonly<{ kind: 'admit' } & OfHsm>
  | Readonly<{ kind: 'failCreation'; reason: string } & OfHsm>
  | Readonly<{ kind: 'pushMembership' } & OfHsm>
  /** `mayGiveUp`: the step may fail, because other HSMs have the same keys. */
  | Readonly<{ kind: 'handOver'; mayGiveUp: boolean } & OfHsm>
  | Readonly<{ kind: 'dismiss' } & OfHsm>
  | Readonly<{ kind: 'decommission'; mayGiveUp: boolean } & OfHsm>
  | Readonly<{ kind: 'clearRemains' } & OfHsm>
  | Readonly<{ kind: 'replace' } & OfHsm>
  | Readonly<{ kind: 'completeTypeChange' } & OfCluster>
  /** This HSM took too long to change its type. */
  | Readonly<{ kind: 'giveUpTypeChange' } & OfHsm>
  | BackupStep
) &
  /** Milliseconds until the step may start, so that the transition takes its minimum time. */
  Readonly<{ waitMillis: number }>

/** Identifies a step across plans. */
const stepKey = (step: Step): string => {
  const parts = [step.kind, step.clusterId, 'hsmId' in step ? step.hsmId : 'backupId' in step ? step.backupId : '']
  // A cluster takes one backup at a time, whichever HSM needs it.
  return step.kind === 'takeBackup' ? `${step.kind} ${step.clusterId}` : parts.join(' ')
}

const isBroken = ({ description }: Sighting): boolean =>
  description?.condition === 'failed' || description?.condition === 'zeroized'

/** True if another HSM has users and keys. A broken HSM has lost them, but an unresponsive HSM has not. */
const othersHaveContent = (cluster: Cluster, hsm: Hsm, { sight }: PlanContext): boolean =>
  hsmsOf(cluster).some((other) => other.hsmId !== hsm.hsmId && hasContent(other) && !isBroken(sight(other.hsmId)))

/** The active HSM with the fewest failed backups. */
const backupSource = (cluster: Cluster, context: PlanContext, except?: HsmId): Hsm | undefined => {
  const live = hsmsOf(cluster).filter(({ hsmId, state }) => state === 'ACTIVE' && hsmId !== except)
  return [...live].sort((a, b) => context.sight(a.hsmId).troubles - context.sight(b.hsmId).troubles)[0]
}

/**
 * The step that gives a new HSM its users and keys. If another HSM has content, the backup must be newer than the new HSM. Otherwise the
 * newest backup is used, or the cluster's source backup, which starts a new incarnation.
 */
const contentStep = (cluster: Cluster, hsm: Hsm, context: PlanContext): ReadonlyArray<Step> => {
  const { backupId } = cluster.typeChange ?? {}
  // Nothing is written while the type changes, so the backup for the change stays current.
  if (targetType(cluster) !== undefined && backupId !== undefined) {
    return [{ kind: 'restore', ...stepOn(cluster, hsm), backupId }]
  }
  const newest = newestBackup(cluster)
  const isFresh = newest !== undefined && newest.number > hsm.backupsBefore
  const from = restorableFrom(cluster)
  if (from !== undefined && (isFresh || !othersHaveContent(cluster, hsm, context))) {
    return [{ kind: 'restore', ...stepOn(cluster, hsm), backupId: from.backupId }]
  }
  const source = backupSource(cluster, context, hsm.hsmId)
  return [
    source === undefined
      ? { kind: 'awaitSource', ...stepOn(cluster, hsm) }
      : { kind: 'takeBackup', ...stepOn(cluster, source) },
  ]
}

/**
 * New HSMs restore and join one after the other, so that each finds serving peers. A broken or silent one does not delay
 * the next.
 */
const isItsTurn = (cluster: Cluster, hsm: Hsm, { sight, settings }: PlanContext): boolean => {
  const [next = hsm] = hsmsOf(cluster).filter(
    ({ hsmId, state, serialNumber }) =>
      state === 'CREATE_IN_PROGRESS' &&
      serialNumber !== undefined &&
      !isBroken(sight(hsmId)) &&
      sight(hsmId).silentMillis < settings.silenceMillis,
  )
  return next.hsmId === hsm.hsmId
}

const comingSteps = (cluster: Cluster, hsm: Hsm, context: PlanContext): ReadonlyArray<Step> => {
  const reason = hsm.isReplacement ? undefined : whyNotMade(hsm, context)
  if (reason !== undefined) return [{ kind: 'failCreation', ...stepOn(cluster, hsm), reason }]
  if (isBroken(context.sight(hsm.hsmId))) {
    // The pause limits replacements when every new HSM breaks.
    const waitMillis = remaining(context, hsm.since, context.settings.silenceMillis)
    return [{ kind: 'replace', ...stepOn(cluster, hsm), waitMillis }]
  }
  if (hsm.serialNumber === undefined) return [{ kind: 'provision', ...stepOn(cluster, hsm) }]
  if (!hasContent(hsm)) return isItsTurn(cluster, hsm, context) ? contentStep(cluster, hsm, context) : []
  const { createHsm, changeHsmType } = context.settings.delays
  const waitMillis = remaining(context, hsm.since, targetType(cluster) === undefined ? createHsm : changeHsmType)
  return [{ kind: 'admit', ...stepOn(cluster, hsm), waitMillis }]
}

/** True if the HSM has no content, is broken, or has been unresponsive for so long that its deletion stops waiting. */
const isLost = (cluster: Cluster, hsm: Hsm, context: PlanContext): boolean => {
  const sighting = context.sight(hsm.hsmId)
  const isSilent = sighting.silentMillis > context.settings.giveUpMillis
  return !hasContent(hsm) || isBroken(sighting) || (isSilent && othersHaveContent(cluster, hsm, context))
}

const leavingSteps = (cluster: Cluster, hsm: Hsm, context: PlanContext): ReadonlyArray<Step> => {
  const mayGiveUp = isLost(cluster, hsm, context)
  // Without an active cluster or a membership, the HSM has no keys that the others lack.
  if (cluster.phase === 'ACTIVE' && isMember(cluster, hsm.hsmId) && !mayGiveUp) {
    if (!hsm.handedOver) return [{ kind: 'handOver', ...stepOn(cluster, hsm), mayGiveUp: false }]
    if (!hsm.backedUp) return [{ kind: 'takeBackup', ...stepOn(cluster, hsm) }]
  }
  if (isMember(cluster, hsm.hsmId)) return [{ kind: 'dismiss', ...stepOn(cluster, hsm) }]
  const waitMillis = remaining(context, hsm.since, context.settings.delays.deleteHsm)
  return [{ kind: 'decommission', ...stepOn(cluster, hsm), mayGiveUp, waitMillis }]
}

/** True if the HSM is broken, unresponsive for too long, or of the wrong type. HSMs are replaced one at a time. */
const mustBeReplaced = (cluster: Cluster, hsm: Hsm, { sight, settings }: PlanContext): boolean => {
  const others = hsmsOf(cluster).filter(({ hsmId }) => hsmId !== hsm.hsmId)
  if (others.some(({ state }) => state === 'CREATE_IN_PROGRESS')) return false
  if (mayBeRetired(cluster, hsm)) return true
  if (hsm.state !== 'DEGRADED' || hsm.creationFailed) return false
  const { replaceAfterMillis = Infinity } = settings
  const sighting = sight(hsm.hsmId)
  return isBroken(sighting) || sighting.missedMillis > replaceAfterMillis
}

const hsmSteps = (cluster: Cluster, hsm: Hsm, context: PlanContext): ReadonlyArray<Step> => {
  if (mustBeReplaced(cluster, hsm, context)) return [{ kind: 'replace', ...stepOn(cluster, hsm) }]
  if (hsm.state === 'CREATE_IN_PROGRESS') return comingSteps(cluster, hsm, context)
  if (hsm.state === 'DELETE_IN_PROGRESS') return leavingSteps(cluster, hsm, context)
  // An HSM whose creation failed must learn that it is not a member, unless it never had content and so cannot serve clients.
  if (hsm.creationFailed && hsm.restoredFrom === undefined) return []
  const isBehind = context.sight(hsm.hsmId).membershipVersion !== cluster.membership.version
  return isBehind ? [{ kind: 'pushMembership', ...stepOn(cluster, hsm) }] : []
}

const timeOf = ({ nowMicros, settings }: PlanContext) => ({
  at: nowMicros,
  dayMicros: settings.backupDayMillis * 1000,
})

const phaseSteps = (cluster: Cluster, context: PlanContext): ReadonlyArray<Step> => {
  const { clusterId, phase, since } = cluster
  const { delays } = context.settings
  if (phase === 'CREATE_IN_PROGRESS') {
    return [{ kind: 'completeClusterCreation', clusterId, waitMillis: remaining(context, since, delays.createCluster) }]
  }
  if (phase === 'DELETE_IN_PROGRESS') {
    return [{ kind: 'completeClusterDeletion', clusterId, waitMillis: remaining(context, since, delays.deleteCluster) }]
  }
  if (phase === 'INITIALIZE_IN_PROGRESS') {
    const waitMillis = remaining(context, since, delays.initialize)
    if (cluster.source !== undefined) return [{ kind: 'completeClusterRestore', clusterId, waitMillis }]
    return hsmsOf(cluster).map((hsm) => ({ kind: 'installCertificate', ...stepOn(cluster, hsm), waitMillis }))
  }
  const source = isBackupDue(cluster, timeOf(context)) ? backupSource(cluster, context) : undefined
  return source === undefined ? [] : [{ kind: 'takeBackup', ...stepOn(cluster, source) }]
}

const remainsSteps = ({ clusterId, gone }: Cluster): ReadonlyArray<Step> =>
  Object.values(gone)
    .filter(({ decommissioned }) => !decommissioned)
    .map(({ hsmId, availabilityZone: zone }) => ({ kind: 'clearRemains', clusterId, hsmId, zone, waitMillis: 0 }))

/** All steps that are due or waiting. A started step stays in the plan until its report is in the log. */
export const plan = (plane: ControlPlane, context: PlanContext): ReadonlyMap<string, Step> => {
  const steps = new Map<string, Step>()
  for (const cluster of allClusters(plane)) {
    const planned = [
      ...hsmsOf(cluster).flatMap((hsm) => hsmSteps(cluster, hsm, context)),
      ...typeChangeSteps(cluster, context),
      ...phaseSteps(cluster, context),
      ...remainsSteps(cluster),
      ...backupSteps(cluster, timeOf(context)),
    ]
    for (const step of planned) if (!steps.has(stepKey(step))) steps.set(stepKey(step), step)
  }
  return steps
}
