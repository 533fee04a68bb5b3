import * as E from 'fp-ts/lib/Either.js'
import type { Caller, Outcome } from '@hsmlab/aws-front'
import { findBucket } from '../buckets/find-bucket.ts'
import { filesFailed } from '../refusals.ts'
import type { S3 } from '../s3.ts'
import { locateObject } from './read-object.ts'

/** Reads the current version of an object for the operator, whom no policy restricts. The iterator throws if a file is damaged. */
export const readAsOwner = async (s3: S3, Bucket: string, Key: string): Promise<Outcome<AsyncIterable<Uint8Array>>> => {
  const bucket = findBucket(s3.log.state(), { Bucket })
  if (E.isLeft(bucket)) return bucket
  const { owner: account, region } = bucket.right
  const caller: Caller = {
    accountRegion: { account, region },
    identity: { account, kind: 'root', name: 'root' },
    isTemporary: false,
    refusalOf: () => undefined,
  }
  const located = await locateObject(s3, { Bucket, Key }, { caller, requestId: 'operator' })
  if (E.isLeft(located)) return located
  const { version, dataKeys } = located.right
  const bytes = await s3.files.read(version.parts ?? [version], dataKeys, 0, version.size)
  return E.isLeft(bytes) ? filesFailed(bytes.left) : bytes
}
