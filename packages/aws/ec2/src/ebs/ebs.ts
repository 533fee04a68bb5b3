import type { Call, Outcome, Operation, Service } from '@hsmlab/aws-front'
import { decisions, type ServiceLog } from '@hsmlab/aws-kit'
import type { Operations } from '../model.ts'
import type { SealedSecrets } from '@hsmlab/event-store'
import type { HasCryptoEngine, HasLogger, HasRandom, Strictness } from '@hsmlab/ports'
import type { BlockFiles } from './blocks/block-files.ts'
import type { HostKeys } from './keys/host-keys.ts'
import type { KmsKeys } from './keys/kms-keys.ts'
import type { EbsEvent } from './state/events.ts'
import type { EbsState } from './state/state.ts'

/** An instance profile as IAM describes it. */
export type InstanceProfile = Readonly<{
  Arn: string
  InstanceProfileId: string
  Roles: ReadonlyArray<Readonly<{ Arn: string }>>
}>

/** Finds an instance profile in the caller's account, without a permission check. A Left means that IAM is unavailable. */
export type ProfileFinder = (name: string, call: Call) => Promise<Outcome<InstanceProfile | undefined>>

/** The dependencies of the EBS operations. */
export type Ebs = Readonly<{
  env: HasRandom & HasLogger & HasCryptoEngine
  log: ServiceLog<EbsState, EbsEvent>
  blocks: BlockFiles
  kms: KmsKeys
  hosts: HostKeys
  profileNamed: ProfileFinder
  secrets: SealedSecrets
  /** Encrypts the blocks of volumes that have no KMS key. */
  ownKey: Uint8Array
  /** Removes any of these files that the state no longer refers to. */
  sweep: (files: Iterable<string>) => Promise<void>
  /** The reasons why requested volumes were not created, by volume id. */
  failures: Map<string, string>
  /** How long a snapshot of a volume, or a copy, is pending in strict mode. */
  snapshotMicros: number
  strictness: Strictness
  /** The Region's time in microseconds. */
  now: () => number
}>

export type Name = keyof Operations
export type In<Of extends Name> = Operations[Of]['input']
export type Out<Of extends Name> = Operations[Of]['output']
export type Row<Of extends Name> = Operation<In<Of>, Out<Of>>
export type Rows<Of extends Name> = Readonly<{ [Each in Of]: Row<Each> }>

/** The controller's EC2 operations, which manage networks. */
export type Network = Pick<Service, 'rows'>

export const { change, decided, settled } = decisions<EbsState, EbsEvent>()
