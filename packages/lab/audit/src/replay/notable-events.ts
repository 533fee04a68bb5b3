import * as E from 'fp-ts/lib/Either.js'
import { fromBase64, type Tagged, utf8Text } from '@hsmlab/base'
import { ZEROIZED } from '@hsmlab/controller'
import { type ControlFact, decodeControlFact } from '@hsmlab/domain/cluster'
import { decodeHsmFact, HSM_RETURN, type HsmFact, type KeyRecord } from '@hsmlab/domain/hsm'
import type { LogName } from '@hsmlab/operator-api'
import { REGION_LOGS } from '@hsmlab/region/services'

/** An event that is worth showing to somebody who monitors a cluster. Key replication and key repairs are omitted. */
export type NotableChange =
  | Tagged<'KeyMade', { handle: number; label: string; owner: string }>
  | Tagged<'KeyDeleted', { handle: number; kmsName?: string }>
  /** `name` is an alias, or else the key id. `clusterId` is that of the key's store. */
  | Tagged<'KmsKeyChanged', { arn: string; name: string; change: string; clusterId: string | undefined }>
  | Tagged<'HsmTampered' | 'HsmZeroized', { hsmId: string }>
  | Tagged<'UserCreated' | 'UserDeleted' | 'PasswordChanged' | 'MfaTurnedOn', { username: string }>
  /** `username` is empty for an unknown user, because people type passwords in place of the name. */
  | Tagged<'LoginRefused', { username: string; hsmReturn: number }>
  | Tagged<'ClusterCreated' | 'ClusterActivated' | 'ClusterDeleted' | 'BackupTaken', { clusterId: string }>
  | Tagged<'HsmCreated' | 'HsmDeleted' | 'HsmReplaced' | 'HsmDegraded' | 'HsmRecovered', { hsmId: string }>

/** `atMicros` is in microseconds of Unix time, by the clock of the HSM or the controller. `log` is the log that recorded the event. */
export type NotableEvent = Readonly<{ atMicros: number; log: LogName; what: NotableChange }>

/** Empty when it is not UTF-8. */
const labelOf = ({ mutable }: KeyRecord): string => utf8Text(fromBase64(mutable.CKA_LABEL)) ?? ''

const made = (record: KeyRecord): NotableChange => ({
  _tag: 'KeyMade',
  handle: record.handle,
  label: labelOf(record),
  owner: record.owner,
})

const onHsm = (hsmId: string, { event }: HsmFact): NotableChange | undefined => {
  switch (event.type) {
    case 'KeyGenerated':
    case 'KeyCreated':
      return made(event.record)
    case 'KeyPairGenerated':
      return made(event.privateRecord)
    case 'KeyDeleted':
      return event.source === 'client' ? { _tag: 'KeyDeleted', handle: event.tombstone.handle } : undefined
    case 'UserCreated':
    case 'UserDeleted':
      return { _tag: event.type, username: event.username }
    case 'PasswordChanged':
      // Any other password change ends MFA.
      return { _tag: event.signer?.mfa === true ? 'MfaTurnedOn' : event.type, username: event.username }
    case 'HsmZeroized':
      return { _tag: event.type, hsmId }
    case 'LoginRefused': {
      const { username, hsmReturn } = event
      return { _tag: event.type, username: hsmReturn === HSM_RETURN.userUnknown ? '' : username, hsmReturn }
    }
    default:
      return undefined
  }
}

/** Whether the controller found an ACTIVE HSM zeroized. */
export const isTamperReport = (event: ControlFact['event']): boolean =>
  event.type === 'HsmDegraded' && event.reason === ZEROIZED

const onController = ({ event }: ControlFact): NotableChange | undefined => {
  switch (event.type) {
    case 'ClusterCreated':
    case 'ClusterActivated':
    case 'ClusterDeleted':
    case 'BackupTaken':
      return { _tag: event.type, clusterId: event.clusterId }
    case 'HsmCreated':
    case 'HsmDeleted':
    case 'HsmDegraded':
    case 'HsmRecovered':
      return { _tag: isTamperReport(event) ? 'HsmTampered' : event.type, hsmId: event.hsmId }
    case 'HsmCreationFailed':
      return { _tag: 'HsmDegraded', hsmId: event.hsmId }
    case 'HsmReplacementStarted':
      return { _tag: 'HsmReplaced', hsmId: event.hsmId }
    default:
      return undefined
  }
}

/** The notable event for a fact of an HSM's log, if there is one. */
export const hsmNotableEvent = (log: LogName, fact: HsmFact): NotableEvent | undefined => {
  const what = onHsm(log, fact)
  return what === undefined ? undefined : { atMicros: fact.at, log, what }
}

/** The notable event for a log record. `undefined` if the record is not notable, or if this version cannot decode it. */
export const notableEventIn = (log: LogName, payload: Uint8Array): NotableEvent | undefined => {
  if (REGION_LOGS.includes(log)) return undefined
  if (log === 'controller') {
    const fact = decodeControlFact(payload)
    const what = E.isRight(fact) ? onController(fact.right) : undefined
    return E.isRight(fact) && what !== undefined ? { atMicros: fact.right.at, log, what } : undefined
  }
  const fact = decodeHsmFact(payload)
  return E.isRight(fact) ? hsmNotableEvent(log, fact.right) : undefined
}
