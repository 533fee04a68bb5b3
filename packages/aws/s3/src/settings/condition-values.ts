import { type Ask, type Call, type Caller, type AccessDenial, ownValuesOf } from '@hsmlab/aws-front'
import type { ConditionKey, ConditionValues } from '@hsmlab/policy'
import type { S3 } from '../s3.ts'

type Input = Readonly<Record<string, unknown>>

/** For each group of actions, the condition keys and the request members that supply their values ("Condition keys for Amazon S3"). */
const KEYS: ReadonlyArray<readonly [actions: RegExp, keys: Readonly<Record<string, ConditionKey>>]> = [
  [
    /^s3:(Put|CreateBucket)/,
    {
      ACL: 's3:x-amz-acl',
      BucketNamespace: 's3:x-amz-bucket-namespace',
      CopySource: 's3:x-amz-copy-source',
      GrantFullControl: 's3:x-amz-grant-full-control',
      GrantRead: 's3:x-amz-grant-read',
      GrantReadACP: 's3:x-amz-grant-read-acp',
      GrantWrite: 's3:x-amz-grant-write',
      GrantWriteACP: 's3:x-amz-grant-write-acp',
      IfMatch: 's3:if-match',
      IfNoneMatch: 's3:if-none-match',
      MetadataDirective: 's3:x-amz-metadata-directive',
      ObjectOwnership: 's3:x-amz-object-ownership',
      SSECustomerAlgorithm: 's3:x-amz-server-side-encryption-customer-algorithm',
      SSEKMSKeyId: 's3:x-amz-server-side-encryption-aws-kms-key-id',
      ServerSideEncryption: 's3:x-amz-server-side-encryption',
      StorageClass: 's3:x-amz-storage-class',
      WebsiteRedirectLocation: 's3:x-amz-website-redirect-location',
    },
  ],
  [/^s3:ListBucket(Versions)?$/, { Delimiter: 's3:delimiter', MaxKeys: 's3:max-keys', Prefix: 's3:prefix' }],
  [/^s3:DeleteObject$/, { IfMatch: 's3:if-match' }],
  [/ObjectVersion/, { VersionId: 's3:versionid' }],
]

const memberValues = (action: string, input: Input): ConditionValues =>
  Object.fromEntries(
    KEYS.filter(([actions]) => actions.test(action))
      .flatMap(([, keys]) => Object.entries(keys))
      .map(([member, key]) => [key, input[member] as string | number | undefined]),
  )

/** AWS services sign their requests in the Authorization header. */
const signatureValues = ({ signing, identity }: Caller): ConditionValues =>
  signing === undefined && identity.kind !== 'service'
    ? {}
    : {
        's3:authType': signing?.isPresigned === true ? 'REST-QUERY-STRING' : 'REST-HEADER',
        's3:signatureversion': signing?.isOld === true ? 'AWS' : 'AWS4-HMAC-SHA256',
        's3:signatureAge': signing?.ageMillis,
        's3:x-amz-content-sha256': signing?.payload,
      }

/** Adds the request's values of S3's condition keys to a permission check. */
export const withConditionValues = ({ env }: Pick<S3, 'env'>, ask: Ask, input: Input, { caller }: Call): Ask => ({
  ...ask,
  clock: env.clock,
  context: () => ({
    // Every request counts as HTTPS, so that policies that require TLS allow it. See `aws:SecureTransport`.
    's3:TlsVersion': '1.3',
    's3:ResourceAccount': ask.policies?.resource?.account ?? caller.identity.account,
    ...signatureValues(caller),
    ...memberValues(ask.action, input),
    ...ownValuesOf(ask),
  }),
})

/** Checks permissions while an operation runs. Returns the denial, or `undefined` if the caller has all of them. */
export const refusalIn = (s3: S3, asks: ReadonlyArray<Ask>, input: Input, call: Call): AccessDenial | undefined =>
  asks
    .map((ask) => call.caller.refusalOf(withConditionValues(s3, ask, input, call)))
    .find((denied) => denied !== undefined)
