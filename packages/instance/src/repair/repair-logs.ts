/**
 * `hsmlab repair`: replaces the damaged logs of a stopped instance with new logs that contain their intact records.
 *
 * A service cannot just skip a damaged record at its start. That record may have disabled a key, which would then silently work again. So
 * the service stays stopped, a person decides (decision 18), and the loss must remain visible to an audit. The steps are:
 *
 * 1. `planRepair` verifies each log, and finds the records that can be kept. A log whose service still starts from a snapshot is skipped
 *    unless the user names it, because a repair would lose changes that the snapshot still has.
 * 2. `confirm` shows the user what would be lost. No log has been replaced up to here.
 * 3. `repairLog` writes the new log beside the old one. Its records are either renumbered, or keep their positions if a snapshot covers the
 *    gaps (`gapped`).
 * 4. It appends `LogRepaired` to the log of trails, in which CloudTrail keeps its settings and the known losses. That log is therefore
 *    repaired first, and the event of its own repair goes into its new copy.
 * 5. It puts the new log in place, and keeps the old files in the folder `keptIn`.
 *
 * Step 4 comes before step 5, so a crash can leave the record of a repair that did not finish, but never a repair without a record.
 *
 * CloudTrail's events, the key uses and the operator's log are exceptions. Their services repair these logs and record the losses, so this
 * file only opens them. HSMs are not repaired here: the controller replaces a damaged HSM.
 */

import { existsSync } from 'node:fs'
import { stat } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { headCopyPath, newestDamagedFolder, repairLevel } from '@hsmlab/adapter-leveldb'
import { opensslEngine, systemClock } from '@hsmlab/adapter-node'
import { lostLogsProblem } from '@hsmlab/adapter-node/local'
import { foreignKeysProblem } from '@hsmlab/audit'
import {
  CLOUDTRAIL,
  historyLengthKnown,
  openEvents,
  type Repair,
  type TrailEvent,
  type TrailState,
} from '@hsmlab/aws-cloudtrail'
import { openServiceLog, type ServiceEnv, type ServiceLog } from '@hsmlab/aws-kit'
import { invariant } from '@hsmlab/base'
import { KEY_USES_LOG, openUseLog } from '@hsmlab/client-proxy/key-uses'
import { CONTROLLER_LOG } from '@hsmlab/controller'
import { writeGappedLog, writeLog } from '@hsmlab/event-store'
import { openOperatorLog } from '@hsmlab/operator'
import { type LocalError, OPERATOR_LOG } from '@hsmlab/operator-api'
import type { Logger } from '@hsmlab/ports'
import { userFilesProblem } from '../data-folder/data-contents.ts'
import { contentsOf } from '../data-folder/own-files.ts'
import { giveTo } from './give-to.ts'
import { keepFiles } from './keep-files.ts'
import { logFailure, type PlannedRepair, planRepair } from './plan-repair.ts'
import { type StoredLog, storedLogs } from './stored-logs.ts'

type RepairResult<A> = Promise<E.Either<LocalError, A>>
type Env = Pick<ServiceEnv, 'clock' | 'logger' | 'engine' | 'rootKey' | 'now'>

/** One log in the result. `kept`: the records of the new log; left out for a log that its service repairs. */
export type RepairReport = Omit<Repair, 'keptIn'> & Readonly<{ kept?: number; keptIn?: string }>

export type RepairOptions = Readonly<{
  dataDirectory: string
  /** The region's data folder, if it differs from `dataDirectory`. */
  regionDirectory?: string | undefined
  /** The name of a log. The default is all logs that prevent their service from starting. */
  log: string | undefined
  /** Empties that log, damaged or not. */
  isReset: boolean
  /** Called before anything is changed. */
  confirm: (planned: ReadonlyArray<RepairReport>) => RepairResult<void>
}>

/** `left`: damaged logs that were skipped, because their services still start and the user did not name them. */
export type RepairSummary = Readonly<{ repaired: ReadonlyArray<RepairReport>; left: ReadonlyArray<RepairReport> }>

const SILENT: Logger = { log: () => undefined, with: () => SILENT }

