import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { copiedHeadCell, intactHeadCell } from '@hsmlab/adapter-leveldb'
import { type InstancePaths, keepUnnamed } from '@hsmlab/adapter-node/local'
import { claimedHead } from '@hsmlab/event-store'
import { REGION_LOGS, serviceNamed } from '@hsmlab/region/services'

/** Whether the head copy has followed the log in `folder` through its last run. A crash leaves the copy at most one batch behind. */
const hasCurrentHeadCopy = async (folder: string): Promise<boolean> => {
  const cells = [await intactHeadCell(join(folder, 'head')), copiedHeadCell(folder)]
  const [head, copy] = cells.map((cell) => cell && claimedHead(cell))
  if (head === undefined || copy === undefined) return false
  return copy.bootCounter >= head.bootCounter && copy.revision >= head.previousRevision
}

/**
 * A log without a current head copy, such as that of an earlier release, may be an older copy. Its service must therefore keep the files
 * that the log does not name. Call this before the logs are opened. Rejects with the system's error.
 */
export const protectUnnamedFiles = async (paths: InstancePaths): Promise<void> => {
  for (const log of REGION_LOGS) {
    const [folder, filesFolder] = [paths.regionLog(log), serviceNamed(log)?.filesFolder]
    if (filesFolder === undefined || !existsSync(join(folder, filesFolder))) continue
    if (!(await hasCurrentHeadCopy(folder))) await keepUnnamed(join(folder, filesFolder))
  }
}
