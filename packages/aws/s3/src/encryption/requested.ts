import * as E from 'fp-ts/lib/Either.js'
import { type Outcome, refuse } from '@hsmlab/aws-front'
import { awsCommand, Base64Codec, fromBase64, parseJsonBytes } from '@hsmlab/base'
import type { HasChecksums } from '@hsmlab/ports'
import { encryptionRuleOf } from '../buckets/encryption-rows.ts'
import { accessDenied } from '../refusals.ts'
import { MANAGED_KEY } from '../state/dependants.ts'
import type { Bucket } from '../state/state.ts'
import { type CustomerKey, type CustomerKeyRequest, invalidEncryption, readCustomerKey } from './customer-key.ts'

/** How an object is to be encrypted. `AES256` means SSE-S3. */
export type EncryptionChoice =
  | Readonly<{ type: 'AES256' }>
  | Readonly<{
      type: 'aws:kms' | 'aws:kms:dsse'
      keyId: string
      context: Readonly<Record<string, string>>
      hasBucketKey: boolean
    }>
  | (CustomerKey & Readonly<{ type: 'customer' }>)

export type EncryptionRequest = CustomerKeyRequest &
  Readonly<{
    ServerSideEncryption?: string | undefined
    SSEKMSKeyId?: string | undefined
    SSEKMSEncryptionContext?: string | undefined
    BucketKeyEnabled?: boolean | undefined
  }>

const CONTEXT_KEY = 'aws:s3:arn'

const takesCustomerKeys = (bucket: Bucket): boolean =>
  encryptionRuleOf(bucket).BlockedEncryptionTypes?.EncryptionType?.includes('SSE-C') !== true

const readContext = (text: string | undefined): Outcome<Readonly<Record<string, string>>> => {
  if (text === undefined) return E.right({})
  const read = Base64Codec.is(text) ? parseJsonBytes(fromBase64(text)) : undefined
  const isContext =
    typeof read === 'object' &&
    read !== null &&
    !Array.isArray(read) &&
    Object.values(read).every((value) => typeof value === 'string')
  if (!isContext) {
    return refuse(
      'InvalidArgument',
      'The header x-amz-server-side-encryption-context shall be Base64-encoded UTF-8 string holding JSON which represents a string-string map',
    )
  }
  return CONTEXT_KEY in read
    ? refuse('InvalidArgument', `The encryption context may not hold ${CONTEXT_KEY}: S3 sets it.`)
    : E.right(read as Readonly<Record<string, string>>)
}

/** The encryption that a request specifies, or else the bucket's default. */
export const chooseEncryption = async (
  env: HasChecksums,
  bucket: Bucket,
  asked: EncryptionRequest,
): Promise<Outcome<EncryptionChoice>> => {
  const { ServerSideEncryption: type, SSEKMSKeyId: keyId } = asked
  if (type !== undefined && asked.SSECustomerAlgorithm !== undefined) {
    return invalidEncryption(
      'Server Side Encryption with Customer provided key is incompatible with the encryption method specified',
      type,
    )
  }
  const customer = await readCustomerKey(env, asked)
  if (E.isLeft(customer)) return customer
  if (customer.right !== undefined) {
    return takesCustomerKeys(bucket)
      ? E.right({ type: 'customer', ...customer.right })
      : accessDenied(
          'The encryption settings of the bucket block SSE-C.',
          `Set BlockedEncryptionTypes to NONE with: ${awsCommand('s3api put-bucket-encryption')}`,
        )
  }
  const rule = encryptionRuleOf(bucket)
  const byDefault = rule.ApplyServerSideEncryptionByDefault
  const chosen = type ?? byDefault?.SSEAlgorithm ?? 'AES256'
  if (chosen !== 'aws:kms' && chosen !== 'aws:kms:dsse') {
    const ofKms = keyId ?? asked.SSEKMSEncryptionContext
    if (ofKms !== undefined) {
      return refuse(
        'InvalidArgument',
        'Server Side Encryption with AWS KMS managed key requires HTTP header x-amz-server-side-encryption : aws:kms',
      )
    }
    return chosen === 'AES256'
      ? E.right({ type: chosen })
      : refuse('InvalidEncryptionAlgorithmError', 'The encryption request that you specified is not valid.')
  }
  const context = readContext(asked.SSEKMSEncryptionContext)
  if (E.isLeft(context)) return context
  const isDefault = byDefault?.SSEAlgorithm === chosen
  return E.right({
    type: chosen,
    keyId: keyId ?? (isDefault ? byDefault.KMSMasterKeyID : undefined) ?? MANAGED_KEY,
    context: context.right,
    hasBucketKey: chosen === 'aws:kms' && (asked.BucketKeyEnabled ?? rule.BucketKeyEnabled ?? false),
  })
}
