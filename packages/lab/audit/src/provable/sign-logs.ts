import * as E from 'fp-ts/lib/Either.js'
import { HsmIdCodec } from '@hsmlab/domain'
import type { AsyncResult, Problem } from '@hsmlab/operator-api'
import { OTHER_PROVABLE_LOGS } from '../keys/reference.ts'
import { namingOriginals } from '../logs/original-paths.ts'
import { type Progress, withProgress } from '../logs/progress.ts'
import { withRunningOrStopped } from '../logs/running-or-stopped.ts'
import { withAllLogs } from '../open/with-logs.ts'
import { type CheckedAudit, checkedAudit } from '../records/kept-audit.ts'
import { logKey } from './log-key.ts'
import { changeLogs, hsmLogs, otherLogs, type ProvableLog } from './provable-logs.ts'
import {
  earlierCheckpoints,
  provableFolder,
  publish,
  type PublishedLog,
  publishKeys,
  type PublishOptions,
  resetCount,
} from './publish.ts'

/** The new checkpoint of a log, or why there is none. */
export type SigningResult = Pick<ProvableLog, 'name' | 'findings'> &
  Readonly<{ published: E.Either<Problem, PublishedLog> }>

export type SignOptions = Readonly<{
  /** The logs to sign, each with the entries to keep. The default is all logs. */
  only?: ReadonlyMap<string, ReadonlySet<number>> | undefined
  /** Exports all entries to this folder. Without it, only the folder of a running instance keeps the checkpoints. */
  exportTo?: string | undefined
  /** Signs only the HSMs' audit logs, as this function reads them. They must be newer than the stored checkpoints. */
  onlyAudit?: () => AsyncResult<CheckedAudit>
  progress?: Progress | undefined
}>

/** Signs checkpoints of these logs, and writes the keys that verify them. */
const signEach = async (
  dataDirectory: string,
  logs: ReadonlyArray<ProvableLog>,
  earlier: Pick<PublishOptions, 'target' | 'checkpoints' | 'inTarget' | 'resets'>,
  { only, exportTo, mayWrite }: SignOptions & Readonly<{ mayWrite: boolean }>,
): AsyncResult<ReadonlyArray<SigningResult>> => {
  const { target } = earlier
  const exportsAll = exportTo !== undefined
  const key = await logKey(dataDirectory, mayWrite)
  if (E.isLeft(key)) return key
  const signed: SigningResult[] = []
  for (const log of logs.filter(({ name }) => only?.has(name) ?? true)) {
    const { name, findings } = log
    signed.push({
      name,
      findings,
      published: namingOriginals(
        await publish(dataDirectory, key.right, log, { ...earlier, wanted: only?.get(name), exportsAll }),
      ),
    })
  }
  if (target === undefined) return E.right(signed)
  const written = await publishKeys(target, key.right, [...logs.map(({ name }) => name), ...OTHER_PROVABLE_LOGS])
  return E.isLeft(written) ? written : E.right(signed)
}

/** Like `signEach`, for the logs of a running or stopped instance. Logs that do not exist are omitted from the results. */
export const signLogs = async (
  dataDirectory: string,
  options: SignOptions = {},
): AsyncResult<ReadonlyArray<SigningResult>> => {
  const resets = await resetCount(dataDirectory)
  if (E.isLeft(resets)) return resets
  const isRunning = await withRunningOrStopped(
    dataDirectory,
    async () => E.right(true),
    async () => E.right(false),
  )
  if (E.isLeft(isRunning)) return isRunning
  const own = provableFolder(dataDirectory)
  const { exportTo: target = isRunning.right ? own : undefined } = options
  const signing = { ...options, mayWrite: isRunning.right || target === own }
  const checkpoints = await earlierCheckpoints(own)
  if (E.isLeft(checkpoints)) return checkpoints
  const inTarget = target === undefined || target === own ? checkpoints : await earlierCheckpoints(target)
  if (E.isLeft(inTarget)) return inTarget
  const earlier = { target, checkpoints: checkpoints.right, inTarget: inTarget.right, resets: resets.right }
  const names = options.only && [...options.only.keys()]
  const kept =
    (names?.some(HsmIdCodec.is) ?? true)
      ? await (options.onlyAudit?.() ?? checkedAudit(dataDirectory, options.progress))
      : undefined
  if (kept !== undefined && E.isLeft(kept)) return kept
  const ofHsms = kept === undefined ? [] : hsmLogs(kept.right)
  if (options.onlyAudit !== undefined || names?.every(HsmIdCodec.is) === true)
    return signEach(dataDirectory, ofHsms, earlier, signing)
  return withAllLogs(dataDirectory, async (all) => {
    const logs = withProgress(all, options.progress)
    return signEach(
      dataDirectory,
      [...ofHsms, ...otherLogs(logs), ...(await changeLogs(logs, names))],
      earlier,
      signing,
    )
  })
}