const refuse = (code: string, message: string): E.Either<LocalError, never> => E.left({ code, message })

const reportOf = ({
  stored,
  why,
  isReset,
  lost,
  dropped,
  isLossUnknown,
  payloads,
  gapped,
}: PlannedRepair): RepairReport => ({
  log: stored.identity,
  why,
  isReset,
  lost,
  dropped,
  ...(isLossUnknown && { isLossUnknown }),
  ...(payloads && { kept: gapped?.records.size ?? payloads.length }),
  ...(gapped && { isStateKept: true }),
})

const withTrailLog = async <A>(
  env: Env,
  trails: StoredLog,
  use: (log: ServiceLog<TrailState, TrailEvent>) => RepairResult<A>,
): RepairResult<A> => {
  const log = await openServiceLog(CLOUDTRAIL, env, { ...trails, create: false })
  if (E.isLeft(log)) return logFailure(trails.identity, log.left)
  try {
    return await use(log.right)
  } finally {
    await log.right.close()
  }
}

/** These logs record their own losses, so the log of trails is not needed. */
const repairByOpening = async (env: Env, planned: PlannedRepair): RepairResult<RepairReport> => {
  const { stored } = planned
  const open = stored.identity === OPERATOR_LOG ? openOperatorLog : openUseLog
  const log = await open({ ...env, ...stored, primitives: env.engine, create: false }, stored.macKey, true)
  if (log._tag === 'Left') return logFailure(stored.identity, log.left)
  await log.right.close()
  return E.right({ ...reportOf(planned), keptIn: await newestDamagedFolder(stored.folder) })
}

/** The loss is recorded before the new log replaces the old one, so that no crash can hide it. */
const repairLog = async (env: Env, trails: StoredLog, planned: PlannedRepair): RepairResult<RepairReport> => {
  const { stored, payloads, gapped } = planned
  const { identity, replacement, folder, filesFolder } = stored
  if (identity === KEY_USES_LOG || identity === OPERATOR_LOG) return repairByOpening(env, planned)
  if (payloads === undefined) {
    return withTrailLog(env, trails, async (log) => {
      const options = { trails: log, lengthKnown: historyLengthKnown(log.state()), readsAll: true }
      const lossesBefore = log.state().losses.length
      const events = await openEvents(env, { ...stored, create: false }, options)
      if (E.isLeft(events)) return logFailure(identity, events.left)
      await events.right.close()
      // The log of trails may know of more batches than the head file.
      const { batches = 0 } = log.state().losses[lossesBefore] ?? {}
      return E.right({ ...reportOf(planned), lost: batches, keptIn: await newestDamagedFolder(folder) })
    })
  }
  const notWritten = refuse(
    'NotRepaired',
    `The repair of ${identity} cannot be written: is the disk full? Its log is as it was.`,
  )
  const begun = await replacement.begin()
  if (E.isLeft(begun)) return logFailure(identity, begun.left)
  const { disk, keptIn } = begun.right
  const { kept: _, ...repair } = reportOf(planned)
  const event = { type: 'LogRepaired', ...repair, keptIn } as const
  const recordRepair = (log: StoredLog): RepairResult<void> =>
    withTrailLog(env, log, async ({ submit }) =>
      E.isRight(await submit(() => E.right({ events: [event], reply: undefined }))) ? E.right(undefined) : notWritten,
    )
  const target = { disk, primitives: env.engine }
  const written = await (gapped === undefined
    ? writeLog(target, stored, payloads)
    : writeGappedLog(target, stored, gapped))
  if (E.isLeft(written)) return notWritten
  // The next start removes the files that the new log does not name.
  if (filesFolder !== undefined) await keepFiles(join(folder, filesFolder), join(keptIn, filesFolder))
  const recorded = await recordRepair(stored === trails ? { ...trails, disk } : trails)
  if (E.isLeft(recorded)) return recorded
  // A truncated backup fails its digest check when it is used.
  if (planned.repairsVault && stored.vault !== undefined) await repairLevel(stored.vault)
  const finished = await replacement.finish()
  return E.isLeft(finished) ? logFailure(identity, finished.left) : E.right({ ...reportOf(planned), keptIn })
}

