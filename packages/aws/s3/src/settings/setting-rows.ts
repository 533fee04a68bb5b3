import { lifecycleRows } from '../lifecycle/lifecycle-rows.ts'
import type { S3 } from '../s3.ts'
import { absentRows } from './absent.ts'
import { corsRows } from './cors.ts'
import { aclRows, ownershipRows } from './ownership.ts'
import { policyRows } from './policy.ts'
import { publicAccessRows } from './public-access.ts'
import { tagRows as bucketTagRows } from './tags.ts'

/** The operations on bucket settings, except encryption and versioning. */
export const settingRows = (s3: S3) => ({
  ...absentRows(s3),
  ...aclRows(s3),
  ...corsRows(s3),
  ...lifecycleRows(s3),
  ...ownershipRows(s3),
  ...policyRows(s3),
  ...publicAccessRows(s3),
  ...bucketTagRows(s3),
})
