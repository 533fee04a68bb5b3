import * as E from 'fp-ts/lib/Either.js'
import { type AwsError, awsError, type Refusal, refuse } from '@hsmlab/aws-front'
import { type StoreFailure, storeReason } from '@hsmlab/ports'

/** Errors with EC2's codes and messages ("Error codes for the Amazon EC2 API"). */

export const invalid = (message: string): Refusal => refuse('InvalidParameterValue', message)
export const incorrectState = (message: string): Refusal => refuse('IncorrectState', message)

export const noSuchVolume = (volumeId: string, why = ''): Refusal =>
  refuse('InvalidVolume.NotFound', `The volume '${volumeId}' does not exist.${why}`)
export const noSuchSnapshot = (snapshotId: string): Refusal =>
  refuse('InvalidSnapshot.NotFound', `The snapshot '${snapshotId}' does not exist.`)
export const noSuchInstance = (instanceId: string): Refusal =>
  refuse('InvalidInstanceID.NotFound', `The instance ID '${instanceId}' does not exist`)
export const noSuchKeyPair = (name: string): Refusal =>
  refuse('InvalidKeyPair.NotFound', `The key pair '${name}' does not exist`)

/** Why blocks cannot be written or read. */
const fileFault = (failure: StoreFailure): string =>
  failure._tag === 'StoreDamaged' ? 'a block is damaged on the disk' : storeReason(failure)

export const fileError = (failure: StoreFailure): AwsError =>
  awsError('InternalError', `EBS cannot use its files: ${fileFault(failure)}.`)
export const filesFailed = (failure: StoreFailure): Refusal => E.left(fileError(failure))
