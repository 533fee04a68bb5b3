import { EVENTS_LOG } from '@hsmlab/aws-cloudtrail'
import { handleText } from '@hsmlab/domain'
import { allBackups } from '@hsmlab/domain/cluster'
import { sharingOf } from '../actions/call-detail.ts'
import { callerOf } from '../actions/caller.ts'
import { accessTo, type Backups } from '../keys/backups.ts'
import { isPublic } from '../keys/find-key.ts'
import { labelOf } from '../keys/hsm-key.ts'
import { type TrailEventAt, trailEventAt, visitBatch } from '../keys/scan-trail.ts'
import type { Logs } from '../logs/log-source.ts'
import { scanLog } from '../logs/scan-log.ts'
import type { Moment } from '../replay/moment.ts'
import type { RecordRef, SharedBackupFacts } from './facts.ts'

/** The successful calls that shared something. A failed read only costs evidence, and `kmsFactsIn` reports it. */
const sharingCalls = async ({ sources }: Logs): Promise<ReadonlyArray<TrailEventAt>> => {
  const source = sources.find(({ log }) => log === EVENTS_LOG)
  if (source === undefined) return []
  const wanted = Buffer.from('Resource')
  const { state } = await scanLog(source, {
    id: sharingCalls,
    start: () => ({ next: 0, calls: [] as TrailEventAt[] }),
    copy: ({ next, calls }) => ({ next, calls: [...calls] }),
    step: (scan, _position, payload) => {
      scan.next = visitBatch(payload, scan.next, wanted, (...line) => {
        const event = trailEventAt(...line)
        if (event.record.errorCode === undefined && sharingOf(event.record) !== undefined) scan.calls.push(event)
      })
      return true
    },
  })
  return state.calls
}

/** One entry for each backup and each other account that may restore it. */
export const sharedBackupsIn = async (
  logs: Logs,
  { plane, contentOf }: Backups,
  end: Moment | undefined,
): Promise<ReadonlyArray<SharedBackupFacts>> => {
  const shared = allBackups(plane).flatMap((backup) => accessTo(plane, backup).map((access) => ({ backup, ...access })))
  const events = shared.length === 0 ? [] : await sharingCalls(logs)
  return shared.map((each) => {
    const calls = new Map<string, RecordRef>()
    for (const { record, atMicros, reference } of events) {
      const { arn = '', resources = [], principals = [] } = sharingOf(record) ?? {}
      const isCause =
        resources.some((one) => one.endsWith(each.backup.backupId)) ||
        principals.some((one) => one.includes(each.account))
      if (isCause && atMicros <= (end?.regionMicros ?? Infinity))
        calls.set(arn, { atMicros, reference, by: callerOf(record).by })
    }
    const content = contentOf(each.backup)
    const secrets = content && [...content.values()].filter((record) => !isPublic({ record }))
    return { ...each, calls, keyNames: secrets?.map((record) => labelOf({ record }) || handleText(record.handle)) }
  })
}
