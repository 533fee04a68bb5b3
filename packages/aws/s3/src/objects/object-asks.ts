import * as E from 'fp-ts/lib/Either.js'
import { type Ask, type Call, writeTimestamp } from '@hsmlab/aws-front'
import { DAY_MICROS } from '@hsmlab/base'
import { type ConditionValues, namesAction, type ResourcePolicy, tagValues } from '@hsmlab/policy'
import { alsoUnder, askAboutBucket } from '../buckets/ask-about-bucket.ts'
import type { Input, S3 } from '../s3.ts'
import { type AclRequest, hasGrants, OWNERS_ACL } from '../settings/acl.ts'
import { locateVersion } from './change-version.ts'
import { type Tags, tagsInHeader } from './tag-rules.ts'

export type ObjectReference = Readonly<{ Bucket: string; Key: string; VersionId?: string | undefined }>

export const tagsAt = ({ log }: S3, { Bucket, Key, VersionId }: ObjectReference): Tags => {
  const located = locateVersion(log.state(), { Bucket, Key, VersionId })
  // A missing object has no tags. The operation itself reports that it is missing.
  return E.isLeft(located) ? [] : (located.right.version.tags ?? [])
}

/** The permission for an object that exists. A request that names a version needs `GetObjectVersion` in place of `GetObject`. */
export const askAboutObject = (
  s3: S3,
  action: string,
  place: ObjectReference,
  more?: ConditionValues,
): ReadonlyArray<Ask> => {
  const { Bucket, Key, VersionId } = place
  return askAboutBucket(s3, VersionId === undefined ? action : action.replace('Object', 'ObjectVersion'), Bucket, Key, {
    context: () => ({ 's3:versionid': VersionId, ...tagValues('s3:ExistingObjectTag/', tagsAt(s3, place)), ...more }),
  })
}

export const requestTagValues = (tags: Tags): ConditionValues => ({
  's3:RequestObjectTagKeys': tags.map(({ key }) => key),
  ...tagValues('s3:RequestObjectTag/', tags),
})

/** The remaining retention is rounded up to whole days. */
export const retentionValues = ({ now }: S3, mode: string | undefined, until: number | undefined): ConditionValues => ({
  's3:object-lock-mode': mode,
  ...(until !== undefined && {
    's3:object-lock-retain-until-date': String(writeTimestamp(until, 'iso8601')),
    's3:object-lock-remaining-retention-days': Math.ceil((until - now()) / DAY_MICROS),
  }),
})

/** A condition on the ETag needs read permission ("How to prevent object overwrites with conditional writes"). */
export const asksToCompare = (
  s3: S3,
  { Bucket, Key, IfMatch = '*' }: ObjectReference & Readonly<{ IfMatch?: string | undefined }>,
): ReadonlyArray<Ask> => (IfMatch === '*' ? [] : askAboutObject(s3, 'GetObject', { Bucket, Key }))

const namesAcl = ({ conditions }: ResourcePolicy[number]): boolean =>
  Object.values(conditions).some((keys) => Object.keys(keys).some((key) => key.toLowerCase() === 's3:x-amz-acl'))

/**
 * A statement that allows `s3:PutObject` under a condition on the ACL allows that ACL too ("Requiring the
 * bucket-owner-full-control canned ACL for Amazon S3 PUT operations").
 */
const coveringAcl = (ask: Ask): Ask =>
  alsoUnder(ask, (one) => one.effect === 'Allow' && namesAction(one.actions, 's3:PutObject') && namesAcl(one))

type Write = ObjectReference &
  AclRequest &
  Pick<
    Input<'PutObject'>,
    'IfMatch' | 'Tagging' | 'ObjectLockMode' | 'ObjectLockRetainUntilDate' | 'ObjectLockLegalHoldStatus'
  >

/**
 * The permissions for writing an object. Its ACL, tags and lock each need an additional permission ("Required permissions for Amazon S3 API
 * operations"). `createsObject` is false if the request only starts an upload. `copiesTags`: the tags are copied from another object.
 */
export const asksToWrite = (
  s3: S3,
  input: Write,
  { caller }: Call,
  { createsObject = true, copiesTags = false } = {},
): ReadonlyArray<Ask> => {
  const { Bucket, Key, ACL, Tagging = '', ObjectLockMode: mode, ObjectLockRetainUntilDate: until } = input
  const { ObjectLockLegalHoldStatus: hold } = input
  const context = (): ConditionValues => ({
    's3:ObjectCreationOperation': createsObject,
    's3:object-lock-legal-hold': hold,
    ...retentionValues(s3, mode, until),
    // The operation itself rejects malformed tags.
    ...requestTagValues(E.getOrElse((): Tags => [])(tagsInHeader(Tagging))),
  })
  const ask = (action: string, isNeeded = true): ReadonlyArray<Ask> =>
    isNeeded ? askAboutBucket(s3, action, Bucket, Key, { context }) : []
  // Services are exempt, because AWS's documented bucket policies for CloudTrail allow only `s3:PutObject`.
  const acl = ask('PutObjectAcl', (ACL !== undefined || hasGrants(input)) && caller.identity.kind !== 'service')
  return [
    ...ask('PutObject'),
    ...(ACL === OWNERS_ACL ? acl.map(coveringAcl) : acl),
    ...ask('PutObjectTagging', Tagging !== '' || copiesTags),
    ...ask('PutObjectRetention', (mode ?? until) !== undefined),
    ...ask('PutObjectLegalHold', hold !== undefined),
    ...asksToCompare(s3, input),
  ]
}
