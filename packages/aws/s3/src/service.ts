import { type Service, service, type Table, withCauses } from '@hsmlab/aws-front'
import { causedBy } from '@hsmlab/event-store'
import { bucketRows } from './buckets/bucket-rows.ts'
import { encryptionRows } from './buckets/encryption-rows.ts'
import { versioningRows } from './buckets/versioning-rows.ts'
import { withDocumentRules } from './documents.ts'
import { type BucketFacts, s3Edge } from './edge/s3-edge.ts'
import { listRows } from './listing/list-rows.ts'
import { versionRows } from './listing/version-rows.ts'
import { MODEL, type Operations, OTHERS } from './model.ts'
import { attributeRows } from './objects/attribute-rows.ts'
import { copyRows } from './objects/copy-rows.ts'
import { deleteRows } from './objects/delete-rows.ts'
import { getRows } from './objects/get-rows.ts'
import { lockRows } from './objects/lock-rows.ts'
import { putRows } from './objects/put-rows.ts'
import { tagRows } from './objects/tag-rows.ts'
import { withRootElements } from './root-elements.ts'
import type { S3 } from './s3.ts'
import { corsRulesOf } from './settings/cors.ts'
import { withAccessControl } from './settings/with-access-control.ts'
import { warnOfStoredPolicies } from './settings/policy.ts'
import { settingRows } from './settings/setting-rows.ts'
import { s3Trail } from './trail.ts'
import { UNSUPPORTED } from './unsupported.ts'
import { uploadListRows } from './uploads/list-rows.ts'
import { partRows } from './uploads/part-rows.ts'
import { uploadRows } from './uploads/upload-rows.ts'

const SHAPES = {
  ...MODEL.shapes,
  // The model's pattern requires a slash, but Terraform sends the slash encoded.
  CopySource: { type: 'string' },
  // The operations validate these members themselves, because S3 has specific errors for them.
  BucketLocationConstraint: { type: 'string' },
  Tag: { ...MODEL.shapes['Tag'], type: 'structure', members: { Key: { shape: 'Value' }, Value: { shape: 'Value' } } },
  PutBucketPolicyRequest: { ...MODEL.shapes['PutBucketPolicyRequest'], type: 'structure', required: ['Bucket'] },
} as const

const rowsOf = (s3: S3): Table<Operations> =>
  withAccessControl(s3, {
    ...bucketRows(s3),
    ...versioningRows(s3),
    ...encryptionRows(s3),
    ...settingRows(s3),
    ...putRows(s3),
    ...getRows(s3),
    ...deleteRows(s3),
    ...tagRows(s3),
    ...lockRows(s3),
    ...listRows(s3),
    ...versionRows(s3),
    ...copyRows(s3),
    ...attributeRows(s3),
    ...uploadRows(s3),
    ...partRows(s3),
    ...uploadListRows(s3),
  })

/** Amazon S3, with a row for each supported operation. */
export const s3Service = (s3: S3): Service => {
  const bucketOf = (name: string): BucketFacts | undefined => {
    const bucket = s3.log.state().buckets.get(name)
    return bucket && { region: bucket.region, cors: corsRulesOf(bucket) }
  }
  // The model includes unsupported operations too. Otherwise their requests would be routed to `ListObjects` or `PutObject`.
  const model = withDocumentRules(
    withRootElements({ ...MODEL, shapes: SHAPES, operations: { ...MODEL.operations, ...OTHERS } }),
  )
  const options = {
    denied: 'AccessDenied',
    offers: 'Its features are listed in docs/aws/s3.md.',
    edge: s3Edge({ ...s3.env, bucketOf }),
    trail: s3Trail(s3),
    unsupported: UNSUPPORTED,
  }
  warnOfStoredPolicies(s3)
  return withCauses((cause) => service<Operations>(model, rowsOf(causedBy(s3, cause)), options))
}
