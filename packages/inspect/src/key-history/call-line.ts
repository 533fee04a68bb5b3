import type { TrailRecord } from '@hsmlab/aws-cloudtrail'
import { partitionOf } from '@hsmlab/policy'
import type { TrailEventAt } from '../keys/scan-trail.ts'
import type { HistoryLine } from './history.ts'

const USE = /^(Decapsulate|Decrypt|DeriveSharedSecret|Encapsulate|Encrypt|Generate|ReEncrypt|Sign|Verify)/

const textIn = (members: TrailRecord['userIdentity'] | null, name: string): string | undefined => {
  const value = members?.[name]
  return typeof value === 'string' ? value : undefined
}

/** The caller, and the service that called KMS on the caller's behalf. */
export const callerOf = ({ userIdentity }: Pick<TrailRecord, 'userIdentity'>): Pick<HistoryLine, 'by' | 'through'> => {
  const [arn, service] = [textIn(userIdentity, 'arn'), textIn(userIdentity, 'invokedBy')]
  return { by: arn ?? service ?? '', through: service === undefined || service === 'AWS Internal' ? 'KMS' : service }
}

const kindOf = ({ errorCode, eventName, readOnly }: TrailRecord): HistoryLine['kind'] => {
  if (errorCode !== undefined) return 'refusal'
  if (eventName === 'GetPublicKey') return 'export'
  if (USE.test(eventName)) return 'use'
  return readOnly ? 'read' : 'change'
}

/** The ARNs of the keys that a KMS call refers to. A deleted key appears only in the request parameters. */
export const keyArnsOf = (record: TrailRecord): ReadonlyArray<string> => {
  const { eventSource, resources = [], requestParameters, awsRegion, recipientAccountId } = record
  if (eventSource !== 'kms.amazonaws.com') return []
  const arns = resources.flatMap(({ ARN }) => (ARN?.includes(':key/') === true ? ARN : []))
  const asked = textIn(requestParameters, 'keyId')
  if (arns.length > 0 || asked === undefined || asked.includes('alias/')) return arns
  return [
    asked.startsWith('arn:')
      ? asked
      : `arn:${partitionOf(awsRegion)}:kms:${awsRegion}:${recipientAccountId}:key/${asked}`,
  ]
}

/** Converts a KMS call to a history line for `key`. */
export const callLine = ({ record, reference, atMicros }: TrailEventAt, key: string): HistoryLine => {
  const { eventName: what, errorCode, errorMessage } = record
  const { by, through } = callerOf(record)
  const detail = errorCode === undefined ? '' : `${errorCode}${errorMessage === undefined ? '' : `: ${errorMessage}`}`
  return { atMicros, reference, kind: kindOf(record), key, by, through, what, detail, count: 1 }
}
