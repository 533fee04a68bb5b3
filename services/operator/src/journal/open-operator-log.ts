import * as E from 'fp-ts/lib/Either.js'
import { countText, fromBase64, utf8Bytes } from '@hsmlab/base'
import type { Primitives } from '@hsmlab/crypto'
import {
  type AppendRefusal,
  describeOpenFailure,
  type HasSha256,
  isDamage,
  type LogOwner,
  type LogStorage,
  LOSS_UNKNOWN,
  type OpenFailure,
  openStateLog,
  type RecordUnreadable,
  type SalvagedRecord,
  salvageLog,
  type StateLog,
  writeLog,
} from '@hsmlab/event-store'
import { type ControllerKeys, HISTORY_ENTRIES_MAX, OPERATOR_LOG } from '@hsmlab/operator-api'
import type { DiskReplacement, HasClock, HasLogger } from '@hsmlab/ports'
import { type OperatorEvent, operatorFacts } from './events.ts'
import { journalFold, type JournalState } from './state.ts'

export type OperatorLog = StateLog<JournalState, OperatorEvent>
export type OperatorLogEnv = HasSha256 & HasClock & HasLogger & LogStorage
export type OperatorLogFailure = OpenFailure | RecordUnreadable

const KEY_BYTES = 32

/** The key is derived, because an older release that opens the data folder drops secrets that it does not know. */
export const operatorMacKey = (primitives: Pick<Primitives, 'hkdfSha256'>, { logMacKey }: ControllerKeys): Uint8Array =>
  primitives.hkdfSha256(fromBase64(logMacKey), new Uint8Array(0), utf8Bytes('hsmlab operator log'), KEY_BYTES)

const timeOf = (record: SalvagedRecord | undefined): number | undefined => {
  const fact = record?.sound === true ? operatorFacts.decode(record.payload) : undefined
  return fact === undefined || E.isLeft(fact) ? undefined : fact.right.at
}

/** The new log has the record of the loss before it replaces the old log, so a crash cannot hide the loss. */
const rebuild = async (
  env: OperatorLogEnv & Readonly<{ replacement: DiskReplacement }>,
  owner: LogOwner,
  damage: OperatorLogFailure,
): Promise<E.Either<OpenFailure | AppendRefusal, void>> => {
  const salvaged = await salvageLog(env, owner)
  if (E.isLeft(salvaged)) return salvaged
  const begun = await env.replacement.begin()
  if (E.isLeft(begun)) return begun
  const { records, lost, isLossUnknown } = salvaged.right
  const at = env.clock.wallMicros()
  const placeholder = operatorFacts.encode({ at: 0, event: { type: 'RecordLost' } })
  const payloads = records.map((record) => (record.sound ? record.payload : placeholder))
  const firstLost = lost === 0 ? records.length : records.findIndex(({ sound }) => !sound)
  const after = isLossUnknown ? undefined : records[records.findLastIndex(({ sound }) => !sound) + 1]
  const event: OperatorEvent = {
    type: 'RecordsLost',
    why: `${describeOpenFailure(damage, OPERATOR_LOG)} ${isLossUnknown ? LOSS_UNKNOWN : `(${countText(lost, 'record')} lost)`}`,
    fromMicros: timeOf(records[firstLost - 1]) ?? 0,
    toMicros: timeOf(after) ?? at,
    keptIn: damage._tag === 'StoreMissing' ? '' : begun.right.keptIn,
  }
  if (lost > 0 || isLossUnknown) payloads.push(operatorFacts.encode({ at, event }))
  const written = await writeLog({ ...env, disk: begun.right.disk }, owner, payloads)
  return E.isLeft(written) ? written : env.replacement.finish()
}

/**
 * Opens the operator's log. A damaged log is rebuilt from its intact records, plus a record of the loss. `readsAll` verifies from the first
 * record instead of the newest snapshot.
 */
export const openOperatorLog = async (
  env: OperatorLogEnv,
  macKey: Uint8Array,
  readsAll = false,
): Promise<E.Either<OperatorLogFailure, OperatorLog>> => {
  const { clock, logger, replacement } = env
  const owner = { identity: OPERATOR_LOG, macKey }
  const fold = { ...journalFold(HISTORY_ENTRIES_MAX), ...(readsAll && { snapshots: undefined }) }
  const options = { ...owner, fold, now: clock.wallMicros }
  const opened = await openStateLog(env, options)
  if (E.isRight(opened) || replacement === undefined || !isDamage(opened.left)) return opened
  const rebuilt = await rebuild({ ...env, replacement }, owner, opened.left)
  const outcome = E.isLeft(rebuilt) ? `cannot be rebuilt (${rebuilt.left._tag})` : 'was rebuilt'
  logger.log('error', `the operator's log was damaged, and ${outcome}`, {
    why: describeOpenFailure(opened.left, OPERATOR_LOG),
  })
  return E.isLeft(rebuilt) ? opened : openStateLog({ ...env, create: false }, options)
}
