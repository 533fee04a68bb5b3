import * as E from 'fp-ts/lib/Either.js'
import type { Outcome } from '@hsmlab/aws-front'
import { change, decided, type S3 } from '../s3.ts'
import type { BucketSetting } from '../state/events.ts'
import type { Bucket } from '../state/state.ts'
import { findBucket } from './find-bucket.ts'

/**
 * Changes a bucket setting. `next` computes the new value from the latest state, in the format of S3's API. `Right(undefined)` removes the
 * setting.
 */
export const setBucket = (
  s3: S3,
  requested: Parameters<typeof findBucket>[1],
  setting: BucketSetting,
  next: (bucket: Bucket) => Outcome<unknown>,
): Promise<Outcome<Record<string, never>>> =>
  change(s3, (state) => {
    const found = findBucket(state, requested)
    if (E.isLeft(found)) return found
    const value = next(found.right)
    if (E.isLeft(value)) return value
    const changed = value.right === undefined ? {} : { value: value.right }
    return decided([{ type: 'BucketSet', bucket: requested.Bucket, setting, ...changed }], {})
  })
