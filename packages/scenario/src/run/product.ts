import type { Either } from 'fp-ts/lib/Either.js'
import type { Fault, Problem, ProductStatus, Recording, AlarmView } from '@hsmlab/protocol/local'
import type { Inventory } from '../file/resources.ts'

/** Why a call to the product failed. */
export type Answer<A> = Promise<Either<Problem, A>>

/** The keys and users of one HSM. They are read from its log, so it may be stopped. */
export type HsmContent = Readonly<{
  hsmId: string
  availabilityZone: string
  /** It is still part of its cluster. */
  isMember: boolean
  keys: ReadonlyArray<Readonly<{ reference: string; label: string }>>
  users: ReadonlyArray<string>
  /** Labels of the keys that this HSM created. */
  made: ReadonlySet<string>
}>

/** The result of a check, with its reason. */
export type Verified = Readonly<{ holds: boolean; found: string }>

/** The user's container, while it is the program of a run. */
export type ProgramContainer = Readonly<{
  /** A line for the shell that prints its output, and ends as it does. */
  follow: string
  /** The port that the host has published for it. */
  port: number | undefined
  /** Stops it, unless it ran before. */
  leave: () => Promise<void>
}>

/** The containers of a product whose faults are done by docker. */
export interface Containers {
  readonly untilHealthy: () => Answer<void>
  /** Starts the container of a compose service, unless it runs. `wantsPast`: `follow` prints its earlier output too. */
  readonly program: (service: string, wantsPast: boolean) => Answer<ProgramContainer>
}

/** The running product. Scenarios use the same sockets and AWS API as people do. */
export interface Product {
  readonly pkcs11Socket: string
  readonly clientSocket: string
  readonly status: () => Answer<ProductStatus>
  readonly inject: (fault: Fault) => Answer<Readonly<{ id: string | undefined; text: string }>>
  /** Ends the fault with this id. */
  readonly heal: (id: string) => Answer<unknown>
  /** The alarms of CloudWatch, and the Region's time. */
  readonly alarms: () => Answer<Readonly<{ nowMicros: number; alarms: ReadonlyArray<AlarmView> }>>
  /** Moves the Region's time forward, for good. */
  readonly forward: (millis: number) => Answer<unknown>
  /** Starts to record the calls of programs. Resolves to the function that stops the recording and returns it. */
  readonly record: () => Promise<() => Answer<Recording>>
  /** Calls an operation of the AWS endpoint. Left: the error as AWS names it. */
  readonly aws: (
    service: 'cloudhsm' | 'kms',
    operation: string,
    input: object,
  ) => Answer<Readonly<Record<string, unknown>>>
  /** Calls an operation of RDS, and answers its XML. Left: the error as AWS names it. */
  readonly rds: (operation: string, input: Readonly<Record<string, string>>) => Answer<string>
  /** The first cluster, and the CA certificate that a key store needs. */
  readonly cluster: () => Answer<Readonly<{ clusterId: string; trustAnchor: string }>>
  /** These call the AWS API. */
  readonly createCluster: () => Answer<unknown>
  readonly createHsm: (zone: string) => Answer<unknown>
  readonly deleteHsm: (hsmId: string) => Answer<unknown>
  /** With all its HSMs. */
  readonly deleteCluster: () => Answer<unknown>
  /** Makes a cluster from the newest backup that was made before this time, with an HSM in each zone. */
  readonly restoreCluster: (before: Date) => Answer<unknown>
  /** Initializes and activates the cluster, and creates its users and one HSM in each zone. */
  readonly finishCluster: () => Answer<unknown>
  readonly setKeyAvailabilityCheck: (on: boolean) => Answer<unknown>
  readonly contents: () => Answer<ReadonlyArray<HsmContent>>
  readonly inventory: () => Answer<Inventory>
  readonly verifyReplay: () => Promise<Verified>
  readonly verifyAudit: () => Promise<Verified>
  /** Checks that none of the texts is in a file of the product. `undefined`: its files are out of reach. */
  readonly searchFiles: (texts: ReadonlyArray<string>) => Promise<Verified | undefined>
  readonly containers?: Containers
}
