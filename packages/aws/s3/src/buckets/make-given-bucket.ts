import { type Outcome, refuse } from '@hsmlab/aws-front'
import { change, decided, type S3 } from '../s3.ts'
import type { S3Event } from '../state/events.ts'
import { isBucketName } from './bucket-name.ts'
import { DEFAULT_RULE } from './encryption-rows.ts'

/** A bucket from a fixtures file. `kmsKey` is its default encryption key. */
export type GivenBucket = Readonly<{
  name: string
  account: string
  region: string
  versioning: boolean
  kmsKey?: string
}>

const encryptionWith = (KMSMasterKeyID: string) => ({
  Rules: [{ ...DEFAULT_RULE, ApplyServerSideEncryptionByDefault: { SSEAlgorithm: 'aws:kms', KMSMasterKeyID } }],
})

/** Creates the bucket and its settings atomically. If the account already has the bucket, nothing changes. */
export const makeGivenBucket = (s3: S3, given: GivenBucket): Promise<Outcome<void>> =>
  change(s3, ({ buckets }) => {
    const { name: bucket, account: owner, region, versioning, kmsKey } = given
    if (!isBucketName(bucket)) return refuse('InvalidBucketName', 'S3 reserves this name, or does not allow it.')
    const before = buckets.get(bucket)
    if (before !== undefined) {
      const message = `The account ${before.owner} has a bucket of this name, and ${owner} needs another name.`
      return before.owner === owner ? decided([], undefined) : refuse('BucketAlreadyExists', message, 409)
    }
    const events: S3Event[] = [{ type: 'BucketCreated', bucket, owner, region }]
    if (versioning) events.push({ type: 'BucketSet', bucket, setting: 'versioning', value: 'Enabled' })
    if (kmsKey !== undefined)
      events.push({ type: 'BucketSet', bucket, setting: 'encryption', value: encryptionWith(kmsKey) })
    return decided(events, undefined)
  })
