import * as E from 'fp-ts/lib/Either.js'
import { isRemote, type InstanceAddress } from '@hsmlab/adapter-node/local'
import type { AsyncResult, AuditGap, AuditRepair, HostLoss, LogRepair } from '@hsmlab/protocol/local'
import { type Progress, withProgress } from '../logs/progress.ts'
import { withAllLogs } from '../open/with-logs.ts'
import { isDamage } from '../problem.ts'
import type { BrokenLog } from '../replay/departures.ts'
import { timeMovesIn } from '../replay/moment.ts'
import { regionClock } from '../replay/when.ts'
import { areRecovered, hostLossesOf } from './host-losses.ts'
import { keptAudit } from './kept-audit.ts'
import { lossesInRegion } from './loss-text.ts'
import { lostOfDeparted } from './lost-of-departed.ts'
import type { KeptAudit } from './stored-audit.ts'
import { type AuditVerdict, isIntact, auditVerdicts } from './verdicts.ts'
import { type FilesVerdict, type OnFilesProgress, verifyServedFiles, verifyStoredFiles } from './verify-files.ts'
import { type RegionVerdicts, verifyRegion } from './verify-region.ts'

/**
 * `sound` is true if nothing is missing, altered or forged on any HSM, in the region's logs or in their files, and no history was ever
 * lost. `repairs` lists when the audit log was damaged and rebuilt. `auditLost` lists the records that HSMs could not resend afterwards.
 */
export type AuditReport = RegionVerdicts &
  Readonly<{
    sound: boolean
    hsms: ReadonlyArray<AuditVerdict>
    repairs: ReadonlyArray<AuditRepair>
    auditLost: ReadonlyArray<AuditGap>
    /** Logs that `hsmlab repair` has replaced. Omitted if there are none. */
    logRepairs?: ReadonlyArray<LogRepair>
    /** Data that was lost with hosts. Omitted if there is none. */
    hostLosses?: ReadonlyArray<HostLoss>
    /** Logs whose services are unreachable. If there are any, `sound` is false. */
    unreached?: ReadonlyArray<BrokenLog>
    /** Unreachable services whose logs were checked in the data folder instead. */
    readFromFolder?: ReadonlyArray<string>
    /** Why the audit log of a stopped instance cannot be read. `hsms` is then empty. */
    auditDamage?: string
    objects?: FilesVerdict | undefined
    blocks?: FilesVerdict | undefined
  }>

const NO_AUDIT: KeptAudit = { records: [], heads: [], forked: [], repairs: [] }

/**
 * Checks the audit records of a data folder against their hash chain and against the heads that the HSMs signed, the logs of the
 * region, and the files of objects and blocks. With `'logs only'` in place of a listener for their progress, the files are not read.
 */
export const verifyAudit = async (
  instance: InstanceAddress,
  onProgress: OnFilesProgress | 'logs only' = () => undefined,
  progress?: Progress,
): AsyncResult<AuditReport> => {
  const read = await keptAudit(instance, progress)
  const auditDamage = E.isLeft(read) && isDamage(read.left) ? read.left.message : undefined
  const kept = auditDamage === undefined ? read : E.right(NO_AUDIT)
  if (E.isLeft(kept)) return kept
  const hsms = auditVerdicts(kept.right)
  return withAllLogs(instance, async (logs, control) => {
    const filesOf = async (name: string): AsyncResult<FilesVerdict | undefined> => {
      if (onProgress === 'logs only') return E.right(undefined)
      const source = logs.sources.find(({ log, absent }) => log === name && absent === undefined)
      if (source?.live !== undefined && control !== undefined) return verifyServedFiles(control, name, onProgress)
      return E.right(
        source === undefined || isRemote(instance) ? undefined : await verifyStoredFiles(instance, source, onProgress),
      )
    }
    const clock = regionClock(await timeMovesIn(logs))
    const { verdicts: region, logRepairs } = await verifyRegion(withProgress(logs, progress), clock)
    const files = E.sequenceArray([await filesOf('s3'), await filesOf('ebs')])
    if (E.isLeft(files)) return files
    const [objects, blocks] = files.right
    const unreached = logs.sources.flatMap(({ log, absent }) => (absent === undefined ? [] : [{ log, ...absent }]))
    const auditLost = await lostOfDeparted(logs, kept.right)
    const hostLosses = await hostLossesOf(instance)
    if (E.isLeft(hostLosses)) return hostLosses
    const losses = lossesInRegion({ auditRepairs: kept.right.repairs, hostLosses: hostLosses.right }, clock)
    const sound =
      (await areRecovered(logs, hostLosses.right)) &&
      auditDamage === undefined &&
      unreached.length === 0 &&
      hsms.every(isIntact) &&
      auditLost.length === 0 &&
      logRepairs.length === 0 &&
      Object.values(region).every(({ damage, unread, losses }) => (damage ?? unread ?? losses) === undefined) &&
      [objects, blocks].every((verdict) => verdict === undefined || verdict.flaws.length === 0)
    return E.right({
      sound,
      hsms,
      ...region,
      objects,
      blocks,
      repairs: losses.auditRepairs,
      auditLost,
      ...(auditDamage !== undefined && { auditDamage }),
      ...(unreached.length > 0 && { unreached }),
      ...(logs.readFromFolder !== undefined && { readFromFolder: logs.readFromFolder }),
      ...(hostLosses.right.length > 0 && { hostLosses: losses.hostLosses }),
      ...(logRepairs.length > 0 && { logRepairs }),
    })
  })
}
