import type { Json } from '@hsmlab/base'
import type { AccountRegion } from '@hsmlab/domain/cluster'
import type { Ask } from './access/access.ts'
import type { Input } from './protocols/protocol.ts'

/** Members in lowerCamelCase, as CloudTrail writes them. */
export type TrailObject = Readonly<Record<string, Json>>
/** `ARNPrefix` replaces `ARN` for calls on many objects. */
export type TrailResource = Readonly<{ accountId?: string; type: string; ARN?: string; ARNPrefix?: string }>

/** The service-specific members of a CloudTrail record ("CloudTrail record contents"). Empty members are `null`. */
export type TrailView = Readonly<{
  requestParameters: TrailObject | null
  responseElements: TrailObject | null
  additionalEventData?: TrailObject | undefined
  resources?: ReadonlyArray<TrailResource> | undefined
  /** For unsigned operations: the caller, and the account that the call concerns. */
  userIdentity?: TrailObject
  accountId?: string
  /** The Region of the resource, if the request need not name it. */
  region?: string
  /** Accounts that receive a copy of the record, whether or not the call succeeded. Default: the owner of the key that was used. */
  owners?: ReadonlyArray<string>
}>

/** A completed call. */
export type EndedCall = Readonly<{
  input: Input
  /** `undefined`: the call failed. */
  output: Input | undefined
  asks: ReadonlyArray<Ask>
  noted: unknown
}>

/** Rules for a service's CloudTrail records that cannot be derived from AWS's model. */
export type TrailRules = Readonly<{
  /** Read-only operations that cannot be recognized by their name, such as `Decrypt`. */
  reads?: ReadonlySet<string>
  /** Operations on single objects or blocks. Their records are data events. */
  data?: ReadonlySet<string>
  /** The type of a resource in a permission check, such as `AWS::KMS::Key`. Without it, records list no resources. */
  typeOf?: (arn: string) => string | undefined
  /** Captures data before an operation runs, if the data is unavailable afterwards. */
  notes?: Readonly<Record<string, (input: Input) => unknown>>
  /** Adjusts the default record of an operation. */
  shows?: Readonly<Record<string, (view: TrailView, call: EndedCall) => TrailView>>
}>

/** An `AwsServiceEvent`: an action that a service initiates, such as the scheduled deletion of a key. */
export type ServiceEvent = Readonly<{
  accountRegion: AccountRegion
  /** `kms.amazonaws.com`. */
  source: string
  name: string
  responseElements?: TrailObject
  additionalEventData?: TrailObject
  resources: ReadonlyArray<TrailResource>
}>