/** A repair moves the folder `log` of each of these logs aside, and empties its folder `new`. */
export const repairProblem = (root: string, planned: ReadonlyArray<RepairReport>): LocalError | undefined =>
  userFilesProblem(
    root,
    planned.flatMap(({ log }) => ['log', 'new'].flatMap((name) => contentsOf(root, `${log}/${name}`).foreign)),
  )

/** Repairs those of `logs` that need it. They must include the log of trails. */
export const planAndRepair = async (
  env: Env,
  logs: ReadonlyArray<StoredLog>,
  options: RepairOptions,
): RepairResult<RepairSummary> => {
  const { dataDirectory, log: logName, isReset, confirm } = options
  invariant(!isReset || logName !== undefined, 'only a named log is emptied')
  const trails = logs.find(({ identity }) => identity === CLOUDTRAIL.name)
  if (trails === undefined)
    return refuse('NoTrailLog', `An older hsmlab made ${dataDirectory}. Start this one on it once.`)
  // Repairs are recorded in the log of trails, so that log is repaired first.
  const others = logs.filter((each) => each !== trails && (logName === undefined || each.identity === logName))
  const found: PlannedRepair[] = []
  for (const stored of [trails, ...others]) {
    const planned = await planRepair({ primitives: env.engine }, stored, isReset && stored.identity === logName)
    if (E.isLeft(planned)) return planned
    if (planned.right !== undefined) found.push(planned.right)
  }
  const selected = found.filter(({ stored, stillStarts }) => !stillStarts || stored.identity === logName)
  const problem = repairProblem(dataDirectory, selected.map(reportOf))
  if (problem !== undefined) return E.left(problem)
  const confirmed = selected.length === 0 ? E.right(undefined) : await confirm(selected.map(reportOf))
  if (E.isLeft(confirmed)) return confirmed
  const repaired: RepairReport[] = []
  for (const planned of selected) {
    const done = await repairLog(env, trails, planned)
    if (E.isLeft(done)) return done
    repaired.push(done.right)
  }
  return E.right({ repaired, left: found.filter((each) => !selected.includes(each)).map(reportOf) })
}

/** Replaces the damaged logs of a stopped instance with their intact records, or one log with an empty log. The old files are kept. */
export const repairLogs = async (options: RepairOptions): RepairResult<RepairSummary> => {
  const { dataDirectory, log: logName, isReset } = options
  const problem = lostLogsProblem(dataDirectory) ?? (await foreignKeysProblem(dataDirectory))
  if (problem !== undefined) return E.left(problem)
  const engine = opensslEngine()
  const stored = await storedLogs(dataDirectory, engine, options.regionDirectory)
  if (E.isLeft(stored)) return stored
  const { logs, rootKey } = stored.right
  const names = logs.map(({ identity }) => identity)
  const named = logs.find(({ identity }) => identity === logName)
  if (logName !== undefined && named === undefined) {
    return refuse('LogUnknown', `There is no log of ${logName}. Choose one of: ${names.join(', ')}.`)
  }
  if (isReset && logName === CONTROLLER_LOG.name) {
    return refuse('NotResettable', "Without the controller's log no cluster is left. To start over: hsmlab reset")
  }
  if (isReset && named?.fold === undefined) {
    const services = logs.filter(({ fold, identity }) => fold !== undefined && identity !== CONTROLLER_LOG.name)
    return refuse(
      'NotResettable',
      `--reset needs one of these services: ${services.map(({ identity }) => identity).join(', ')}.`,
    )
  }
  const env = { clock: systemClock, logger: SILENT, engine, rootKey, now: systemClock.wallMicros }
  try {
    return await planAndRepair(env, logs, options)
  } finally {
    await engine.close()
    // Containers run as the owner of the data folder.
    const owner = await stat(dataDirectory)
    if (process.getuid?.() === 0 && owner.uid !== 0) {
      const folders = new Set(logs.flatMap(({ folder }) => [folder, dirname(headCopyPath(folder))]))
      for (const folder of folders) if (existsSync(folder)) await giveTo(folder, owner)
    }
  }
}
