import type { NotableChange } from '@hsmlab/audit/replay'
import { handleText } from '@hsmlab/domain'

export const nameOf = (label: string, handle: number): string => (label === '' ? handleText(handle) : label)

const LABEL_MAX = 32

/** Long labels, such as KMS ARNs, are shortened in the middle. */
const shortName = (label: string, handle: number): string => {
  const letters = Array.from(nameOf(label, handle))
  return (letters.length <= LABEL_MAX ? letters : [...letters.slice(0, 11), '…', ...letters.slice(-12)]).join('')
}

/** A short description of an event. */
export const sentence = (what: NotableChange, labelOf: (handle: number) => string = () => ''): string => {
  switch (what._tag) {
    case 'KeyMade':
      return `Key ${shortName(what.label, what.handle)} created`
    case 'KeyDeleted':
      if (what.kmsName !== undefined) return `HSM key of ${shortName(what.kmsName, what.handle)} deleted`
      return `Key ${shortName(labelOf(what.handle), what.handle)} deleted`
    case 'KmsKeyChanged':
      return `KMS key ${shortName(what.name, 0)} ${what.change}`
    case 'UserCreated':
      return `User ${what.username} created`
    case 'UserDeleted':
      return `User ${what.username} deleted`
    case 'PasswordChanged':
      return `Password of ${what.username} changed`
    case 'MfaTurnedOn':
      return `MFA turned on for ${what.username}`
    case 'LoginRefused':
      return `Login of ${what.username || 'an unknown user'} refused`
    case 'ClusterCreated':
      return `${what.clusterId} created`
    case 'ClusterActivated':
      return `${what.clusterId} is ACTIVE`
    case 'ClusterDeleted':
      return `${what.clusterId} deleted`
    case 'BackupTaken':
      return `Backup of ${what.clusterId} taken`
    case 'HsmCreated':
      return `${what.hsmId} created`
    case 'HsmDeleted':
      return `${what.hsmId} deleted`
    case 'HsmReplaced':
      return `${what.hsmId} is being replaced`
    case 'HsmDegraded':
      return `The controller cannot reach or use ${what.hsmId}`
    case 'HsmTampered':
      return `${what.hsmId} is DEGRADED after tampering`
    case 'HsmZeroized':
      return `${what.hsmId} zeroized`
    case 'HsmRecovered':
      return `${what.hsmId} is ACTIVE again`
  }
}

export type Mark = 'key' | 'refused' | 'fault' | 'healed' | 'down' | 'up' | 'other'

/** The marker for an event in the list and on the time bar. */
export const markOf = (what: NotableChange): Mark => {
  if (what._tag === 'KeyMade' || what._tag === 'KeyDeleted') return 'key'
  if (what._tag === 'KmsKeyChanged' && ['created', 'deleted'].includes(what.change)) return 'key'
  return what._tag === 'LoginRefused' ? 'refused' : 'other'
}

/** Shortens an ARN to `root`, `user/alice` or `billing/carol`. Automatic actions have no person. */
export const personName = (by: string): string => by.replace(/^arn:[^:]*:(iam|sts)::\d+:(assumed-role\/)?/, '') || '-'
