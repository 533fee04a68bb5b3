import * as E from 'fp-ts/lib/Either.js'
import { isRemote, type InstanceAddress } from '@hsmlab/adapter-node/local'
import type { AsyncResult, BackupCheck, HostLoss, LogRepair, Problem } from '@hsmlab/operator-api'
import type { AuditGap, AuditRepair } from '@hsmlab/protocol'
import { SINK_LOG } from '../logs/log-identity.ts'
import type { Logs, OpenFiles } from '../logs/log-source.ts'
import { type Progress, withProgress } from '../logs/progress.ts'
import { withAllLogs } from '../open/with-logs.ts'
import { isDamage } from '../problem.ts'
import type { BrokenLog } from '../replay/departures.ts'
import { timeMovesIn } from '../replay/moment.ts'
import { regionClock } from '../replay/when.ts'
import { evidenceItems, worstState } from './evidence-items.ts'
import { areRecovered } from './host-losses.ts'
import { type AuditResults, checkedAudit } from './kept-audit.ts'
import { lossesInRegion } from './loss-text.ts'
import { lostOfDeparted } from './lost-of-departed.ts'
import type { AuditVerdict } from './verdicts.ts'
import { type FilesVerdict, type OnFilesProgress, verifyServedFiles, verifyStoredFiles } from './verify-files.ts'
import { type HsmLogVerdict, type HsmPass, verifyHsmLogs } from './verify-hsm-logs.ts'
import { type RegionVerdicts, verifyRegion } from './verify-region.ts'

/**
 * `sound` is true if nothing is missing, altered or forged in any log, backup or file, and no history was ever
 * lost. `repairs` lists when the audit log was damaged and rebuilt. `auditLost` lists the records that HSMs could not resend afterwards.
 */
export type AuditReport = RegionVerdicts &
  Readonly<{
    sound: boolean
    /** The audit sink's records of each HSM. */
    hsms: ReadonlyArray<AuditVerdict>
    hsmLogs: ReadonlyArray<HsmLogVerdict>
    backups: BackupCheck | Readonly<{ unread: string }>
    repairs: ReadonlyArray<AuditRepair>
    auditLost: ReadonlyArray<AuditGap>
    /** Logs that `hsmlab repair` has replaced. Omitted if there are none. */
    logRepairs?: ReadonlyArray<LogRepair>
    /** Data that was lost with hosts. Omitted if there is none. */
    hostLosses?: ReadonlyArray<HostLoss>
    /** Set if the remaining logs lack data because of `hostLosses`. */
    isHostDataLost?: true
    /** Logs whose services are unreachable. If there are any, `sound` is false. */
    unreached?: ReadonlyArray<BrokenLog>
    /** Unreachable services whose logs were checked in the data folder instead. */
    readFromFolder?: ReadonlyArray<string>
    /** Why the audit log of a stopped instance cannot be read. `hsms` is then empty. */
    auditDamage?: string
    /** For a running instance whose services have sent no damaged record. */
    openFiles?: OpenFiles
    objects?: FilesVerdict | undefined
    blocks?: FilesVerdict | undefined
  }>

const NO_AUDIT: AuditResults = { heads: [], forked: [], repairs: [], verdicts: [], ends: new Map(), lastMicros: 0 }

const backupsOf = async ({ verifyBackups }: Logs): Promise<AuditReport['backups']> => {
  const checked = (await verifyBackups?.()) ?? E.left({ message: 'Only the logs are available.' })
  return E.isLeft(checked) ? { unread: checked.left.message } : checked.right
}

/**
 * The one check of whether the evidence is whole: the audit sink's records, each HSM's own log, the logs of the other services, and the
 * backups. `audit` must have been read before the cut of `logs`. A caller that has already read the HSMs' logs gives that `pass`.
 * Fails if the list of lost hosts is unreadable.
 */
export const verifyEvidence = async (
  logs: Logs,
  audit: E.Either<Problem, AuditResults>,
  { pass, ...files }: Pick<AuditReport, 'objects' | 'blocks'> & Readonly<{ pass?: HsmPass }> = {},
): AsyncResult<AuditReport> => {
  const { hostLosses = E.right([]), readFromFolder } = logs
  if (E.isLeft(hostLosses)) return hostLosses
  const kept = E.isRight(audit) ? audit.right : NO_AUDIT
  const clock = regionClock(await timeMovesIn(logs))
  const { verdicts: region, logRepairs } = await verifyRegion(logs, clock, kept.lastMicros)
  const unreached = logs.sources.flatMap(({ log, absent }) => (absent === undefined ? [] : [{ log, ...absent }]))
  if (E.isLeft(audit) && !isDamage(audit.left)) unreached.push({ log: SINK_LOG, ...audit.left })
  const losses = lossesInRegion({ auditRepairs: kept.repairs, hostLosses: hostLosses.right }, clock)
  const results: Omit<AuditReport, 'sound'> = {
    hsms: kept.verdicts,
    hsmLogs: await verifyHsmLogs(logs, kept, pass),
    backups: await backupsOf(logs),
    ...region,
    ...files,
    repairs: losses.auditRepairs,
    auditLost: await lostOfDeparted(logs, kept),
    ...(E.isLeft(audit) && isDamage(audit.left) && { auditDamage: audit.left.message }),
    ...(unreached.length > 0 && { unreached }),
    ...(readFromFolder !== undefined && { readFromFolder }),
    ...(hostLosses.right.length > 0 && { hostLosses: losses.hostLosses }),
    ...(!(await areRecovered(logs, hostLosses.right)) && { isHostDataLost: true }),
    ...(logRepairs.length > 0 && { logRepairs }),
  }
  const isDamaged = worstState(evidenceItems(results)) === 'damaged'
  const openFiles = isDamaged ? undefined : await logs.inspectOpenFiles?.()
  const all = { ...results, ...(openFiles && { openFiles }) }
  return E.right({ sound: worstState(evidenceItems(all)) === 'intact', ...all })
}

/** Implements `hsmlab audit verify`: `verifyEvidence`, and the files of objects and blocks. Fails if there is no instance to read. */
export const verifyAudit = async (
  instance: InstanceAddress,
  onProgress: OnFilesProgress = () => undefined,
  progress?: Progress,
): AsyncResult<AuditReport> => {
  const audit = await checkedAudit(instance, progress)
  return withAllLogs(instance, async (logs, control) => {
    const filesOf = async (name: string): AsyncResult<FilesVerdict | undefined> => {
      const source = logs.sources.find(({ log, absent }) => log === name && absent === undefined)
      if (source?.live !== undefined && control !== undefined) return verifyServedFiles(control, name, onProgress)
      return E.right(
        source === undefined || isRemote(instance) ? undefined : await verifyStoredFiles(instance, source, onProgress),
      )
    }
    const files = E.sequenceArray([await filesOf('s3'), await filesOf('ebs')])
    if (E.isLeft(files)) return files
    const [objects, blocks] = files.right
    return verifyEvidence(withProgress(logs, progress), audit, { objects, blocks })
  })
}
