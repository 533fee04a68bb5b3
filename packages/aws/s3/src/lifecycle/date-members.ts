import { writeTimestamp } from '@hsmlab/aws-front'
import type { LifecycleRule } from '../model.ts'
import type { Bucket, Upload } from '../state/state.ts'
import type { ObjectVersion } from '../state/versions.ts'
import { expiriesOf, findAbortTime, lifecycleRulesOf } from './expiries.ts'

type DueRule = Readonly<{ at: number; ruleId: string }>

const earliest = (bucket: Bucket, dateOf: (rule: LifecycleRule) => number | undefined): DueRule | undefined =>
  lifecycleRulesOf(bucket).reduce<DueRule | undefined>((first, rule) => {
    const at = dateOf(rule)
    return at === undefined || (first !== undefined && first.at <= at)
      ? first
      : { at, ruleId: encodeURIComponent(rule.ID ?? '') }
  }, undefined)

/** When the newest version of an object expires, and by which rule: the header `x-amz-expiration`. */
export const expirationMembers = (
  bucket: Bucket,
  key: string,
  newest: ObjectVersion,
): Readonly<{ Expiration?: string }> => {
  const first = earliest(bucket, (rule) => expiriesOf([rule], key, [newest])[0]?.at)
  return first === undefined
    ? {}
    : { Expiration: `expiry-date="${writeTimestamp(first.at, 'rfc822')}", rule-id="${first.ruleId}"` }
}

/** The response members that say when a rule will abort an incomplete upload. */
export const abortMembers = (
  bucket: Bucket | undefined,
  upload: Pick<Upload, 'key' | 'at'>,
): Readonly<{ AbortDate?: number; AbortRuleId?: string }> => {
  const first = bucket && earliest(bucket, (rule) => findAbortTime([rule], upload))
  return first === undefined ? {} : { AbortDate: first.at, AbortRuleId: first.ruleId }
}
