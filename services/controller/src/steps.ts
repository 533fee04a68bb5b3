import { logProblem } from '@hsmlab/event-store'
import { backupStepExecutor } from './backup-steps.ts'
import { CONTROLLER_LOG } from './controller-fold.ts'
import {
  admit,
  backUp,
  clearRemains,
  decommission,
  handOver,
  type HsmStep,
  installCertificate,
  provision,
  pushMembership,
  replace,
  restore,
  type Subject,
} from './hsm-steps.ts'
import type { Step } from './plan.ts'
import type { StepOutcome } from './step-runner.ts'
import { hinder, reportOf, type StepTools, submit } from './step-tools.ts'
import { turnstile } from './turnstile.ts'

const NO_SOURCE = 'It needs a backup of another HSM of its cluster, and none of them is ACTIVE.'

const subjectOf = (tools: StepTools, { clusterId, hsmId }: HsmStep): Subject | undefined => {
  const cluster = tools.log.durable().plane.clusters[clusterId]
  const hsm = cluster?.hsms[hsmId]
  return cluster === undefined || hsm === undefined ? undefined : { cluster, hsm }
}

/** Executes a step and records its result in the log. `stepRunner` retries a step that fails. */
export const stepExecutor = (tools: StepTools): ((step: Step) => Promise<StepOutcome>) => {
  /** An hsm-node keeps only its newest backup, so each backup is read before the next is created. */
  const oneAtATime = turnstile()
  const onBackup = backupStepExecutor(tools)

  const execute = async (step: Step): Promise<StepOutcome> => {
    switch (step.kind) {
      case 'completeClusterCreation':
        return submit(tools, reportOf(tools, 'CompleteClusterCreation', step))
      case 'completeClusterDeletion':
        return submit(tools, reportOf(tools, 'CompleteClusterDeletion', step))
      case 'completeClusterRestore':
        return submit(tools, reportOf(tools, 'CompleteClusterRestore', step))
      case 'wait':
        return 'done'
      case 'recordActivation':
        return submit(tools, { ...reportOf(tools, 'RecordActivation', step), hsmId: step.hsmId })
      case 'enrol':
        return submit(tools, { ...reportOf(tools, 'EnrolHsm', step), hsmId: step.hsmId })
      case 'clearRemains':
        return clearRemains(tools, step)
      case 'completeTypeChange':
        return submit(tools, reportOf(tools, 'CompleteHsmTypeChange', step))
      case 'giveUpTypeChange': {
        const reason = `${step.hsmId} could not be changed in time. The cluster goes back to its original HSM type.`
        return submit(tools, { ...reportOf(tools, 'FailHsmTypeChange', step), reason })
      }
      case 'copyBackup':
      case 'expireBackup':
      case 'deleteBackup':
        return onBackup(step)
      default:
    }
    const subject = subjectOf(tools, step)
    if (subject === undefined) return 'later'
    switch (step.kind) {
      case 'provision':
        return provision(tools, step, subject)
      case 'installCertificate':
        return installCertificate(tools, step, subject)
      case 'takeBackup':
        return oneAtATime(step.zone, () => backUp(tools, step))
      case 'restore':
        return restore(tools, step, subject)
      case 'awaitSource':
        return hinder(tools, step, NO_SOURCE)
      case 'failCreation':
        return submit(tools, { ...reportOf(tools, 'FailHsmCreation', step), hsmId: step.hsmId, reason: step.reason })
      case 'admit':
        return admit(tools, step, subject)
      case 'pushMembership':
        return pushMembership(tools, step, subject)
      case 'handOver':
        return handOver(tools, step, subject)
      case 'dismiss':
        return submit(tools, { ...reportOf(tools, 'DismissHsm', step), hsmId: step.hsmId })
      case 'decommission':
        return decommission(tools, step, subject)
      case 'replace':
        return replace(tools, step)
    }
  }

  return async (step) => {
    const outcome = await execute(step)
    if (outcome === 'done') return hinder(tools, step, undefined, outcome)
    const trouble = tools.log.trouble()
    return trouble?.kind === 'not-writable'
      ? hinder(tools, step, logProblem(trouble, CONTROLLER_LOG.name, CONTROLLER_LOG.title).message, outcome)
      : outcome
  }
}
