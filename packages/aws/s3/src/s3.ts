import type { Operation } from '@hsmlab/aws-front'
import { decisions, type ServiceLog } from '@hsmlab/aws-kit'
import type { HasChecksums, HasClock, HasCryptoEngine, HasLogger, HasRandom, Strictness } from '@hsmlab/ports'
import type { ObjectFiles } from './bytes/object-files.ts'
import type { DataKeys } from './encryption/data-keys.ts'
import type { DropFailed } from './objects/failed-files.ts'
import type { Operations } from './model.ts'
import type { S3Event } from './state/events.ts'
import type { S3State } from './state/state.ts'

export type S3Ports = HasClock & HasRandom & HasLogger & HasCryptoEngine & HasChecksums

/** The dependencies of S3's operations. */
export type S3 = Readonly<{
  env: S3Ports
  log: ServiceLog<S3State, S3Event>
  files: ObjectFiles
  dropFailed: DropFailed
  keys: DataKeys
  strictness: Strictness
  /** The Region's time in microseconds. */
  now: () => number
}>

export type Name = keyof Operations
export type Input<Of extends Name> = Operations[Of]['input']
export type Output<Of extends Name> = Operations[Of]['output']
export type Row<Of extends Name> = Operation<Input<Of>, Output<Of>>
export type Rows<Of extends Name> = Readonly<{ [Each in Of]: Row<Each> }>

export const { change, decided, settled } = decisions<S3State, S3Event>()
