import { existsSync, statSync } from 'node:fs'
import * as E from 'fp-ts/lib/Either.js'
import type { InstanceAddress } from '@hsmlab/adapter-node/local'
import {
  auditClockGaps,
  auditRecords,
  auditReportText,
  type AuditSelection,
  evidenceItems,
  evidenceVerdict,
  followAudit,
  gapNotes,
  type Period,
  spanText,
  verifyAudit,
} from '@hsmlab/audit'
import type { Problem } from '@hsmlab/operator-api'
import { movedClock, withClockNote } from '../moved-clock.ts'
import { EXIT, type ExitCode, type Outcome, commandResult, withVerdict } from '../outcome.ts'
import type { HsmlabIo } from '../program/context.ts'
import { progressBar } from '../progress-bar.ts'
import { hasResets, warnOfResets, withResets } from '../with-resets.ts'
import { auditPrinter } from './print.ts'
import { whileReading } from './reading.ts'

export type AuditOutput = Readonly<{ print: (text: string) => void; warn: (text: string) => void; json: boolean }>

type ExitResult = Promise<E.Either<Problem, ExitCode>>

/** CloudHSM's format stays as the HSMs signed it, so its times differ from those of all other commands. */
const warnOfClock = async (instance: InstanceAddress, warn: AuditOutput['warn']): Promise<void> => {
  const span = spanText((await movedClock(instance)).json.aheadMicros ?? 0)
  if (span === '') return
  warn(
    `The clock was moved forward by ${span} (hsmlab clock forward). These records keep this machine's time, and --from and --to accept it in their form.`,
  )
}

/** Implements `hsmlab audit show`. */
export const auditShow = async (
  instance: InstanceAddress,
  selection: AuditSelection,
  period: Period,
  { print, warn, json }: AuditOutput,
  errors: HsmlabIo['errors'],
): ExitResult => {
  const records = await whileReading(errors, (progress) => auditRecords(instance, selection, period, progress))
  if (E.isLeft(records)) return records
  records.right.forEach(auditPrinter(print, json, selection.hsmId !== undefined))
  const gaps = await auditClockGaps(instance, period, records.right)
  if (E.isLeft(gaps)) warn(`It is unknown whether a clock was changed. ${gaps.left.message}`)
  else gapNotes({ gaps: gaps.right }).forEach(warn)
  await warnOfClock(instance, warn)
  await warnOfResets(instance, warn)
  return E.right(EXIT.done)
}

/** Implements `hsmlab audit tail`, which runs until Ctrl-C or until the instance stops. */
export const auditTail = async (
  instance: InstanceAddress,
  selection: AuditSelection,
  period: Period,
  newest: number,
  { print, warn, json }: AuditOutput,
  onInterrupt: (run: () => void) => void,
): ExitResult => {
  if (typeof instance === 'string' && existsSync(instance) && statSync(instance).isFile()) {
    const message = `${instance} is a file, and only a running instance can be followed. To read a saved state: hsmlab audit show`
    return E.left({ code: 'InvalidArgument', message })
  }
  await warnOfClock(instance, warn)
  await warnOfResets(instance, warn)
  const see = auditPrinter(print, json, selection.hsmId !== undefined)
  const followed = await followAudit(instance, selection, { newest, period, see, onFollowing: onInterrupt })
  return E.isLeft(followed) ? followed : E.right(EXIT.done)
}

/** Implements `hsmlab audit verify`. If `errors` is a terminal, it shows a progress bar while files are read. */
export const auditVerify = async (
  instance: InstanceAddress,
  errors: HsmlabIo['errors'],
  isBrief: boolean,
): Promise<Outcome> => {
  const bar = progressBar(errors, '{text} {bar} {value}/{total} files')
  const showFiles = (what: string, done: number, total: number): void =>
    done === total ? bar.hide() : bar.show(done, total, what)
  const report = await whileReading(errors, (progress) => verifyAudit(instance, showFiles, progress)).finally(bar.stop)
  if (E.isLeft(report)) return report
  const { repairs, auditLost, ...verdicts } = report.right
  const json = { ...verdicts, ...(repairs.length > 0 && { repairs }), ...(auditLost.length > 0 && { auditLost }) }
  const exit = verdicts.sound ? EXIT.done : EXIT.differs
  const outcome = await withResets(instance, E.right(commandResult(json, auditReportText(report.right, isBrief), exit)))
  // Only gaps, losses and repairs have times.
  const hasGaps = evidenceItems(report.right).some(({ gaps }) => gaps !== undefined)
  const dated =
    verdicts.sound && !hasGaps && repairs.length === 0 && verdicts.hostLosses === undefined
      ? outcome
      : withClockNote(outcome, await movedClock(instance))
  return withVerdict(dated, evidenceVerdict(report.right, await hasResets(instance)), isBrief)
}
