import { type Micros, writeTimestamp } from '@hsmlab/aws-front'
import { utf8Bytes } from '@hsmlab/base'
import type { CryptoEngine } from '@hsmlab/ports'
import type { Trail } from '../trails/state.ts'

/** `20260102T030405Z`. */
const compact = (at: Micros): string =>
  String(writeTimestamp(Math.floor(at / 1_000_000) * 1_000_000, 'iso8601')).replaceAll(/[-:]/g, '')

const folderOf = ({ account, settings }: Trail, kind: string, region: string, time: string): string => {
  const date = `${time.slice(0, 4)}/${time.slice(4, 6)}/${time.slice(6, 8)}`
  const prefix = settings.prefix === '' ? '' : `${settings.prefix}/`
  return `${prefix}AWSLogs/${account}/${kind}/${region}/${date}/`
}

const LETTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789'
const UNIQUE_LENGTH = 16

/**
 * "Finding your CloudTrail log files". The time is that of the oldest event, and the suffix is derived from the events' position in the
 * log. So an interrupted delivery is repeated under the same name.
 */
export const logFileKey = (
  { sha256 }: Pick<CryptoEngine, 'sha256'>,
  trail: Trail,
  { region, position, oldestAt }: Readonly<{ region: string; position: number; oldestAt: number }>,
): string => {
  const digest = sha256(utf8Bytes(`${trail.arn} ${trail.startedAt ?? 0} ${region} ${position}`))
  const unique = [...digest.subarray(0, UNIQUE_LENGTH)].map((byte) => LETTERS.charAt(byte % LETTERS.length)).join('')
  const time = compact(oldestAt)
  const name = `${trail.account}_CloudTrail_${region}_${time.slice(0, 13)}Z_${unique}.json.gz`
  return folderOf(trail, 'CloudTrail', region, time) + name
}

/** "CloudTrail digest file structure". The time is the end of the digest. */
export const digestKey = (trail: Trail, region: string, endAt: number): string => {
  const time = compact(endAt)
  const name = `${trail.account}_CloudTrail-Digest_${region}_${trail.name}_${trail.region}_${time}.json.gz`
  return folderOf(trail, 'CloudTrail-Digest', region, time) + name
}
