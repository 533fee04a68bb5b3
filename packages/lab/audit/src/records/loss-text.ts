import { isoTime } from '@hsmlab/base'
import {
  type CallLoss,
  type HostLoss,
  type InstanceStatus,
  type LogProblem,
  type LogRepair,
  missingRecordsText,
} from '@hsmlab/operator-api'
import { auditDamageText, type AuditGap, auditGapText, type AuditRepair } from '@hsmlab/protocol'
import type { RegionClock } from '../replay/when.ts'

/** Describes a loss of CloudTrail events, with its cause and the time when it was detected. */
export const callLossText = ({ atMicros, why, batches, fromMicros, toMicros, keptIn }: CallLoss): string => {
  const period =
    fromMicros === 0 ? `before ${isoTime(toMicros)}` : `between ${isoTime(fromMicros)} and ${isoTime(toMicros)}`
  const count = batches === 1 ? '1 batch' : `${batches} batches`
  const what =
    batches === 0
      ? `may have lost records of calls ${period}`
      : `has lost records of calls ${period} (at least ${count})`
  const kept = keptIn === '' ? [] : [`  The damaged log is kept in ${keptIn}`]
  return [`CloudTrail ${what}.`, `  Noticed at ${isoTime(atMicros)}. ${why}`, ...kept].join('\n')
}

export const repairText = (repair: AuditRepair): string =>
  [
    `The audit log was damaged and rebuilt at ${isoTime(repair.atMicros)}. ${repair.why}`,
    `  Damaged: ${auditDamageText(repair)}. hsmlab asked the HSMs to resend their records.`,
    ...(repair.keptIn === '' ? [] : [`  The damaged log is kept in ${repair.keptIn}`]),
  ].join('\n')

export const auditLostTexts = (lost: ReadonlyArray<AuditGap>): ReadonlyArray<string> =>
  lost.length === 0 ? [] : [`Audit records lost in a damaged log: ${lost.map(auditGapText).join(', ')}`]

const LOSS_UNKNOWN = 'The total loss is unknown: without an intact head file, the newest records may be missing.'

const records = (count: number): string => (count === 1 ? '1 record' : `${count} records`)

/** Describes the data that a repair discards. */
export const repairLossText = (repair: Omit<LogRepair, 'atMicros' | 'keptIn'>): string => {
  const { isReset, lost, dropped, isLossUnknown = false, isStateKept = false } = repair
  const atLeast = isLossUnknown ? 'at least ' : ''
  if (isReset) return `Given up: ${atLeast}${records(lost + dropped)}.`
  const needing = dropped === 0 ? '' : `, and ${records(dropped)} that cannot do without them`
  const known = lost + dropped === 0 ? [] : [`Lost: ${atLeast}${records(lost)}${needing}.`]
  const covered = isStateKept ? ['A snapshot has their effect, so only the history lacks them.'] : []
  return [...known, ...covered, ...(isLossUnknown ? [LOSS_UNKNOWN] : [])].join(' ') || 'No record is lost.'
}

export const logRepairText = (repair: LogRepair): string =>
  [
    `The log of ${repair.log} was ${repair.isReset ? 'reset' : 'repaired'} at ${isoTime(repair.atMicros)}. ${repair.why}`,
    `  ${repairLossText(repair)} The old log is kept in ${repair.keptIn}`,
  ].join('\n')

const OPERATOR_FIX =
  '\n  The operator runs on this copy. Repeat each hsmlab forget since the backup, and check that the other services have their current data.'

export const hostLossText = ({ atMicros, service, kind, missing, lastSeenMicros, keptIn }: HostLoss): string => {
  const at = isoTime(atMicros)
  const upTo = lastSeenMicros === undefined ? '' : `, written up to ${isoTime(lastSeenMicros)}`
  const lost =
    missing.length === 0
      ? 'It is unknown whether records were lost.'
      : `Lost: at least ${missingRecordsText(missing)}${upTo}.`
  switch (kind) {
    case 'restored':
      return `The data folder of ${service} was restored from an older copy at ${at}.\n  ${lost}${service === 'operator' ? OPERATOR_FIX : ''}`
    case 'forgotten':
      if (service.startsWith('client-proxy'))
        return `${service} was forgotten at ${at}: its counts of key uses are lost, with its reads in the clear.`
      return service === 'audit-sink'
        ? `The host of ${service} was given up at ${at}.\n  Its log is rebuilt from the HSMs. Records of HSMs that no longer exist are lost.`
        : `The host of ${service} was given up at ${at}, and the service has started without its data.\n  ${lost}`
    case 'superseded':
      return `The operator's restored folder had an outdated copy of ${service}, which the joined service replaced at ${at}.\n  Changes made to that copy since the restore are lost. It is kept in ${keptIn ?? ''}`
  }
}

/** The controller stops when its log is damaged. The clusters are then unknown. */
export const isControllerStopped = ({ logProblems = [] }: InstanceStatus): boolean =>
  logProblems.some(({ log, kind }) => log === 'controller' && kind === 'damaged')

/** A full disk is reported only once, even if it affects several logs. */
const problemTexts = (problems: ReadonlyArray<LogProblem>): ReadonlyArray<string> => {
  const full = problems.filter(({ kind }) => kind === 'disk-full').map(({ log }) => log)
  const disk = `The disk is full. These logs cannot be written: ${full.join(', ')}.\n  Reads go on. Make room on the disk, or delete objects, volumes or databases.`
  return [
    ...problems.filter(({ kind }) => kind !== 'disk-full').map(({ message }) => message),
    ...(full.length === 0 ? [] : [disk]),
  ]
}

type MachineLosses = Readonly<{
  auditRepairs?: ReadonlyArray<AuditRepair> | undefined
  hostLosses?: ReadonlyArray<HostLoss> | undefined
}>

/** Converts the losses that are stored with the machine's time to the Region's time. */
export const lossesInRegion = (
  { auditRepairs = [], hostLosses = [] }: MachineLosses,
  { fromMachine }: Pick<RegionClock, 'fromMachine'>,
): Readonly<{ auditRepairs: ReadonlyArray<AuditRepair>; hostLosses: ReadonlyArray<HostLoss> }> => ({
  auditRepairs: auditRepairs.map((repair) => ({ ...repair, atMicros: fromMachine(repair.atMicros) })),
  hostLosses: hostLosses.map((loss) => ({
    ...loss,
    atMicros: fromMachine(loss.atMicros),
    ...(loss.lastSeenMicros !== undefined && { lastSeenMicros: fromMachine(loss.lastSeenMicros) }),
  })),
})

/** One paragraph for each log problem, data loss and repair. `up` and `status` print them. */
export const lossTexts = ({
  auditLost = [],
  auditRepairs = [],
  callsLost = [],
  hostLosses = [],
  logProblems = [],
  logRepairs = [],
}: InstanceStatus): ReadonlyArray<string> => [
  ...problemTexts(logProblems),
  ...logRepairs.map(logRepairText),
  ...hostLosses.map(hostLossText),
  ...auditRepairs.map((repair) => `${repairText(repair)}\n  To see whether all is back: hsmlab audit verify`),
  ...auditLostTexts(auditLost),
  ...callsLost.map(callLossText),
]
