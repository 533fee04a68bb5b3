import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { type InstanceAddress, instancePaths, isRemote } from '@hsmlab/adapter-node/local'
import { HsmIdCodec } from '@hsmlab/domain'

/** The number of records in the newest checkpoint in the folder of a provable log. Rejects if the folder cannot be listed. */
export const newestCheckpointSize = async (folder: string): Promise<number> =>
  (await readdir(folder)).reduce(
    (most, name) => Math.max(most, Number(/^checkpoint\.(\d{1,11})$/.exec(name)?.[1] ?? 0)),
    0,
  )

/** The same for each HSM. Stored checkpoints are optional, and no pass relies on them, so unreadable ones are left out. */
export const checkpointSizes = async (instance: InstanceAddress): Promise<ReadonlyMap<string, number>> => {
  const sizes = new Map<string, number>()
  if (isRemote(instance)) return sizes
  const root = instancePaths(instance).provableLogs
  for (const hsmId of (await readdir(root).catch(() => [])).filter(HsmIdCodec.is))
    sizes.set(hsmId, await newestCheckpointSize(join(root, hsmId)).catch(() => 0))
  return sizes
}
