import * as E from 'fp-ts/lib/Either.js'
import { type AuditRepair, type LogOfRegion, LOGS_OF_REGION } from '@hsmlab/protocol/local'
import type { LogSource } from '../logs/log-source.ts'
import { withAllLogs } from '../logs/with-logs.ts'
import type { Answer } from '../problem.ts'
import { type AuditVerdict, isSound, judgeAudit } from './judge.ts'
import { keptAudit } from './kept-audit.ts'

/** The result for a log of the region. `damage`: the damage that was found. `unread`: why it cannot be read at the moment. */
export type LogVerdict = Readonly<{ records: number; damage?: string; unread?: string }>

/**
 * `sound`: nothing is missing, altered or forged on any HSM or in the logs of the region. `repairs`: when the audit log was damaged and
 * rebuilt.
 */
export type AuditReport = Judged &
  Readonly<{ sound: boolean; hsms: ReadonlyArray<AuditVerdict>; repairs: ReadonlyArray<AuditRepair> }>

/** Data folders of earlier versions lack some of these logs. */
type Judged = Readonly<Partial<Record<LogOfRegion, LogVerdict>>>

/** Other problems may pass: a disk that is full, a service that is starting. */
const DAMAGE = /Damaged$|^Log(RolledBack|Missing|Foreign)$/

const judge = async ({ read }: LogSource): Promise<LogVerdict> => {
  let records = 0
  const done = await read(undefined, () => {
    records += 1
    return true
  })
  if (E.isRight(done)) return { records }
  const { code, message } = done.left
  return DAMAGE.test(code) ? { records, damage: message } : { records, unread: message }
}

/** Reads the region's logs. Their hash chains and MACs are checked on the way. A log that nobody shows is left out. */
const judgeRegion = async (dataDirectory: string): Promise<Judged> => {
  const judged = await withAllLogs(dataDirectory, async ({ sources }) => {
    const verdicts: Array<readonly [string, LogVerdict]> = []
    for (const name of LOGS_OF_REGION) {
      const source = sources.find(({ log }) => log === name)
      if (source !== undefined) verdicts.push([name, await judge(source)])
    }
    return E.right(Object.fromEntries(verdicts))
  })
  return E.isRight(judged) ? judged.right : {}
}

/**
 * Checks the audit records of a data folder against their hash chain and against the heads that the HSMs signed, and the
 * logs of the region.
 */
export const verifyAudit = async (dataDirectory: string): Answer<AuditReport> => {
  const kept = await keptAudit(dataDirectory)
  if (E.isLeft(kept)) return kept
  const { records, heads, repairs } = kept.right
  const hsms = judgeAudit(records, heads)
  const logs = await judgeRegion(dataDirectory)
  const sound = hsms.every(isSound) && Object.values(logs).every(({ damage }) => damage === undefined)
  return E.right({ sound, hsms, ...logs, repairs })
}
