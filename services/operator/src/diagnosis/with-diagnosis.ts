import { SILENT } from '@hsmlab/controller'
import {
  componentOf,
  componentsNeededBy,
  type Diagnosis,
  type HsmStatus,
  type InstanceStatus,
  isAnswering,
  isAtFault,
  type NamedProgram,
  OUT_OF_CONTROLLERS_REACH,
} from '@hsmlab/operator-api'

/** Adds the diagnosis to a status. The controller and the client proxy blame every HSM that they cannot reach, so their texts are corrected. */
export const withDiagnosis = (status: InstanceStatus, diagnosis: Diagnosis): InstanceStatus => {
  const atFault = diagnosis.hsms.filter(({ state }) => isAtFault(state)).map(({ hsmId }) => hsmId)
  const ofHsm = (hsm: HsmStatus): HsmStatus =>
    hsm.stateMessage !== SILENT || (atFault.includes(hsm.hsmId) && !isAnswering(hsm, diagnosis))
      ? hsm
      : { ...hsm, stateMessage: OUT_OF_CONTROLLERS_REACH, isOutOfReach: true }
  const needed = componentsNeededBy({ isAws: false })
  const causes = diagnosis.causes.filter(({ components }) =>
    components.some((name) => needed.includes(componentOf(name))),
  )
  const ofProgram = (program: NamedProgram): NamedProgram =>
    atFault.length === 0 && causes.length > 0 && program.restart.component === 'hsm'
      ? {
          ...program,
          restart: { ...program.restart, fix: `End the outage: ${causes.map(({ summary }) => summary).join('; ')}.` },
        }
      : program
  return {
    ...status,
    diagnosis,
    clusters: status.clusters.map((cluster) => ({ ...cluster, hsms: cluster.hsms.map(ofHsm) })),
    ...(status.namedPrograms && { namedPrograms: status.namedPrograms.map(ofProgram) }),
  }
}
