import { SingleBar } from 'cli-progress'
import * as E from 'fp-ts/lib/Either.js'
import type { ProductAddress } from '@hsmlab/adapter-node/local'
import {
  auditRecords,
  auditReportText,
  type AuditSelection,
  followAudit,
  type Period,
  verifyAudit,
} from '@hsmlab/inspect'
import type { Problem } from '@hsmlab/protocol/local'
import { EXIT, type ExitCode, type Outcome, commandResult } from '../outcome.ts'
import type { HsmlabIo } from '../program/context.ts'
import { auditPrinter } from './print.ts'

export type AuditOutput = Readonly<{ print: (text: string) => void; json: boolean }>

type Ended = Promise<E.Either<Problem, ExitCode>>

/** Implements `hsmlab audit show`. */
export const auditShow = async (
  product: ProductAddress,
  selection: AuditSelection,
  period: Period,
  { print, json }: AuditOutput,
): Ended => {
  const records = await auditRecords(product, selection, period)
  if (E.isLeft(records)) return records
  records.right.forEach(auditPrinter(print, json, selection.hsmId !== undefined))
  return E.right(EXIT.done)
}

/** Implements `hsmlab audit tail`, which runs until Ctrl-C or until the instance stops. */
export const auditTail = async (
  product: ProductAddress,
  selection: AuditSelection,
  period: Period,
  newest: number,
  { print, json }: AuditOutput,
  onInterrupt: (run: () => void) => void,
): Ended => {
  const see = auditPrinter(print, json, selection.hsmId !== undefined)
  const followed = await followAudit(product, selection, { newest, period, see, onFollowing: onInterrupt })
  return E.isLeft(followed) ? followed : E.right(EXIT.done)
}

/** Implements `hsmlab audit verify`. If `errors` is a terminal, it shows a progress bar while files are read. */
export const auditVerify = async (product: ProductAddress, errors: HsmlabIo['errors']): Promise<Outcome> => {
  const bar = new SingleBar({ stream: errors, format: '{what} {bar} {value}/{total} files', clearOnComplete: true })
  const report = await verifyAudit(product, (what, done, total) => {
    if (done === 1) bar.start(total, 0, { what })
    if (done === total) bar.stop()
    else bar.update(done)
  })
  if (E.isLeft(report)) return report
  const { repairs, auditLost, ...verdicts } = report.right
  const json = { ...verdicts, ...(repairs.length > 0 && { repairs }), ...(auditLost.length > 0 && { auditLost }) }
  return E.right(commandResult(json, auditReportText(report.right), verdicts.sound ? EXIT.done : EXIT.differs))
}
