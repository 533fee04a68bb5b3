import type * as E from 'fp-ts/lib/Either.js'
import type { Tag, AccountRegion } from '@hsmlab/domain/cluster'
import type { ConditionValues, Policies } from '@hsmlab/policy'
import type { Clock, HttpHead, HttpRequest } from '@hsmlab/ports'
import type { AwsError, Reason } from '../aws-error.ts'
import type { Directory } from '../iam/directory.ts'
import type { Identity } from './identity.ts'
import type { SessionFacts } from './sessions.ts'

/** One thing that a caller wants to do, as IAM policies name it ("Service Authorization Reference"). */
export type Ask = Readonly<{
  /** `cloudhsm:CreateHsm`. */
  action: string
  /** An ARN, or `*` where an action knows no resources. */
  resource: string
  /** Tags that the resource has. */
  resourceTags?: ReadonlyArray<Tag>
  /** Tags that the request brings. */
  requestTags?: ReadonlyArray<Tag>
  /** Keys of tags that the request names without their values. */
  tagKeys?: ReadonlyArray<string>
  /** Values for the service's own condition keys: `{ 'iam:AWSServiceName': 'cloudhsm.amazonaws.com' }`. */
  context?: ConditionValues | (() => ConditionValues)
  /** Tells the time for conditions where the caller brings none: without an IAM file, and in calls of services. */
  clock?: Pick<Clock, 'wallMicros'>
  /** The service that makes this call on behalf of the caller: `cloudhsm.amazonaws.com`. */
  calledVia?: string
  /** Owner and policy of the resource, and grants on it. Left out: the resource is the caller's own and has none. */
  policies?: Pick<Policies, 'resource' | 'grants'>
  /** The resource's policy counts without an IAM file, too. */
  isAlwaysJudged?: boolean
  /** Text by which AWS refuses this call. Left out: the usual sentence. */
  refusal?: string
}>

/** The values that an ask brings for the service's own condition keys. */
export const ownValuesOf = ({ context = {} }: Pick<Ask, 'context'>): ConditionValues =>
  typeof context === 'function' ? context() : context

/** How a request to S3 was signed. */
export type Signing = Readonly<{
  isPresigned: boolean
  /** By Signature Version 2. */
  isOld: boolean
  /** The hash of the body, or a word for bodies that have none. */
  payload: string
  /** Of presigned URLs of version 4: the older ones do not tell when they were signed. */
  ageMillis: number | undefined
}>

/** The sentence by which AWS refuses a call, and the policy that is the cause. */
export type Denied = Readonly<{ message: string; reason: Reason }>

/** Who asks. */
export interface Caller {
  readonly accountRegion: AccountRegion
  readonly identity: Identity
  /** Left out for services of AWS. */
  readonly accessKeyId?: string | undefined
  /** By temporary credentials. */
  readonly isTemporary: boolean
  /** When these were issued, in microseconds since 1970, where hsmlab issued them. */
  readonly issuedAtMicros?: number | undefined
  /** Of temporary credentials that hsmlab issued. */
  readonly session?: SessionFacts | undefined
  /** Of signed requests to S3. */
  readonly signing?: Signing | undefined
  /** `undefined`: the call is allowed. */
  readonly refusalOf: (ask: Ask) => Denied | undefined
}

/** What a request says of its sender. */
export type Credential = Readonly<{ accessKeyId: string; sessionToken: string | undefined; region: string }>

/** `secretAccessKey` is left out where signatures are not verified. */
export type Holder = Readonly<{ caller: Caller; secretAccessKey?: string | undefined }>

/** Who may ask what. */
export interface Access {
  /** Who has a key. The request is there for conditions; its signature is not verified. */
  readonly holderOf: (credential: Credential, request: HttpHead) => E.Either<AwsError, Holder>
  readonly authenticate: (request: HttpRequest, signingName: string) => Promise<E.Either<AwsError, Caller>>
  /** Signatures are not verified, and every call is allowed. */
  readonly isOpen: boolean
  readonly directory: Directory
}

/** A caller without credentials, for operations that AWS takes unsigned. */
export const ANONYMOUS: Caller = {
  accountRegion: { account: 'anonymous', region: 'us-east-1' },
  identity: { account: 'anonymous', kind: 'user', name: 'anonymous' },
  isTemporary: false,
  refusalOf: () => undefined,
}
