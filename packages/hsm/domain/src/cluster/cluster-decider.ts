import type { Decider } from '@hsmlab/event-sourcing'
import { type ControlPlane, emptyControlPlane } from './cluster.ts'
import { decideBackupReport } from './decide-backups.ts'
import { decideBackupRequest } from './decide-backup-request.ts'
import { decideReport } from './decide-report.ts'
import { decideRequest } from './decide-request.ts'
import { DEFAULT_LIMITS, type Decision, type Limits } from './decision.ts'
import { evolveControlPlane } from './evolve.ts'
import type * as M from './messages.ts'

const decide =
  (limits: Limits) =>
  (command: M.ClusterCommand, plane: ControlPlane): Decision => {
    switch (command.type) {
      case 'CreateCluster':
      case 'CreateHsm':
      case 'InitializeCluster':
      case 'DeleteHsm':
      case 'RetireHsm':
      case 'DeleteCluster':
      case 'ChangeHsmType':
        return decideRequest(command, plane, limits)
      case 'CompleteClusterCreation':
      case 'RecordHsmProvisioning':
      case 'RecordRestore':
      case 'EnrolHsm':
      case 'CompleteHsmCreation':
      case 'FailHsmCreation':
      case 'CompleteInitialization':
      case 'FailInitialization':
      case 'RecordActivation':
      case 'RecordBackup':
      case 'RecordHandOver':
      case 'DismissHsm':
      case 'CompleteHsmDeletion':
      case 'RecordDecommission':
      case 'ReportHsmDegraded':
      case 'ReportHsmRecovered':
      case 'ReplaceHsm':
      case 'CompleteClusterDeletion':
      case 'CompleteHsmTypeChange':
      case 'FailHsmTypeChange':
      case 'CompleteClusterRestore':
      case 'ReportNewerMembership':
        return decideReport(command, plane)
      case 'CompleteBackupCopy':
      case 'FailBackupCopy':
      case 'ExpireBackup':
      case 'CompleteBackupDeletion':
        return decideBackupReport(command, plane)
      default:
        return decideBackupRequest(command, plane)
    }
  }

/** The clusters of all Regions form one aggregate, because the clusters of a Region share quotas and addresses. */
export const clusterDecider = (
  limits: Limits = DEFAULT_LIMITS,
): Decider<M.ClusterCommand, ControlPlane, M.ClusterFact, M.ClusterRejection> => ({
  initial: emptyControlPlane,
  decide: decide(limits),
  evolve: evolveControlPlane,
})
