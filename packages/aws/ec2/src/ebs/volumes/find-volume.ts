import * as E from 'fp-ts/lib/Either.js'
import { type Outcome, refuse } from '@hsmlab/aws-front'
import { type AccountRegion, isOf } from '@hsmlab/domain/cluster'
import type { Ebs } from '../ebs.ts'
import { invalid, noSuchVolume } from '../refusals.ts'
import type { EbsState, Volume } from '../state/state.ts'

/** Only the newest failures are kept. */
const FAILURES_MAX = 1000

/** Records why a volume was not created although the client received its id. */
export const noteFailure = ({ failures, env }: Pick<Ebs, 'failures' | 'env'>, volumeId: string, why: string): void => {
  const [oldest] = failures.keys()
  if (failures.size >= FAILURES_MAX && oldest !== undefined) failures.delete(oldest)
  failures.set(volumeId, why)
  env.logger.log('error', 'ebs: a volume was not created', { volumeId, why })
}

/** AWS reports the reason only in an EventBridge event. */
export const missingVolume = ({ failures }: Pick<Ebs, 'failures'>, volumeId: string) => {
  const why = failures.get(volumeId)
  return noSuchVolume(volumeId, why === undefined ? '' : ` It was not created: ${why}`)
}

export const findVolume = (
  ebs: Pick<Ebs, 'failures'>,
  state: EbsState,
  accountRegion: AccountRegion,
  volumeId: string,
): Outcome<Volume> => {
  if (!/^vol-[\da-f]{8,17}$/.test(volumeId)) {
    return refuse(
      'InvalidParameterValue',
      `Value (${volumeId}) for parameter volumeId is invalid. Expected: 'vol-...'.`,
    )
  }
  const volume = state.volumes.get(volumeId)
  return volume !== undefined && isOf(accountRegion)(volume) ? E.right(volume) : missingVolume(ebs, volumeId)
}

/** The device names that EC2 accepts ("Device names for volumes"). */
const DEVICE = /^(\/dev\/)?(sd|xvd|hd)[a-z]{1,2}\d{0,2}$|^xvd[a-z]{1,2}$/

export const checkDevice = (device: string): Outcome<string> =>
  DEVICE.test(device)
    ? E.right(device)
    : invalid(`Value (${device}) for parameter device is invalid. ${device} is not a valid EBS device name.`)
