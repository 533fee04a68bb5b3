import * as E from 'fp-ts/lib/Either.js'
import type { Outcome } from '@hsmlab/aws-front'
import { findBucket } from '../buckets/find-bucket.ts'
import { noSuchUpload } from '../refusals.ts'
import type { S3State, Upload } from '../state/state.ts'

type UploadRequest = Readonly<{
  Bucket: string
  Key: string
  UploadId: string
  ExpectedBucketOwner?: string | undefined
}>

/** Finds the multipart upload that a request refers to. */
export const findUpload = (state: S3State, request: UploadRequest): Outcome<Upload> => {
  const found = findBucket(state, request)
  if (E.isLeft(found)) return found
  const upload = state.uploads.get(request.UploadId)
  return upload === undefined || upload.bucket !== request.Bucket || upload.key !== request.Key
    ? noSuchUpload
    : E.right(upload)
}
