import * as E from 'fp-ts/lib/Either.js'
import type { Ask } from '@hsmlab/aws-front'
import { parseJson } from '@hsmlab/base'
import { isPublicPolicy, type ResourcePolicy, ResourcePolicyCodec } from '@hsmlab/policy'
import type { S3 } from '../s3.ts'
import { publicAccessBlockOf } from '../settings/public-access-block.ts'
import type { Bucket } from '../state/state.ts'
import { bucketArn } from './find-bucket.ts'

const read = new WeakMap<Bucket, ResourcePolicy | undefined>()

/** The bucket's policy, or `undefined` if it has none. */
export const policyOf = (bucket: Bucket): ResourcePolicy | undefined => {
  if (!read.has(bucket)) {
    const { policy: text } = bucket.settings
    const policy = ResourcePolicyCodec.decode(typeof text === 'string' ? parseJson(text) : undefined)
    // PutBucketPolicy validates the text, so decoding fails only if the bucket has no policy.
    read.set(bucket, E.isRight(policy) ? policy.right : undefined)
  }
  return read.get(bucket)
}

/**
 * The permission that an operation needs on a bucket, or on the object with `key`. A missing bucket needs no permission, because the
 * operation then reports that it is missing.
 */
export const askAboutBucket = (
  { log }: Pick<S3, 'log'>,
  action: string,
  name: string,
  key?: string,
  more: Pick<Ask, 'context'> = {},
): ReadonlyArray<Ask> => {
  const bucket = log.state().buckets.get(name)
  if (bucket === undefined) return []
  const resource = key === undefined ? bucketArn(name) : `${bucketArn(name)}/${key}`
  const policy = policyOf(bucket)
  const isRestricted =
    policy !== undefined && publicAccessBlockOf(bucket).RestrictPublicBuckets && isPublicPolicy(policy)
  return [
    {
      action: `s3:${action}`,
      resource,
      policies: { resource: { account: bucket.owner, policy, isRestricted } },
      isAlwaysEvaluated: true,
      ...more,
    },
  ]
}

/** Extends a permission check, so that the bucket policy's statements that `counts` selects also apply, regardless of their actions. */
export const alsoUnder = (ask: Ask, counts: (statement: ResourcePolicy[number]) => boolean): Ask => {
  const resource = ask.policies?.resource
  if (resource?.policy === undefined) return ask
  const actions = { patterns: [ask.action], isExcluded: false }
  const policy = resource.policy.map((statement) => (counts(statement) ? { ...statement, actions } : statement))
  return { ...ask, policies: { resource: { ...resource, policy } } }
}
