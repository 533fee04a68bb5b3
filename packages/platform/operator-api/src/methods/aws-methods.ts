import * as t from 'io-ts'
import { struct } from '@hsmlab/base'
import { AvailabilityZoneCodec, ClusterIdCodec } from '@hsmlab/domain'
import { Cause } from '@hsmlab/event-sourcing'
import { LogProblem } from '../status/log-status.ts'

const AccountRegion = t.strict({ account: t.string, region: t.string })

const Identity = struct(
  {
    account: t.string,
    kind: t.keyof({ root: null, user: null, role: null, federated: null, service: null }),
    name: t.string,
  },
  { sessionName: t.union([t.string, t.undefined]) },
)

/** One call of an AWS operation. Members of the input have AWS's names; timestamps are microseconds. */
const AwsCall = t.strict({
  service: t.string,
  operation: t.string,
  requestId: t.string,
  userAgent: t.union([t.undefined, t.string]),
  caller: t.strict({ accountRegion: AccountRegion, identity: Identity, isTemporary: t.boolean }),
  input: t.UnknownRecord,
  /** Recorded as the cause of the changes that the call makes. */
  cause: t.union([t.undefined, Cause]),
})
export type AwsCall = t.TypeOf<typeof AwsCall>

const KnownCluster = struct(
  {
    clusterId: ClusterIdCodec,
    account: t.string,
    region: t.string,
    state: t.string,
    /** HSMs that serve clients, and all HSMs of the cluster. */
    hsmsServing: t.number,
    hsms: t.number,
    hsmIds: t.readonlyArray(t.string),
  },
  {
    /** The customer's CA, once the cluster is initialized. */
    trustAnchor: t.string,
  },
)
export type KnownCluster = t.TypeOf<typeof KnownCluster>

const KnownVpc = t.strict({
  region: t.string,
  vpcId: t.string,
  subnets: t.readonlyArray(t.strict({ subnetId: t.string, availabilityZone: AvailabilityZoneCodec, cidr: t.string })),
})
export type KnownVpc = t.TypeOf<typeof KnownVpc>

/** All clusters, deleted ones too, and the default VPC of each Region for the default account. */
export const ControlPlaneView = struct(
  {
    clusters: t.readonlyArray(KnownCluster),
    vpcs: t.readonlyArray(KnownVpc),
    problems: t.readonlyArray(LogProblem),
  },
  { hsmSubnets: t.readonlyArray(t.string) },
)
export type ControlPlaneView = t.TypeOf<typeof ControlPlaneView>

/**
 * The controller's methods for the region: they run the AWS operations that change the controller's log, and supply the data for the
 * endpoint's pages.
 */
export const AWS_METHODS = {
  /** The permissions that a call needs, or the AWS error with which it fails. */
  awsAsks: {
    params: AwsCall,
    result: struct({ asks: t.readonlyArray(t.unknown) }, { refusal: t.unknown }),
  },
  /** Runs a permitted call. The outcome is an `Either` of an AWS error and the operation's output. */
  awsRun: { params: AwsCall, result: t.strict({ outcome: t.unknown }) },
  /** The API calls that changed the controller's log, but whose CloudTrail records a crash may have lost. */
  causes: { params: t.strict({}), result: t.strict({ causes: t.readonlyArray(Cause) }) },
  controlPlane: { params: t.strict({}), result: ControlPlaneView },
  /** The controller's metrics, which the endpoint serves. */
  metrics: { params: t.strict({}), result: t.strict({ metrics: t.readonlyArray(t.unknown) }) },
} as const
export type AwsMethods = typeof AWS_METHODS
