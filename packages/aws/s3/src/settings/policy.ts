import * as E from 'fp-ts/lib/Either.js'
import { type Outcome, refuse, warnOfKeys } from '@hsmlab/aws-front'
import { parseJson, utf8Bytes } from '@hsmlab/base'
import { isPublicPolicy, partitionOf, type ResourcePolicy, ResourcePolicyCodec } from '@hsmlab/policy'
import { problemOf } from '@hsmlab/policy/document'
import { bucketArn } from '../buckets/find-bucket.ts'
import { policyOf } from '../buckets/ask-about-bucket.ts'
import type { Row, Rows, S3 } from '../s3.ts'
import type { Bucket } from '../state/state.ts'
import { publicAccessBlockOf } from './public-access-block.ts'
import { changes, reads, removes } from './setting-row.ts'

/** "Amazon S3 bucket policy size". */
const POLICY_BYTES_MAX = 20_480

/** The resources that a bucket's policy may name: the bucket, and objects in it. */
const isOfBucket = (pattern: string, { name, region }: Bucket): boolean => {
  const arn = bucketArn(name)
  const own = pattern.replace(`arn:${partitionOf(region)}:`, 'arn:aws:')
  return own === arn || own.startsWith(`${arn}/`) || own === `${arn}*`
}

const problemIn = (policy: ResourcePolicy, bucket: Bucket): string | undefined => {
  for (const { actions, resources } of policy) {
    if (!actions.patterns.every((pattern) => /^(\*|s3:.+)$/i.test(pattern))) return 'Policy has invalid action'
    if (!resources.patterns.every((pattern) => isOfBucket(pattern, bucket))) return 'Policy has invalid resource'
  }
  return undefined
}

const checked = ({ env }: S3, text: string, bucket: Bucket): Outcome<string> => {
  const size = utf8Bytes(text).length
  if (size > POLICY_BYTES_MAX)
    return refuse('PolicyTooLarge', `A policy has at most ${POLICY_BYTES_MAX} bytes, not ${size}.`)
  if (!text.startsWith('{'))
    return refuse('MalformedPolicy', "Policies must be valid JSON and the first byte must be '{'")
  const document = parseJson(text)
  if (document === undefined) return refuse('MalformedPolicy', 'This policy contains invalid Json')
  const read = ResourcePolicyCodec.decode(document)
  if (E.isLeft(read)) {
    return refuse('MalformedPolicy', problemOf(read.left).message)
  }
  const problem = problemIn(read.right, bucket)
  if (problem !== undefined) return refuse('MalformedPolicy', problem)
  warnOfKeys(env.logger, bucketArn(bucket.name), read.right)
  return publicAccessBlockOf(bucket).BlockPublicPolicy && isPublicPolicy(read.right)
    ? refuse(
        'AccessDenied',
        "The policy lets everybody in, and the BlockPublicPolicy setting of the bucket's public access block refuses such policies.",
        403,
      )
    : E.right(text)
}

type PolicyName = 'GetBucketPolicy' | 'PutBucketPolicy' | 'DeleteBucketPolicy'

/** The owner's root user cannot lock itself out ("PutBucketPolicy", Amazon S3 API Reference). */
const alsoForRoot = <Of extends PolicyName>({ log }: S3, { asks, ...row }: Row<Of>): Row<Of> => ({
  ...row,
  asks: (input, call) => {
    const { kind, account } = call.caller.identity
    const isOwn = kind === 'root' && log.state().buckets.get(input.Bucket)?.owner === account
    return isOwn ? [] : (asks?.(input, call) ?? [])
  },
})

const noPolicy = refuse('NoSuchBucketPolicy', 'The bucket policy does not exist', 404)

/** Repeats the warnings about stored policies at each startup. */
export const warnOfStoredPolicies = ({ log, env }: S3): void => {
  for (const bucket of log.state().buckets.values())
    warnOfKeys(env.logger, bucketArn(bucket.name), policyOf(bucket) ?? [])
}

export const policyRows = (
  s3: S3,
): Rows<'GetBucketPolicy' | 'PutBucketPolicy' | 'DeleteBucketPolicy' | 'GetBucketPolicyStatus'> => ({
  GetBucketPolicy: alsoForRoot<'GetBucketPolicy'>(
    s3,
    reads(s3, 'GetBucketPolicy', ({ settings: { policy } }) =>
      typeof policy === 'string' ? E.right({ Policy: policy }) : noPolicy,
    ),
  ),
  PutBucketPolicy: alsoForRoot<'PutBucketPolicy'>(
    s3,
    changes(s3, 'PutBucketPolicy', 'policy', ({ Policy = '' }: Readonly<{ Policy?: string }>, bucket) =>
      checked(s3, Policy, bucket),
    ),
  ),
  DeleteBucketPolicy: alsoForRoot<'DeleteBucketPolicy'>(s3, removes(s3, 'DeleteBucketPolicy', 'policy')),
  GetBucketPolicyStatus: reads(s3, 'GetBucketPolicyStatus', (bucket) => {
    const policy = policyOf(bucket)
    return policy === undefined ? noPolicy : E.right({ PolicyStatus: { IsPublic: isPublicPolicy(policy) } })
  }),
})
