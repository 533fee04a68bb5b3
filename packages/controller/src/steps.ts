import * as E from 'fp-ts/lib/Either.js'
import { toBase64 } from '@hsmlab/event-sourcing'
import {
  type Cluster,
  type ClusterCommand,
  type ClusterReport,
  hasContent,
  type Hsm,
  typeOfHsm,
} from '@hsmlab/domain/cluster'
import { logProblem } from '@hsmlab/event-store'
import type { CommandId, HsmId } from '@hsmlab/domain'
import type { ControlRefusal } from '@hsmlab/protocol'
import type { ControlFailure } from '@hsmlab/control-channel'
import { backupStepExecutor, forgetUnneeded } from './backup-steps.ts'
import { type BackupFailure, describeBackupFailure, restoreBackup, takeBackup } from './backups.ts'
import type { ControllerEnv, ControllerIdentity } from './controller-env.ts'
import { CONTROLLER_LOG } from './controller-fold.ts'
import type { ControllerLog } from './controller-log.ts'
import { drawBackupId, drawHsmId, drawLane } from './draw-ids.ts'
import { STATE_MESSAGE_LENGTH_MAX } from './hindrances.ts'
import type { Step } from './plan.ts'
import type { HsmNodes } from './hsm-nodes.ts'
import { salvage } from './salvage.ts'
import type { Sightings } from './sightings.ts'
import { signedMembership } from './signed-membership.ts'
import type { StepOutcome } from './step-runner.ts'
import { turnstile } from './turnstile.ts'
import type { Vault } from './vault.ts'

const NO_CERTIFICATES = 'The first HSM sent no certificates.'
const NO_SOURCE = 'It needs a backup of another HSM of its cluster, and none of them is ACTIVE.'
const NOT_EXPECTED = 'The other HSMs of its cluster have not confirmed that it joins.'
const NOT_JOINED = 'It cannot reach the other HSMs of its cluster, to compare its keys with theirs.'

type StepOf<Kind extends Step['kind']> = Extract<Step, { kind: Kind }>
type HsmStep = Extract<Step, { hsmId: HsmId }>

export type StepTools = Readonly<{
  env: ControllerEnv
  part: ControllerIdentity
  log: ControllerLog
  hsmNodes: HsmNodes
  vault: Vault
  sightings: Sightings
}>

type Subject = Readonly<{ cluster: Cluster; hsm: Hsm }>

/** A new attempt cannot succeed: the HSM refuses the certificate itself. */
const isFinal = ({ code }: ControlRefusal): boolean => code === 'wrongCondition' || code === 'malformed'

