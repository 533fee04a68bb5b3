import * as E from 'fp-ts/lib/Either.js'
import { type Outcome, readTimestamp } from '@hsmlab/aws-front'
import { parseJson } from '@hsmlab/base'
import { change, type CloudTrail, decided } from '../cloudtrail.ts'
import { linesWith, type ReadBatch } from '../events/event-reader.ts'
import type { TrailRecord } from '../record/trail-record.ts'
import { logUnavailable } from '../refusals.ts'
import type { DeliveredFile } from '../trails/events.ts'
import type { Trail } from '../trails/state.ts'
import { logFileKey } from './names.ts'
import { CLOUDTRAIL, hashOf, putFile } from './put-file.ts'
import { selectsOf } from './selects.ts'

/** A file is closed after the batch that makes it longer than this. */
const FILE_CHARACTERS = 10_000_000

type Draft = { readonly lines: string[]; readonly position: number; oldestAt: number; newestAt: number }

type DeliveryBatch = Readonly<{
  /** By Region. */
  drafts: ReadonlyMap<string, Draft>
  /** The position after the last batch that was read. */
  next: number
  /** The first batch with an event for the trail. */
  first: number
  /** True if delivery itself caused all the events. They wait for the next file, or each file would trigger another one. */
  isOwn: boolean
}>

const collect = async (
  { events, strictness }: CloudTrail,
  trail: Trail,
  from: number,
): Promise<Outcome<DeliveryBatch>> => {
  const selects = selectsOf(trail, strictness)
  const { isMultiRegion } = trail.settings
  const substrings = [
    `"recipientAccountId":"${trail.account}"`,
    ...(isMultiRegion ? [] : [`"awsRegion":"${trail.region}"`]),
  ]
  const drafts = new Map<string, Draft>()
  let [size, next, isOwn] = [0, from, true]
  let first: number | undefined
  const visit = (batch: ReadBatch): boolean => {
    const { position } = batch
    for (const line of linesWith(batch, substrings)) {
      if (!substrings.every((substring) => line.includes(substring))) continue
      const record = parseJson(line) as unknown as TrailRecord
      if (!selects(record)) continue
      const { awsRegion: region, userIdentity } = record
      const at = readTimestamp(record.eventTime) ?? 0
      const draft = drafts.getOrInsertComputed(region, () => ({ lines: [], position, oldestAt: at, newestAt: at }))
      draft.lines.push(line)
      draft.oldestAt = Math.min(draft.oldestAt, at)
      draft.newestAt = Math.max(draft.newestAt, at)
      size += line.length
      first ??= position
      isOwn &&= userIdentity['invokedBy'] === CLOUDTRAIL && userIdentity['type'] === 'AWSService'
    }
    next = position + 1
    return size < FILE_CHARACTERS
  }
  const read = await events.forwards(from, visit)
  return E.isLeft(read) ? logUnavailable : E.right({ drafts, next, first: first ?? next, isOwn })
}

/** `more`: enough events remain for another file. `next`: the position of the first batch to read for it. */
export type DeliveredLogs = Readonly<{ more: boolean; next: number }>

/**
 * Writes the undelivered events to the bucket, in one file for each Region. `from`: the first batch that may have an event for the trail.
 */
export const deliverLogs = async (
  cloudtrail: CloudTrail,
  trail: Trail,
  from: number,
): Promise<Outcome<DeliveredLogs>> => {
  const found = await collect(cloudtrail, trail, from)
  if (E.isLeft(found)) return found
  const { drafts, first, next, isOwn } = found.right
  if (isOwn) return E.right({ more: false, next: first })
  const files: Array<Readonly<{ region: string; file: DeliveredFile }>> = []
  for (const [region, { lines, ...draft }] of drafts) {
    const object = logFileKey(cloudtrail.env.engine, trail, { region, ...draft })
    const text = `{"Records":[${lines.join(',')}]}`
    const put = await putFile(cloudtrail, trail, { key: object, text, isUnderKey: true })
    if (E.isLeft(put)) return put
    const { oldestAt, newestAt } = draft
    const { bucket } = trail.settings
    files.push({ region, file: { bucket, object, hash: hashOf(cloudtrail, text), oldestAt, newestAt } })
  }
  const noted = await change(cloudtrail, () =>
    decided([{ type: 'LogFilesDelivered', arn: trail.arn, files, next }], undefined),
  )
  return E.isLeft(noted) ? noted : E.right({ more: next < cloudtrail.events.end(), next })
}
