import * as E from 'fp-ts/lib/Either.js'
import { awsError, type Outcome } from '@hsmlab/aws-front'
import { ruleNote } from '@hsmlab/ports'
import type { S3 } from '../s3.ts'
import type { ObjectVersion } from '../state/versions.ts'

const ARCHIVES: ReadonlyArray<string> = ['GLACIER', 'DEEP_ARCHIVE']
const MESSAGE = "The operation is not valid for the object's storage class. hsmlab restores no objects: use GLACIER_IR."

/** The bytes of an archived object cannot be read ("GetObject", Amazon S3 API Reference). */
export const refuseArchived = ({ strictness }: Pick<S3, 'strictness'>, { headers }: ObjectVersion): Outcome<void> => {
  const StorageClass = headers?.['StorageClass']
  return StorageClass !== undefined && ARCHIVES.includes(StorageClass) && strictness.refuses('archived-object')
    ? E.left({
        ...awsError(
          'InvalidObjectState',
          `${MESSAGE} ${ruleNote('archived-object', 'Store objects that must stay readable as GLACIER_IR.')}`,
          403,
        ),
        members: { StorageClass },
      })
    : E.right(undefined)
}