/** Does a step and records its result on the log. `stepRunner` repeats a step that fails. */
export const stepExecutor = (tools: StepTools): ((step: Step) => Promise<StepOutcome>) => {
  const { env, part, log, hsmNodes, sightings } = tools
  const { engine, logger, random } = env
  /** An hsm-node keeps only its newest backup, so each is read before the next one is taken. */
  const oneAtATime = turnstile()
  const onBackup = backupStepExecutor(tools)

  const submit = async (report: ClusterReport): Promise<StepOutcome> => {
    const submitted = await log.submit(report)()
    return E.isRight(submitted) ? 'done' : 'later'
  }
  const reportOf = <Type extends ClusterReport['type']>(type: Type, step: Step) => ({
    type,
    at: log.now(),
    clusterId: step.clusterId,
  })

  const postpone = (step: Step, why: string): StepOutcome => {
    logger.log('warn', why, { step: step.kind, clusterId: step.clusterId, hsmId: 'hsmId' in step ? step.hsmId : '' })
    return 'later'
  }
  /** The HSMs that wait for a step. A backup is for all new HSMs of its cluster that have no content yet. */
  const waitingFor = (step: Step): ReadonlyArray<HsmId> => {
    if (step.kind !== 'takeBackup') return 'hsmId' in step ? [step.hsmId] : []
    const { hsms = {} } = log.durable().plane.clusters[step.clusterId] ?? {}
    return Object.values<Hsm>(hsms)
      .filter((hsm) => hsm.state === 'CREATE_IN_PROGRESS' && hsm.serialNumber !== undefined && !hasContent(hsm))
      .map(({ hsmId }) => hsmId)
  }
  const hinder = (step: Step, why: string | undefined, outcome: StepOutcome = 'later'): StepOutcome => {
    for (const hsmId of waitingFor(step)) sightings.hinder(hsmId, why)
    return outcome
  }
  const refusedBy = (step: Step, failure: BackupFailure | ControlFailure): StepOutcome => {
    hinder(step, describeBackupFailure(failure))
    // A silent hsm-node is asked again and again: a line each time would fill the log.
    if (failure._tag === 'HsmNodeUnreachable') return 'later'
    if (failure._tag === 'ControlRefused' && failure.refusal.code === 'unready') return 'soon'
    return postpone(step, describeBackupFailure(failure))
  }

  const subjectOf = ({ clusterId, hsmId }: HsmStep): Subject | undefined => {
    const cluster = log.durable().plane.clusters[clusterId]
    const hsm = cluster?.hsms[hsmId]
    return cluster === undefined || hsm === undefined ? undefined : { cluster, hsm }
  }

  const commandId = (step: HsmStep): CommandId => `${step.kind}-${step.hsmId}` as CommandId

  const installMembership = async (step: HsmStep, cluster: Cluster) => {
    const { version } = cluster.membership
    const signed = signedMembership(engine, part.signingKey, cluster)
    const command = { commandId: `membership-${version}-${step.hsmId}` as CommandId, hsmId: step.hsmId, ...signed }
    const installed = await hsmNodes.ask(step.zone, 'installMembership', command)
    if (E.isRight(installed)) sightings.hasMembership(step.hsmId, version)
    return installed
  }

  const provision = async (step: StepOf<'provision'>, { cluster, hsm }: Subject): Promise<StepOutcome> => {
    const provisioned = await hsmNodes.ask(step.zone, 'provisionHsm', {
      commandId: commandId(step),
      clusterId: cluster.clusterId,
      hsmId: hsm.hsmId,
      lane: hsm.lane,
      availabilityZone: step.zone,
      eniIp: hsm.place.eniIp,
      hsmType: typeOfHsm(cluster, hsm),
      mode: cluster.mode,
      first: hsm.origin === 'first',
      controllerKey: toBase64(part.signingKey.publicKey),
    })
    if (E.isLeft(provisioned)) return refusedBy(step, provisioned.left)
    const { serialNumber, identityKey, certificates } = provisioned.right
    if (hsm.origin === 'first' && certificates === undefined)
      return hinder(step, NO_CERTIFICATES, postpone(step, NO_CERTIFICATES))
    const { hsmId } = hsm
    return submit({ ...reportOf('RecordHsmProvisioning', step), hsmId, serialNumber, identityKey, certificates })
  }

  const installCertificate = async (step: StepOf<'installCertificate'>, { cluster }: Subject): Promise<StepOutcome> => {
    const { certificate, trustAnchor } = cluster
    if (certificate === undefined || trustAnchor === undefined) return 'later'
    const command = { commandId: commandId(step), hsmId: step.hsmId, certificate, trustAnchor }
    const installed = await hsmNodes.ask(step.zone, 'installClusterCertificate', command)
    if (E.isLeft(installed)) {
      const { left } = installed
      if (left._tag !== 'ControlRefused' || !isFinal(left.refusal)) return refusedBy(step, left)
      const reason = left.refusal.message.slice(0, STATE_MESSAGE_LENGTH_MAX)
      return submit({ ...reportOf('FailInitialization', step), reason })
    }
    // An HSM with a certificate accepts clients once it has a membership.
    const opened = await installMembership(step, cluster)
    return E.isLeft(opened) ? refusedBy(step, opened.left) : submit(reportOf('CompleteInitialization', step))
  }

  const backUp = (step: StepOf<'takeBackup'>): Promise<StepOutcome> =>
    oneAtATime(step.zone, async () => {
      const taken = await takeBackup({ ...env, ...tools }, step, drawBackupId(random))
      sightings.backup(step.hsmId, E.isRight(taken))
      if (E.isLeft(taken)) return refusedBy(step, taken.left)
      const recorded = await submit({ ...reportOf('RecordBackup', step), ...taken.right })
      // Once a cluster has a backup of its own, it no longer needs the one that it was created from.
      const { source } = log.durable().plane.clusters[step.clusterId] ?? {}
      if (source !== undefined) await forgetUnneeded(tools, source.backupId)
      return recorded
    })

  const restore = async (step: StepOf<'restore'>, { cluster }: Subject): Promise<StepOutcome> => {
    const { hsmId, backupId } = step
    const backup = [...cluster.backups, cluster.source].find((candidate) => candidate?.backupId === backupId)
    if (backup === undefined) return 'later'
    const restored = await restoreBackup({ ...env, ...tools }, step, backup)
    if (E.isLeft(restored)) return refusedBy(step, restored.left)
    return submit({ ...reportOf('RecordRestore', step), hsmId, backupId })
  }

  /** All answering members know the newest membership, so they accept questions from a new HSM. */
  const isExpected = ({ membership, hsms }: Cluster): boolean =>
    membership.members.every((hsmId) => {
      const { membershipVersion, silentMillis } = sightings.of(hsmId)
      const isPresent = hsms[hsmId]?.state === 'ACTIVE' && silentMillis < part.settings.silenceMillis
      return !isPresent || membershipVersion === membership.version
    })

  /** A new HSM becomes ACTIVE when it has its membership and has compared its keys with its peers. */
  const admit = async (step: StepOf<'admit'>, { cluster, hsm }: Subject): Promise<StepOutcome> => {
    const { hsmId } = hsm
    if (!isExpected(cluster)) return hinder(step, NOT_EXPECTED, 'soon')
    const installed = await installMembership(step, cluster)
    if (E.isLeft(installed)) return refusedBy(step, installed.left)
    const described = await hsmNodes.ask(step.zone, 'describeHsm', { hsmId })
    if (E.isLeft(described)) return refusedBy(step, described.left)
    sightings.describe(described.right)
    const { condition, reason = NOT_JOINED } = described.right
    const isReady =
      hsm.origin === 'first' ? condition === 'provisioned' || condition === 'serving' : condition === 'serving'
    return isReady ? submit({ ...reportOf('CompleteHsmCreation', step), hsmId }) : hinder(step, reason, 'soon')
  }

  const pushMembership = async (step: HsmStep, { cluster }: Subject): Promise<StepOutcome> => {
    const installed = await installMembership(step, cluster)
    return E.isLeft(installed) ? refusedBy(step, installed.left) : 'done'
  }

  const handOver = async (step: StepOf<'handOver'>, { cluster }: Subject): Promise<StepOutcome> => {
    const { hsmId } = step
    const handedOver = await hsmNodes.ask(step.zone, 'handOverHsm', { commandId: commandId(step), hsmId })
    if (E.isRight(handedOver) || step.mayGiveUp) return submit({ ...reportOf('RecordHandOver', step), hsmId })
    // It may be waiting for peers that have left meanwhile.
    if (handedOver.left._tag === 'ControlRefused') await installMembership(step, cluster)
    return refusedBy(step, handedOver.left)
  }

  /** Saves the keys that only the removed HSM has, then destroys its storage key. */
  const clearRemains = async (step: HsmStep): Promise<StepOutcome> => {
    const { clusterId, hsmId } = step
    const cluster = log.durable().plane.clusters[clusterId]
    if (cluster === undefined) return 'later'
    const salvaged = await salvage(hsmNodes, step, cluster, () => installMembership(step, cluster))
    if (salvaged !== 'done') return salvaged
    const cleared = await hsmNodes.ask(step.zone, 'decommissionHsm', { commandId: commandId(step), hsmId })
    return E.isLeft(cleared)
      ? refusedBy(step, cleared.left)
      : submit({ ...reportOf('RecordDecommission', step), hsmId })
  }

  /** The storage of an HSM that did not answer is cleared when its hsm-node answers again. */
  const decommission = async (step: StepOf<'decommission'>, { hsm }: Subject): Promise<StepOutcome> => {
    const { hsmId } = step
    // It may have served clients unseen, so `clearRemains` saves its keys first.
    if (hsm.creationFailed) return submit({ ...reportOf('CompleteHsmDeletion', step), hsmId })
    const ended = await hsmNodes.ask(step.zone, 'decommissionHsm', { commandId: commandId(step), hsmId })
    if (E.isLeft(ended) && !step.mayGiveUp) return refusedBy(step, ended.left)
    const deleted = await submit({ ...reportOf('CompleteHsmDeletion', step), hsmId })
    if (E.isLeft(ended) || deleted === 'later') return deleted
    return submit({ ...reportOf('RecordDecommission', step), hsmId })
  }

  const replace = async (step: StepOf<'replace'>): Promise<StepOutcome> => {
    const { clusterId, hsmId } = step
    const replacementId = drawHsmId(random)
    const command: ClusterCommand = { ...reportOf('ReplaceHsm', step), hsmId, replacementId, lane: drawLane(random) }
    const submitted = await log.submit(command)()
    return E.isRight(submitted) && submitted.right.clusters[clusterId]?.hsms[hsmId] === undefined ? 'done' : 'later'
  }

  const execute = async (step: Step): Promise<StepOutcome> => {
    switch (step.kind) {
      case 'completeClusterCreation':
        return submit(reportOf('CompleteClusterCreation', step))
      case 'completeClusterDeletion':
        return submit(reportOf('CompleteClusterDeletion', step))
      case 'completeClusterRestore':
        return submit(reportOf('CompleteClusterRestore', step))
      case 'clearRemains':
        return clearRemains(step)
      case 'completeTypeChange':
        return submit(reportOf('CompleteHsmTypeChange', step))
      case 'giveUpTypeChange': {
        const reason = `${step.hsmId} could not be changed in time. The cluster goes back to its original HSM type.`
        return submit({ ...reportOf('FailHsmTypeChange', step), reason })
      }
      case 'copyBackup':
      case 'expireBackup':
      case 'deleteBackup':
        return onBackup(step)
      default:
    }
    const subject = subjectOf(step)
    if (subject === undefined) return 'later'
    switch (step.kind) {
      case 'provision':
        return provision(step, subject)
      case 'installCertificate':
        return installCertificate(step, subject)
      case 'takeBackup':
        return backUp(step)
      case 'restore':
        return restore(step, subject)
      case 'awaitSource':
        return hinder(step, NO_SOURCE)
      case 'failCreation':
        return submit({ ...reportOf('FailHsmCreation', step), hsmId: step.hsmId, reason: step.reason })
      case 'admit':
        return admit(step, subject)
      case 'pushMembership':
        return pushMembership(step, subject)
      case 'handOver':
        return handOver(step, subject)
      case 'dismiss':
        return submit({ ...reportOf('DismissHsm', step), hsmId: step.hsmId })
      case 'decommission':
        return decommission(step, subject)
      case 'replace':
        return replace(step)
    }
  }

  return async (step) => {
    const outcome = await execute(step)
    if (outcome === 'done') return hinder(step, undefined, outcome)
    const trouble = log.trouble()
    return trouble?.kind === 'not-writable'
      ? hinder(step, logProblem(trouble, CONTROLLER_LOG.name, CONTROLLER_LOG.title).message, outcome)
      : outcome
  }
}
