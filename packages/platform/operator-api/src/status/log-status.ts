import * as t from 'io-ts'
import { struct } from '@hsmlab/base'

/**
 * Records of AWS calls that CloudTrail has lost. Timestamps are microseconds on the Region's clock: the loss was detected at `atMicros`,
 * and the calls were made between `fromMicros` (0: the beginning) and `toMicros`. `batches` counts the log records known to be lost, each
 * with one or more calls. `keptIn` is the folder with the damaged files, or empty if there are none.
 */
export const CallLoss = t.strict({
  atMicros: t.number,
  why: t.string,
  batches: t.number,
  fromMicros: t.number,
  toMicros: t.number,
  keptIn: t.string,
})
export type CallLoss = t.TypeOf<typeof CallLoss>

/**
 * What is wrong with the log of the controller, of a service of the Region, or of key uses.
 * - `damaged`: its service is stopped until `hsmlab repair`.
 * - `disk-full`, `not-writable`: its service refuses changes, and answers reads.
 * - `history-damaged`: its service runs from a snapshot, and an older record is damaged. Or uses of keys were lost. Or the
 *   controller's log lacks a record that a cluster needs. Or a cluster has lost all its HSMs, and runs on an older backup.
 */
export const LogProblem = t.strict({
  log: t.string,
  kind: t.keyof({ damaged: null, 'disk-full': null, 'not-writable': null, 'history-damaged': null }),
  message: t.string,
})
export type LogProblem = t.TypeOf<typeof LogProblem>

/**
 * A log that `hsmlab repair` replaced at `atMicros`. `lost`: damaged records. `dropped`: intact records that were left out.
 * `isLossUnknown`: any number of further records may be lost. `isStateKept`: a snapshot includes the effect of the lost records. `keptIn`:
 * the folder with the old log.
 */
export const LogRepair = struct(
  {
    atMicros: t.number,
    log: t.string,
    why: t.string,
    isReset: t.boolean,
    lost: t.number,
    dropped: t.number,
    keptIn: t.string,
  },
  { isLossUnknown: t.literal(true), isStateKept: t.literal(true) },
)
export type LogRepair = t.TypeOf<typeof LogRepair>

const LogStatus = t.strict({
  losses: t.readonlyArray(CallLoss),
  repairs: t.readonlyArray(LogRepair),
  problems: t.readonlyArray(LogProblem),
})
export type LogStatus = t.TypeOf<typeof LogStatus>

/** A custom key store of KMS. `problem` is missing while its keys can be used. */
const KeyStoreStatus = struct(
  { storeId: t.string, clusterId: t.string, connection: t.string },
  { problem: t.strict({ text: t.string, fix: t.string }) },
)
export type KeyStoreStatus = t.TypeOf<typeof KeyStoreStatus>

/** The region's methods that the operator calls for `status`. */
export const LOG_STATUS_METHODS = {
  logStatus: { params: t.strict({}), result: LogStatus },
  keyStores: { params: t.strict({}), result: t.strict({ stores: t.readonlyArray(KeyStoreStatus) }) },
} as const
export type LogStatusMethods = typeof LOG_STATUS_METHODS
