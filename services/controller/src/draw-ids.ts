import type { BackupId, ClusterId, HsmId } from '@hsmlab/domain'
import { drawEc2Id } from '@hsmlab/domain/cluster'
import type { Random } from '@hsmlab/ports'

const BASE32 = 'abcdefghijklmnopqrstuvwxyz234567'
const ID_LENGTH = 11
/** A key handle is lane × 2^24 + counter, where the lane is a prefix unique to one HSM. With three bytes, the handle is a safe integer. */
const LANE_BYTES = 3

const drawn = (random: Random, prefix: string): string =>
  `${prefix}-${[...random.bytes(ID_LENGTH)].map((byte) => BASE32.charAt(byte & 31)).join('')}`

export const drawClusterId = (random: Random): ClusterId => drawn(random, 'cluster') as ClusterId
export const drawHsmId = (random: Random): HsmId => drawn(random, 'hsm') as HsmId
export const drawBackupId = (random: Random): BackupId => drawn(random, 'backup') as BackupId
export const drawEniId = (random: Random): string => drawEc2Id(random, 'eni')
export const drawSecurityGroup = (random: Random): string => drawEc2Id(random, 'sg')

/** Returns 1 to 2^24 - 1. Lanes are random, so that clusters restored from the same backup do not assign one handle to different keys. */
export const drawLane = (random: Random): number => {
  const lane = random.bytes(LANE_BYTES).reduce((value, byte) => value * 256 + byte, 0)
  return lane === 0 ? drawLane(random) : lane
}
