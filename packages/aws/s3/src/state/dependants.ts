import type { Dependant } from '@hsmlab/aws-kit'
import { arnOf, parseArn } from '@hsmlab/policy'
import type { ServerSideEncryptionConfiguration } from '../model.ts'
import type { Seal } from './events.ts'
import { textOf } from './key-order.ts'
import type { Bucket, S3State } from './state.ts'
import { versionsOf } from './versions.ts'

const keyArnOf = (seal: Seal | undefined): string | undefined =>
  seal === undefined || seal.type === 'customer' ? undefined : seal.keyArn

/** The AWS managed key for S3. */
export const MANAGED_KEY = 'alias/aws/s3'

/** KMS resolves an alias or a key id in the requester's account, which is assumed to be the owner's. It refuses keys of other Regions. */
const defaultKeyArnOf = ({ settings, owner: account, region }: Bucket): string | undefined => {
  const [rule] = (settings.encryption as ServerSideEncryptionConfiguration | undefined)?.Rules ?? []
  const { SSEAlgorithm, KMSMasterKeyID: keyId = MANAGED_KEY } = rule?.ApplyServerSideEncryptionByDefault ?? {}
  if (SSEAlgorithm !== 'aws:kms' && SSEAlgorithm !== 'aws:kms:dsse') return undefined
  if (keyId.startsWith('arn:')) return parseArn(keyId)?.region === region ? keyId : undefined
  return arnOf('kms', { account, region }, keyId.startsWith('alias/') ? keyId : `key/${keyId}`)
}

/** Every bucket with a default KMS key, and every object version and multipart upload that is encrypted with a KMS key. */
export function* s3Dependants({ buckets, uploads }: S3State): Generator<Dependant> {
  for (const bucket of buckets.values()) {
    const keyArn = defaultKeyArnOf(bucket)
    if (keyArn !== undefined) yield { keyArn, kind: 'bucket', name: `s3://${bucket.name}` }
  }
  for (const { name: bucket, objects } of buckets.values()) {
    for (const [key, versions] of objects.entries()) {
      for (const version of versionsOf(versions)) {
        const keyArn = version.isMarker === true ? undefined : keyArnOf(version.seal)
        if (keyArn === undefined) continue
        const query = version.versionId === undefined ? '' : `?versionId=${version.versionId}`
        yield { keyArn, kind: 'object', name: `s3://${bucket}/${textOf(key)}${query}` }
      }
    }
  }
  for (const { bucket, key, uploadId, seal } of uploads.values()) {
    const keyArn = keyArnOf(seal)
    if (keyArn !== undefined) yield { keyArn, kind: 'upload', name: `s3://${bucket}/${key}?uploadId=${uploadId}` }
  }
}
