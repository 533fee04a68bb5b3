import type { Dependant } from '@hsmlab/aws-kit'
import type { Seal } from './events.ts'
import { textOf } from './key-order.ts'
import type { S3State } from './state.ts'
import { versionsOf } from './versions.ts'

const keyArnOf = (seal: Seal | undefined): string | undefined =>
  seal === undefined || seal.type === 'customer' ? undefined : seal.keyArn

/** Every object version and multipart upload that is encrypted with a KMS key. */
export function* s3Dependants({ buckets, uploads }: S3State): Generator<Dependant> {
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
