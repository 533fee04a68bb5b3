import * as E from 'fp-ts/lib/Either.js'
import { type AwsError, type Call, type Outcome, type Refusal, refuse, refuseBecause } from '@hsmlab/aws-front'
import { kmsClient, present } from '@hsmlab/aws-kit'
import { arnOf, parseArn } from '@hsmlab/policy'
import type { CloudTrail } from '../cloudtrail.ts'
import { CLOUDTRAIL, s3Client, putFile } from '../delivery/put-file.ts'
import type { UpdateTrailRequest } from '../model.ts'
import type { TrailSettings } from './events.ts'
import type { Trail } from './state.ts'

type SettingsRequest = Omit<UpdateTrailRequest, 'Name'>

const PREFIX_LENGTH_MAX = 200
const BUCKET = /^[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]$/

const insufficientEncryption = (bucket: string, keyArn: string, cause: string): Refusal =>
  refuseBecause(
    'InsufficientEncryptionPolicyException',
    `Insufficient permissions to access S3 bucket ${bucket} or KMS key ${keyArn}.`,
    cause,
  )

/** AWS reports a well-formed identifier of this Region as a missing permission. */
const missingKey = ({ caller: { accountRegion } }: Call, bucket: string, keyId: string, cause: string): Refusal => {
  const arn = keyId.startsWith('arn:')
    ? keyId
    : arnOf('kms', accountRegion, keyId.startsWith('alias/') ? keyId : `key/${keyId}`)
  const { region, resource = '' } = parseArn(arn) ?? {}
  return region === accountRegion.region && /^(alias\/.+|key\/([\da-f-]{36}|mrk-[\da-f]{32}))$/.test(resource)
    ? insufficientEncryption(bucket, arn, cause)
    : refuse(
        'KmsKeyNotFoundException',
        `KMS key ID ${arn} does not exist, or s3 bucket ${bucket} and key are not in the same region.`,
      )
}

/** Resolves a key id or alias to the key's ARN, with the caller's permissions. */
const keyArnOf = async (
  { callService }: CloudTrail,
  call: Call,
  bucket: string,
  keyId: string,
): Promise<Outcome<string>> => {
  if (keyId === '') return E.right('')
  const found = await kmsClient(callService)('DescribeKey', { KeyId: keyId }, { ...call, via: CLOUDTRAIL })
  if (E.isLeft(found)) {
    const { code, message } = found.left
    return code === 'NotFoundException' ? missingKey(call, bucket, keyId, message) : refuse('KmsException', message)
  }
  const key = present(found.right.KeyMetadata)
  if (key.KeySpec !== 'SYMMETRIC_DEFAULT') {
    return refuse('InvalidKmsKeyIdException', `${key.Arn} is not a symmetric encryption key.`)
  }
  return key.KeyState === 'Enabled'
    ? E.right(present(key.Arn))
    : refuse('KmsKeyDisabledException', `${key.Arn} is ${key.KeyState}. CloudTrail needs an enabled key.`)
}

/** Merges the request's settings into the current ones. */
export const settingsOf = async (
  cloudtrail: CloudTrail,
  call: Call,
  requested: SettingsRequest,
  before: TrailSettings,
): Promise<Outcome<TrailSettings>> => {
  const { S3BucketName: bucket = before.bucket, S3KeyPrefix: prefix = before.prefix } = requested
  if (!BUCKET.test(bucket))
    return refuse('InvalidS3BucketNameException', `Bucket name is invalid: ${bucket.slice(0, 64)}`)
  if (prefix.length > PREFIX_LENGTH_MAX || /^\/|\/$/.test(prefix)) {
    const why = `An S3 key prefix has at most ${PREFIX_LENGTH_MAX} characters, and no slash at its ends.`
    return refuse('InvalidS3PrefixException', why)
  }
  const kmsKeyArn =
    requested.KmsKeyId === undefined
      ? E.right(before.kmsKeyArn)
      : await keyArnOf(cloudtrail, call, bucket, requested.KmsKeyId)
  if (E.isLeft(kmsKeyArn)) return kmsKeyArn
  const settings = {
    bucket,
    prefix,
    kmsKeyArn: kmsKeyArn.right,
    isMultiRegion: requested.IsMultiRegionTrail ?? before.isMultiRegion,
    includesGlobalEvents: requested.IncludeGlobalServiceEvents ?? before.includesGlobalEvents,
    isValidated: requested.EnableLogFileValidation ?? before.isValidated,
  }
  return settings.isMultiRegion && !settings.includesGlobalEvents
    ? refuse('InvalidParameterCombinationException', 'Multi-Region trail must include global service events.')
    : E.right(settings)
}

const bucketRefusal = ({ code, message, reasonCode }: AwsError, { bucket, kmsKeyArn }: TrailSettings) => {
  if (code === 'NoSuchBucket') return refuse('S3BucketDoesNotExistException', `S3 bucket ${bucket} does not exist!`)
  if (code.startsWith('KMS.') || reasonCode === 'kms-denied') return insufficientEncryption(bucket, kmsKeyArn, message)
  return code.startsWith('AccessDenied')
    ? refuse('InsufficientS3BucketPolicyException', `Incorrect S3 bucket policy is detected for bucket: ${bucket}`)
    : E.left({ code: 'InternalFailure', message: `S3 answered ${code}: ${message}`, status: 500 })
}

type Owner = Pick<Trail, 'arn' | 'account' | 'region' | 'settings'>

/** Checks that CloudTrail may write to the bucket. As on AWS, it writes an empty file as a test. */
export const tryBucket = async (cloudtrail: CloudTrail, owner: Owner): Promise<Outcome<void>> => {
  const { settings, account } = owner
  const read = await s3Client(cloudtrail)('GetBucketAcl', { Bucket: settings.bucket }, owner)
  if (E.isLeft(read)) return bucketRefusal(read.left, settings)
  const prefix = settings.prefix === '' ? '' : `${settings.prefix}/`
  const put = await putFile(cloudtrail, owner, {
    key: `${prefix}AWSLogs/${account}/CloudTrail/`,
    text: '',
    isUnderKey: true,
  })
  return E.isLeft(put) ? bucketRefusal(put.left, settings) : put
}
