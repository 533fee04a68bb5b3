/**
 * Checks the files of the logs and backups that running services have open.
 *
 * LevelDB answers from its memory and from open file handles, so a service sends intact records after its files were changed or removed.
 * The loss would show only at the next start. The files are therefore also read directly. A compaction or the deletion of a backup can
 * overtake such a read, so damage counts only if two reads in a row find the same.
 */

import * as E from 'fp-ts/lib/Either.js'
import { type InstanceAddress, isRemote, lostLogsProblem } from '@hsmlab/adapter-node/local'
import type { AsyncResult, Problem } from '@hsmlab/operator-api'
import { HASHES } from '../hashes.ts'
import { SINK_LOG } from '../logs/log-identity.ts'
import type { Logs, OpenFiles } from '../logs/log-source.ts'
import { logsInFolder } from '../logs/stored-logs.ts'
import { storedPositions } from '../logs/stored-sink.ts'
import { witnessedLogs } from '../logs/witnessed-logs.ts'
import { isDamage } from '../problem.ts'
import { verifyBackups } from './verify-backups.ts'

type Check = () => AsyncResult<unknown>

const BACKUPS = 'backups'
const READS_MAX = 3

const settled = async (check: Check): Promise<'intact' | 'unread' | Problem> => {
  let last: Problem | undefined
  for (let reads = 0; reads < READS_MAX; reads += 1) {
    const read = await check()
    if (E.isRight(read)) return 'intact'
    if (isDamage(read.left) && read.left.message === last?.message) return read.left
    last = read.left
  }
  return 'unread'
}

const checksIn = async (folder: string): Promise<ReadonlyMap<string, Check>> => {
  const positions = await storedPositions(folder, true)
  // The logs of a folder that cannot be listed have no check, and so are reported as unread.
  const found = await logsInFolder(folder, { ...HASHES, mayBeOpen: true }).catch(() => [])
  const here: Logs = { isRunning: true, sources: [...found].flatMap(([, sources]) => sources) }
  const { sources } = await witnessedLogs(HASHES, here, positions)
  const checkBackups: Check = async () => {
    const checked = await verifyBackups(folder, here)
    if (E.isLeft(checked) || checked.right.damaged.length === 0) return checked
    return E.left({
      code: 'BackupDamaged',
      message: `Missing or altered in controller/backups: ${checked.right.damaged.join(', ')}.`,
    })
  }
  return new Map<string, Check>([
    ...sources
      .filter(({ log }) => here.sources.some((each) => each.log === log))
      .map(({ log, read }) => [log, () => read(undefined, () => false)] as const),
    [SINK_LOG, async () => (E.isRight(positions) ? positions : storedPositions(folder, true))],
    [BACKUPS, checkBackups],
  ])
}

/** Changes no file, and takes no lock. */
export const inspectOpenFiles = async (instance: InstanceAddress, { sources }: Logs): Promise<OpenFiles> => {
  const names = [...sources.flatMap(({ log, live }) => (live === undefined ? [] : log)), SINK_LOG, BACKUPS]
  if (isRemote(instance) || lostLogsProblem(instance) !== undefined) return { damaged: [], unread: names }
  const checks = await checksIn(instance)
  const damaged: Array<OpenFiles['damaged'][number]> = []
  const unread: string[] = []
  for (const log of names) {
    const check = checks.get(log)
    const result = check === undefined ? 'unread' : await settled(check)
    if (result === 'unread') unread.push(log)
    else if (result !== 'intact') damaged.push({ log, ...result })
  }
  return { damaged, unread }
}
