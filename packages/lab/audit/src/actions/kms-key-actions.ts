import type { KmsKeyHistory, KmsKeyStep } from '../keys/kms-keys.ts'
import { callerOf } from './caller.ts'
import type { Action } from './action.ts'

/** `calls` lists the KMS operations that can cause the event. */
type Description = Readonly<{ what: string; calls: ReadonlyArray<string>; detail?: string }>

/** Returns `undefined` if the event is not about a single key. */
const describe = (event: KmsKeyStep['event']): Description | undefined => {
  switch (event.type) {
    case 'KeyCreated':
      return { what: 'created', calls: ['CreateKey', 'ReplicateKey'], detail: `${event.spec}, origin ${event.origin}` }
    case 'KeyEnabled':
      return { what: 'enabled', calls: ['EnableKey'] }
    case 'KeyDisabled':
      return { what: 'disabled', calls: ['DisableKey'] }
    case 'KeyDescribed':
      return { what: 'described', calls: ['UpdateKeyDescription'], detail: JSON.stringify(event.description) }
    case 'KeyPolicyPut':
      return { what: 'policy changed', calls: ['PutKeyPolicy'] }
    case 'KeyTagged':
      return {
        what: 'tagged',
        calls: ['TagResource'],
        detail: event.tags.map((tag) => `${tag.key}=${tag.value}`).join(', '),
      }
    case 'KeyUntagged':
      return { what: 'untagged', calls: ['UntagResource'], detail: event.tagKeys.join(', ') }
    case 'KeyDeletionScheduled':
      return { what: 'deletion scheduled', calls: ['ScheduleKeyDeletion'], detail: `in ${event.days} days` }
    case 'KeyDeletionCancelled':
      return { what: 'deletion cancelled', calls: ['CancelKeyDeletion'] }
    case 'KeyDeleted':
      return { what: 'deleted', calls: ['DeleteKey'] }
    case 'KeyRotationEnabled':
      return { what: 'rotation enabled', calls: ['EnableKeyRotation'], detail: `every ${event.days} days` }
    case 'KeyRotationDisabled':
      return { what: 'rotation disabled', calls: ['DisableKeyRotation'] }
    case 'KeyRotated':
      return { what: 'rotated', calls: event.rotation === 'ON_DEMAND' ? ['RotateKeyOnDemand'] : [] }
    case 'KeyMaterialImported':
      return { what: 'material imported', calls: ['ImportKeyMaterial'], detail: event.material.materialId }
    case 'KeyMaterialDeleted':
      return { what: 'material deleted', calls: ['DeleteImportedKeyMaterial'], detail: event.materialId }
    case 'KeyMaterialExpired':
      return { what: 'material expired', calls: [], detail: event.materialId }
    case 'BackingKeyLost':
      return { what: 'lost', calls: [], detail: 'no HSM has its key' }
    case 'PrimaryRegionUpdated':
      return { what: 'primary Region changed', calls: ['UpdatePrimaryRegion'], detail: `to ${event.primaryRegion}` }
    case 'AliasPointed':
      return { what: 'alias added', calls: ['CreateAlias', 'UpdateAlias'], detail: event.name }
    case 'AliasLost':
      return event.toArn === undefined
        ? { what: 'alias removed', calls: ['DeleteAlias'], detail: event.name }
        : { what: 'alias removed', calls: [], detail: `${event.name} points to ${event.toArn} now` }
    case 'GrantCreated': {
      const detail = `${event.operations.join(', ')} to ${event.grantee} (grant ${event.grantId})`
      return { what: 'granted', calls: ['CreateGrant'], detail }
    }
    case 'GrantRetired':
      return { what: 'grant retired', calls: ['RetireGrant'], detail: event.grantId }
    case 'GrantRevoked':
      return { what: 'grant revoked', calls: ['RevokeGrant'], detail: event.grantId }
    default:
      return undefined
  }
}

/** A call that changed the key, with its id in CloudTrail. */
export type ChangeCall = Readonly<{ action: Action; eventId: string }>

/** A CloudTrail event carries the second in which its call completed, shortly after the change. */
const CALL_BEFORE_MICROS = 1_000_000
const CALL_AFTER_MICROS = 10_000_000

/**
 * Finds the call that caused a change, and returns each call only once. Changes written by 0.2.0 do not identify their call, so they are
 * matched by operation and time.
 */
const callFinder = (calls: ReadonlyArray<ChangeCall>) => {
  const left = new Map(calls.map((call) => [call.eventId, call]))
  let first = 0
  const near = (atMicros: number, operations: Description['calls']): ChangeCall | undefined => {
    while ((calls[first]?.action.atMicros ?? Infinity) < atMicros - CALL_BEFORE_MICROS) first += 1
    for (let at = first; (calls[at]?.action.atMicros ?? Infinity) <= atMicros + CALL_AFTER_MICROS; at += 1) {
      const call = calls[at]
      if (call !== undefined && left.has(call.eventId) && operations.includes(call.action.what)) return call
    }
    return undefined
  }
  const take = ({ atMicros, call }: KmsKeyStep, operations: Description['calls']): Action | undefined => {
    const found = call === undefined ? near(atMicros, operations) : left.get(call.eventID)
    if (found !== undefined) left.delete(found.eventId)
    return found?.action
  }
  return { take, left: () => [...left.values()].map(({ action }) => action) }
}

/**
 * The changes of a KMS key. A change caused by a call has the time and reference of that call's CloudTrail event. Fixtures and automatic
 * changes refer to the record in the KMS log instead. `calls` must be sorted oldest first.
 */
export const kmsKeyActions = (
  { key, steps }: KmsKeyHistory,
  calls: ReadonlyArray<ChangeCall>,
): ReadonlyArray<Action> => {
  const finder = callFinder(calls)
  const changes = steps.flatMap((step): ReadonlyArray<Action> => {
    const description = describe(step.event)
    if (description === undefined) return []
    const call = finder.take(step, description.calls)
    const { by, through } = call ?? (step.call === undefined ? { by: '', through: 'KMS' } : callerOf(step.call))
    const { atMicros, reference } = call ?? step
    const { what, detail = '' } = description
    const operation = call && { operation: call.what }
    return [{ atMicros, reference, kind: 'change', key: key.arn, by, through, what, ...operation, detail, count: 1 }]
  })
  return [...changes, ...finder.left()]
}
