import type { Call, Operation, Service } from '@hsmlab/aws-front'
import { decisions, type ServiceLog } from '@hsmlab/aws-kit'
import type { Operations } from '../model.ts'
import type { SealedSecrets } from '@hsmlab/event-store'
import type { HasCryptoEngine, HasLogger, HasRandom } from '@hsmlab/ports'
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

/** Finds one in the caller's account. No policy is asked. */
export type ProfileFinder = (name: string, call: Call) => Promise<InstanceProfile | undefined>

/** What the operations of EBS work with. */
export type Ebs = Readonly<{
  env: HasRandom & HasLogger & HasCryptoEngine
  log: ServiceLog<EbsState, EbsEvent>
  blocks: BlockFiles
  kms: KmsKeys
  hosts: HostKeys
  profileNamed: ProfileFinder
  secrets: SealedSecrets
  /** Encrypts the blocks of volumes that have no key of KMS. */
  ownKey: Uint8Array
  /** Removes those of these files that nothing names any more. */
  sweep: (files: Iterable<string>) => Promise<void>
  /** Why volumes that were asked for did not come about. */
  failures: Map<string, string>
  /** How long a snapshot of a volume, or a copy, is pending. */
  snapshotMicros: number
  /** Refuses what AWS refuses, where hsmlab is more lenient. */
  strict: boolean
  /** The Region's time in microseconds. */
  now: () => number
}>

export type Name = keyof Operations
export type In<Of extends Name> = Operations[Of]['input']
export type Out<Of extends Name> = Operations[Of]['output']
export type Row<Of extends Name> = Operation<In<Of>, Out<Of>>
export type Rows<Of extends Name> = Readonly<{ [Each in Of]: Row<Each> }>

/** EC2 as the controller has it: networks. */
export type Network = Pick<Service, 'rows'>

export const { change, decided, settled } = decisions<EbsState, EbsEvent>()
