import * as t from 'io-ts'
import { countText, struct } from '@hsmlab/base'

/**
 * The state of the logs in a data folder. `run` identifies one start of a process on that folder. `step` increases with each start
 * and each observed change. `digest` covers the last record of every log, and `records` has their lengths, by the log's folder.
 *
 * Stored and wire names spell a watermark `checkpoint`: the files `checkpoints.json`, their members, and the method of the link.
 */
export const Watermark = t.strict({
  run: t.string,
  step: t.number,
  atMicros: t.number,
  digest: t.string,
  records: t.record(t.string, t.number),
})
export type Watermark = t.TypeOf<typeof Watermark>

/** A lower bound of the records that an older copy of a log lacks. */
export const MissingRecords = t.strict({ log: t.string, records: t.number })
export type MissingRecords = t.TypeOf<typeof MissingRecords>

/**
 * Data that was lost with a host. `service`: a title, or `operator`. `lastSeenMicros`: the time of the last known state.
 * - `restored`: an older copy of the data folder has replaced the current one.
 * - `forgotten`: the service was started again without its data.
 * - `superseded`: a restored operator had an outdated copy of a service that runs on another host. `keptIn` has that copy.
 */
export const HostLoss = struct(
  {
    id: t.string,
    atMicros: t.number,
    service: t.string,
    kind: t.keyof({ restored: null, forgotten: null, superseded: null }),
    missing: t.readonlyArray(MissingRecords),
  },
  { lastSeenMicros: t.number, keptIn: t.string },
)
export type HostLoss = t.TypeOf<typeof HostLoss>

/** `keys/host-losses.json` in the operator's data folder. */
export const HostLosses = t.strict({ losses: t.readonlyArray(HostLoss) })

/** `2 records of kms, 1 record of s3` */
export const missingRecordsText = (missing: ReadonlyArray<MissingRecords>): string =>
  missing.map(({ log, records }) => `${countText(records, 'record')} of ${log}`).join(', ')

/**
 * What a joined service reports about its data folder. `runs`: the last watermark of each recent run, the oldest first.
 * `operator` and `losses` are its copies of the operator's records, which reveal a restored backup of the operator.
 */
export const FolderReport = struct(
  { runs: t.readonlyArray(Watermark), losses: t.readonlyArray(HostLoss) },
  { operator: Watermark, isStopped: t.boolean },
)
export type FolderReport = t.TypeOf<typeof FolderReport>
