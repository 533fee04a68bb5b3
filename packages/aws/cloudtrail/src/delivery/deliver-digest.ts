import * as E from 'fp-ts/lib/Either.js'
import type { Outcome } from '@hsmlab/aws-front'
import { change, type CloudTrail, decided } from '../cloudtrail.ts'
import { eventTime } from '../record/records-of.ts'
import type { DeliveredFile } from '../trails/events.ts'
import type { Chain, Trail } from '../trails/state.ts'
import { digestKey } from './names.ts'
import { hashOf, putFile } from './put-file.ts'
import { signingKeyOf, signText } from './signing-keys.ts'

const timeOf = (
  files: ReadonlyArray<DeliveredFile>,
  choose: (...times: ReadonlyArray<number>) => number,
  of: 'oldestAt' | 'newestAt',
) => (files.length === 0 ? null : eventTime(choose(...files.map((file) => file[of]))))

/** Writes the next digest of a chain to the bucket. `endAt` must be a whole second, later than the end of the previous digest. */
export const deliverDigest = async (
  cloudtrail: CloudTrail,
  trail: Trail,
  region: string,
  { beganAt, files, last }: Chain,
  endAt: number,
): Promise<Outcome<void>> => {
  const key = await signingKeyOf(cloudtrail, region)
  if (E.isLeft(key)) return key
  const { bucket } = trail.settings
  const object = digestKey(trail, region, endAt)
  // "CloudTrail digest file structure".
  const text = JSON.stringify({
    awsAccountId: trail.account,
    digestStartTime: eventTime(beganAt),
    digestEndTime: eventTime(endAt),
    digestS3Bucket: bucket,
    digestS3Object: object,
    digestPublicKeyFingerprint: key.right.fingerprint,
    digestSignatureAlgorithm: 'SHA256withRSA',
    newestEventTime: timeOf(files, Math.max, 'newestAt'),
    oldestEventTime: timeOf(files, Math.min, 'oldestAt'),
    previousDigestS3Bucket: last?.bucket ?? null,
    previousDigestS3Object: last?.object ?? null,
    previousDigestHashValue: last?.hash ?? null,
    previousDigestHashAlgorithm: last === undefined ? null : 'SHA-256',
    previousDigestSignature: last?.signature ?? null,
    logFiles: files.map((file) => ({
      s3Bucket: file.bucket,
      s3Object: file.object,
      hashValue: file.hash,
      hashAlgorithm: 'SHA-256',
      newestEventTime: eventTime(file.newestAt),
      oldestEventTime: eventTime(file.oldestAt),
    })),
  })
  const hash = hashOf(cloudtrail, text)
  const signed = [eventTime(endAt), `${bucket}/${object}`, hash, last?.signature ?? 'null'].join('\n')
  const signature = await signText(cloudtrail, key.right, signed)
  const metadata = { signature, 'signature-algorithm': 'SHA256withRSA' }
  const put = await putFile(cloudtrail, trail, { key: object, text, metadata, isUnderKey: false })
  if (E.isLeft(put)) return put
  const digest = { bucket, object, hash, signature, endAt }
  return change(cloudtrail, () => decided([{ type: 'DigestDelivered', arn: trail.arn, region, digest }], undefined))
}
