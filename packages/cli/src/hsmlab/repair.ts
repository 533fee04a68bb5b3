import * as E from 'fp-ts/lib/Either.js'
import { composeCommandOf, systemErrorMessage } from '@hsmlab/adapter-node/local'
import { repairLossText } from '@hsmlab/audit'
import {
  composeBackupProblem,
  isOperatorVolume,
  previewRepair,
  type RepairSummary,
  repairLogs,
  type RepairReport,
  startCommand,
} from '@hsmlab/instance'
import type { AsyncResult } from '@hsmlab/operator-api'
import { type Outcome, commandResult } from './outcome.ts'
import { type ChangeOptions, confirmed, refuse, whileStopped } from './while-stopped.ts'

const inVolumes = (folder: string): string => {
  const run = composeCommandOf(folder, 'run --rm instance')
  return `Each service has its logs in its own volume. Stop all with ${composeCommandOf(folder, 'down')}, and then repair that volume:
  AWS services: ${run} hsmlab repair --data /services/region
  controller:   ${run} hsmlab repair --data /services/controller --region-data /services/region
  key uses:     ${run} hsmlab repair key-uses --data /services/client-proxy --region-data /services/region`
}

export type RepairOptions = ChangeOptions &
  Readonly<{ log: string | undefined; isReset: boolean; regionDirectory?: string | undefined }>

const UNCHANGED = 'Nothing was changed.'
const LOST_CHANGES =
  'A lost record is a change that is undone: look at policies, disabled keys and deletions afterwards.'
const LOST_KEYS = 'What is encrypted under a lost key of KMS cannot be read again.'

const mayLose = ({ lost, dropped, isLossUnknown, isStateKept }: RepairReport): boolean =>
  (lost + dropped > 0 && isStateKept !== true) || isLossUnknown === true

const costText = (report: RepairReport): string =>
  `${repairLossText(report)} ${report.kept === undefined ? 'Its intact records are kept.' : `Kept: ${report.kept}.`}`

const planText = (planned: ReadonlyArray<RepairReport>): string =>
  [
    ...planned.map((report) => `${report.log}: ${report.why} ${costText(report)}`),
    ...(planned.some((report) => !report.isReset && report.kept !== undefined && mayLose(report))
      ? [LOST_CHANGES]
      : []),
    ...(planned.some((report) => report.log === 'kms' && mayLose(report)) ? [LOST_KEYS] : []),
  ].join('\n')

const resultText = ({ dataDirectory, log }: RepairOptions, { repaired, left }: RepairSummary): string => {
  const done = repaired.map(
    (report) =>
      `${report.isReset ? 'Reset' : 'Repaired'} ${report.log}. ${costText(report)}${report.keptIn === '' ? '' : `\n  The old log is kept in ${report.keptIn}`}`,
  )
  const others = left.map(
    (report) =>
      `${report.why} Its service starts from a snapshot with all its data, so the log was left as it is.\n  To give up the damaged records: hsmlab repair ${report.log}`,
  )
  const undamaged = log === undefined ? 'No log is damaged.' : `The log of ${log} is not damaged.`
  const next = `Start again with: ${startCommand(dataDirectory)}`
  return [...(done.length + others.length === 0 ? [undamaged] : []), ...done, ...others, next].join('\n')
}

/** Implements `hsmlab repair`: keeps the intact records of damaged logs, or resets one service. */
export const repair = async (options: RepairOptions): Promise<Outcome> => {
  if (isOperatorVolume(options.dataDirectory)) return refuse('KeptElsewhere', inVolumes(options.dataDirectory))
  const ofBackup = composeBackupProblem(options.regionDirectory ?? options.dataDirectory)
  if (ofBackup !== undefined) return E.left(ofBackup)
  const ask = (plan: string, declined: string): AsyncResult<void> =>
    confirmed(options, { question: `${plan}\nGo on?`, refusal: `${plan}\n${declined}`, declined })
  let accepted: string | undefined
  const beforeStop = async (runs: boolean): AsyncResult<void> => {
    if (!runs) return E.right(undefined)
    const preview = await previewRepair(options)
    if (E.isLeft(preview)) return preview
    if ('unknown' in preview.right)
      return ask(`The cost of the repair is unknown until hsmlab is stopped: ${preview.right.unknown}.`, UNCHANGED)
    accepted = planText(preview.right.planned)
    return accepted === '' ? E.right(undefined) : ask(accepted, UNCHANGED)
  }
  const change = async (wasRunning: boolean): Promise<Outcome> => {
    // The instance may have written further records before it stopped.
    const confirm = async (planned: ReadonlyArray<RepairReport>): AsyncResult<void> =>
      planText(planned) === accepted
        ? E.right(undefined)
        : ask(planText(planned), wasRunning ? 'No log was repaired.' : UNCHANGED)
    try {
      const done = await repairLogs({ ...options, confirm })
      return E.isLeft(done) ? done : E.right(commandResult(done.right, resultText(options, done.right)))
    } catch (cause) {
      return refuse('NotRepaired', `The repair was not finished: ${systemErrorMessage(cause)}`)
    }
  }
  return whileStopped(options, change, beforeStop)
}
