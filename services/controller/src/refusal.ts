import type { Tagged } from '@hsmlab/base'
import type { BackupId } from '@hsmlab/domain'
import type { ClusterRejection } from '@hsmlab/domain/cluster'
import type { CertificateRejection } from '@hsmlab/ports'

/** The log has stopped. The request may have taken effect. */
export type ControllerUnavailable = Tagged<'ControllerUnavailable'>

export type ControllerRefusal =
  | ClusterRejection
  | CertificateRejection
  | ControllerUnavailable
  /** No HSM can be created in this zone. `why` is the reason that its hsm-node did not start. It is omitted if none can be started. */
  | Tagged<'ZoneWithoutHsmNode', { availabilityZone: string; why?: string }>
  /** The bytes in the vault do not match the digest on the log. */
  | Tagged<'BackupDamaged', { backupId: BackupId }>
