import * as E from 'fp-ts/lib/Either.js'
import type { ControlFailure } from '@hsmlab/control-channel'
import type { HsmId } from '@hsmlab/domain'
import { type ClusterReport, hasContent, type Hsm } from '@hsmlab/domain/cluster'
import { type BackupFailure, describeBackupFailure } from './backups.ts'
import type { ControllerEnv, ControllerIdentity } from './controller-env.ts'
import type { ControllerLog } from './controller-log.ts'
import type { HsmNodes } from './hsm-nodes.ts'
import type { Step } from './plan.ts'
import type { Sightings } from './sightings.ts'
import type { StepOutcome } from './step-runner.ts'
import type { Vault } from './vault.ts'

export type StepTools = Readonly<{
  env: ControllerEnv
  identity: ControllerIdentity
  log: ControllerLog
  hsmNodes: HsmNodes
  vault: Vault
  sightings: Sightings
}>

export const submit = async (tools: StepTools, report: ClusterReport): Promise<StepOutcome> => {
  const submitted = await tools.log.submit(report)
  return E.isRight(submitted) ? 'done' : 'later'
}

export const reportOf = <Type extends ClusterReport['type']>(tools: StepTools, type: Type, step: Step) => ({
  type,
  at: tools.log.now(),
  clusterId: step.clusterId,
})

export const postpone = (tools: StepTools, step: Step, why: string): StepOutcome => {
  tools.env.logger.log('warn', why, {
    step: step.kind,
    clusterId: step.clusterId,
    hsmId: 'hsmId' in step ? step.hsmId : '',
  })
  return 'later'
}

/** The HSMs that wait for a step. A backup is for all new HSMs of its cluster that have no content yet. */
const waitingFor = (tools: StepTools, step: Step): ReadonlyArray<HsmId> => {
  if (step.kind !== 'takeBackup') return 'hsmId' in step ? [step.hsmId] : []
  const { hsms = {} } = tools.log.durable().plane.clusters[step.clusterId] ?? {}
  return Object.values<Hsm>(hsms)
    .filter((hsm) => hsm.state === 'CREATE_IN_PROGRESS' && hsm.serialNumber !== undefined && !hasContent(hsm))
    .map(({ hsmId }) => hsmId)
}

export const hinder = (
  tools: StepTools,
  step: Step,
  why: string | undefined,
  outcome: StepOutcome = 'later',
): StepOutcome => {
  for (const hsmId of waitingFor(tools, step)) tools.sightings.hinder(hsmId, why)
  return outcome
}

export const refusedBy = (tools: StepTools, step: Step, failure: BackupFailure | ControlFailure): StepOutcome => {
  hinder(tools, step, describeBackupFailure(failure))
  // An unreachable hsm-node is retried continually, so logging each failure would flood the log.
  if (failure._tag === 'HsmNodeUnreachable') return 'later'
  if (failure._tag === 'ControlRefused' && failure.refusal.code === 'unready') return 'soon'
  return postpone(tools, step, describeBackupFailure(failure))
}
