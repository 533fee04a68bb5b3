import { operationLoggedAs, type TrailRecord } from '@hsmlab/aws-cloudtrail'
import { OWN_USER_AGENT } from '@hsmlab/operator-api'
import { partitionOf } from '@hsmlab/policy'
import type { AuditClass } from '@hsmlab/protocol'
import { auditClassOf } from '@hsmlab/region/audit-classes'
import type { KmsKeyHistory } from '../keys/kms-keys.ts'
import type { TrailEventAt } from '../keys/scan-trail.ts'
import type { Action } from './action.ts'
import { destinationOf } from './call-detail.ts'
import { callerOf, textIn } from './caller.ts'
import { isOutageError } from './outage-errors.ts'

const KINDS: Readonly<Record<AuditClass, Action['kind']>> = {
  change: 'change',
  use: 'use',
  disclosure: 'export',
  login: 'login',
  none: 'read',
}
/** The error with which a dry run reports that the call would have succeeded. */
const DRY_RUN = /^(?:Client\.)?DryRunOperation/

const OWN_CALLS = /^(?:CreateCluster|CreateHsm|InitializeCluster|DescribeClusters)$/

/** The kind of the call, if it succeeds. */
const kindOf = ({ eventSource, eventName, readOnly, errorCode = '' }: TrailRecord): Action['kind'] => {
  if (DRY_RUN.test(errorCode)) return 'read'
  const service = eventSource.slice(0, eventSource.indexOf('.'))
  const auditClass = auditClassOf(service, eventName) ?? auditClassOf(service, operationLoggedAs(eventName) ?? '')
  return KINDS[auditClass ?? (readOnly ? 'none' : 'change')]
}

const hasFailed = ({ errorCode }: TrailRecord): boolean => errorCode !== undefined && !DRY_RUN.test(errorCode)

/** hsmlab creates the ready-made cluster by itself. Any client can send its user agent, so that counts only for these calls. */
const actorOf = (record: TrailRecord): Pick<Action, 'by' | 'credentials'> => {
  const { by } = callerOf(record)
  const isOwn = record.userAgent === OWN_USER_AGENT && record.eventSource === 'cloudhsm.amazonaws.com'
  return isOwn && OWN_CALLS.test(record.eventName) ? { by: '', credentials: by } : { by }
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

const errorText = ({ errorCode, errorMessage }: TrailRecord): string =>
  errorCode === undefined ? '' : `${errorCode}${errorMessage === undefined ? '' : `: ${errorMessage}`}`

const NAMES_A_RESOURCE = /(?:name|id|identifier|arn)$/i
const DENIED = /AccessDenied|Unauthorized/

/** The most specific resource of a call, or else the first parameter that names one. */
const resourceText = ({ resources = [], requestParameters }: TrailRecord): string => {
  const arn = resources.map(({ ARN = '' }) => ARN).toSorted((a, b) => b.length - a.length)[0] ?? ''
  const names = Object.keys(requestParameters ?? {}).filter((name) => NAMES_A_RESOURCE.test(name))
  return arn || (names.flatMap((name) => textIn(requestParameters, name) ?? [])[0] ?? '')
}

const errorKind = ({ record, atMicros }: TrailEventAt, key?: KmsKeyHistory): Action['kind'] =>
  isOutageError(record, atMicros, key) ? 'failure' : 'refusal'

/** A call that concerns no KMS key. Tools probe for missing settings, so a failed read is a refusal only if it was denied. */
const otherCall = (event: TrailEventAt): Action => {
  const { record, reference, atMicros } = event
  const { eventName: what, eventSource: through, errorCode = '' } = record
  const intended = kindOf(record)
  const kind = hasFailed(record) && (intended !== 'read' || DENIED.test(errorCode)) ? errorKind(event) : intended
  const subject = destinationOf(record).join(' ').trim() || resourceText(record)
  const detail = [errorText(record), subject].filter((part) => part !== '').join(' ')
  return { atMicros, reference, kind, key: '', ...actorOf(record), through, what, detail, count: 1 }
}

/** The actions of an AWS call: one for each KMS key that it refers to, or else one without a key. */
export const callActions = (
  event: TrailEventAt,
  keys: ReadonlyMap<string, KmsKeyHistory>,
  knownArn?: string,
): ReadonlyArray<Action> => {
  const { record, reference, atMicros } = event
  const arns = knownArn === undefined ? keyArnsOf(record) : [knownArn]
  if (arns.length === 0) return [otherCall(event)]
  const { by, through } = callerOf(record)
  const [what, detail] = [record.eventName, errorText(record)]
  return arns.map((key) => {
    const kind = hasFailed(record) ? errorKind(event, keys.get(key)) : kindOf(record)
    return { atMicros, reference, kind, key, by, through, what, detail, count: 1 }
  })
}
