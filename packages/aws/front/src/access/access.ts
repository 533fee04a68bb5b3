import type * as E from 'fp-ts/lib/Either.js'
import type { Tag, AccountRegion } from '@hsmlab/domain/cluster'
import type { ConditionValues, Policies } from '@hsmlab/policy'
import type { Clock, HttpHead, HttpRequest } from '@hsmlab/ports'
import type { AwsError, Reason } from '../aws-error.ts'
import type { Directory } from '../iam/directory.ts'
import type { Identity } from './identity.ts'
import type { SessionFacts } from './sessions.ts'

/** A permission that a call needs: an IAM action on a resource ("Service Authorization Reference"). */
export type Ask = Readonly<{
  /** `cloudhsm:CreateHsm`. */
  action: string
  /** An ARN, or `*` for actions without resource-level permissions. */
  resource: string
  /** Tags that the resource has. */
  resourceTags?: ReadonlyArray<Tag>
  /** Tags in the request. */
  requestTags?: ReadonlyArray<Tag>
  /** Keys of tags that the request names without their values. */
  tagKeys?: ReadonlyArray<string>
  /** Values for the service's own condition keys: `{ 'iam:AWSServiceName': 'cloudhsm.amazonaws.com' }`. */
  context?: ConditionValues | (() => ConditionValues)
  /** The clock for time conditions if the caller has none: without an IAM file, and in calls by services. */
  clock?: Pick<Clock, 'wallMicros'>
  /** The service that makes this call on behalf of the caller: `cloudhsm.amazonaws.com`. */
  calledVia?: string
  /** The owner, policy and grants of the resource. Default: the caller's account, without a policy or grants. */
  policies?: Pick<Policies, 'resource' | 'grants'>
  /** The resource policy is evaluated even without an IAM file. */
  isAlwaysEvaluated?: boolean
  /** Replaces the default message of the access-denied error. */
  refusal?: string
  /** Replaces the reason that the policies give for a denial. */
  cause?: string
  /** The message ends with encoded details for DecodeAuthorizationMessage. */
  hasEncodedMessage?: boolean
}>

/** The values of the service-specific condition keys in a permission check. */
export const ownValuesOf = ({ context = {} }: Pick<Ask, 'context'>): ConditionValues =>
  typeof context === 'function' ? context() : context

/** How a request to S3 was signed. */
export type SignatureFacts = Readonly<{
  isPresigned: boolean
  /** The request uses Signature Version 2. */
  isOld: boolean
  /** The hash of the body, or a marker such as `UNSIGNED-PAYLOAD`. */
  payload: string
  /** Only for presigned URLs of version 4. Version 2 URLs have no signing time. */
  ageMillis: number | undefined
}>

/** AWS's access-denied message, and the policy that caused the denial. */
export type AccessDenial = Readonly<{ message: string; reason: Reason }>

/** The authenticated sender of a request. */
export interface Caller {
  readonly accountRegion: AccountRegion
  readonly identity: Identity
  /** Omitted for AWS services. */
  readonly accessKeyId?: string | undefined
  /** The caller uses temporary credentials. */
  readonly isTemporary: boolean
  /** When hsmlab issued the temporary credentials, in microseconds since 1970. */
  readonly issuedAtMicros?: number | undefined
  /** Only for temporary credentials that hsmlab issued. */
  readonly session?: SessionFacts | undefined
  /** Only for signed requests to S3. */
  readonly signing?: SignatureFacts | undefined
  /** Returns `undefined` if the caller has the permission. */
  readonly refusalOf: (ask: Ask) => AccessDenial | undefined
  /** The error if these credentials cannot call an API such as `iam:ListRoles`, whatever the policies allow. */
  readonly apiRefusal?: (action: string) => AwsError | undefined
  /** Reads the caller's policies from the directory again. Returns `undefined` if the user or role does not exist. */
  readonly lookUpAgain?: () => Caller | undefined
  /** The users and roles that exist. Only set if policies are enforced. */
  readonly directory?: Directory
}

/** The unverified credential of a request. */
export type Credential = Readonly<{ accessKeyId: string; sessionToken: string | undefined; region: string }>

/** `secretAccessKey` is omitted if signatures are not verified. */
export type Holder = Readonly<{ caller: Caller; secretAccessKey?: string | undefined }>

/** Authenticates requests. The resulting `Caller` authorizes them. */
export interface Access {
  /** Looks up the owner of an access key, without verifying the signature. The request only supplies condition values. */
  readonly holderOf: (credential: Credential, request: HttpHead) => E.Either<AwsError, Holder>
  readonly authenticate: (request: HttpRequest, signingName: string) => Promise<E.Either<AwsError, Caller>>
  /** Signatures are not verified, and every call is allowed. */
  readonly isOpen: boolean
  readonly directory: Directory
}

/** A caller without credentials, for operations that AWS accepts unsigned. */
export const ANONYMOUS: Caller = {
  accountRegion: { account: 'anonymous', region: 'us-east-1' },
  identity: { account: 'anonymous', kind: 'user', name: 'anonymous' },
  isTemporary: false,
  refusalOf: () => undefined,
}
