import { type Ask, type Call, type Caller, type Denied, ownValuesOf } from '@hsmlab/aws-front'
import type { ConditionKey, ConditionValues } from '@hsmlab/policy'
import type { S3 } from '../s3.ts'

type Input = Readonly<Record<string, unknown>>

/** Condition keys by the members of requests that give their values, for the actions that have them ("Condition keys for Amazon S3"). */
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

/** Services of AWS sign in a header. */
const signatureValues = ({ signing, identity }: Caller): ConditionValues =>
  signing === undefined && identity.kind !== 'service'
    ? {}
    : {
        's3:authType': signing?.isPresigned === true ? 'REST-QUERY-STRING' : 'REST-HEADER',
        's3:signatureversion': signing?.isOld === true ? 'AWS' : 'AWS4-HMAC-SHA256',
        's3:signatureAge': signing?.ageMillis,
        's3:x-amz-content-sha256': signing?.payload,
      }

/** The question with what S3's condition keys are in this request. */
export const withConditionValues = ({ env }: Pick<S3, 'env'>, ask: Ask, input: Input, { caller }: Call): Ask => ({
  ...ask,
  clock: env.clock,
  context: () => ({
    // As of requests by HTTPS: policies that ask for TLS let everybody in, see `aws:SecureTransport`.
    's3:TlsVersion': '1.3',
    's3:ResourceAccount': ask.policies?.resource?.account ?? caller.identity.account,
    ...signatureValues(caller),
    ...memberValues(ask.action, input),
    ...ownValuesOf(ask),
  }),
})

/** The refusal of permissions that an operation asks for while it runs. `undefined`: the caller has them all. */
export const refusalIn = (s3: S3, asks: ReadonlyArray<Ask>, input: Input, call: Call): Denied | undefined =>
  asks
    .map((ask) => call.caller.refusalOf(withConditionValues(s3, ask, input, call)))
    .find((denied) => denied !== undefined)
