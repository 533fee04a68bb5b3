import { existsSync } from 'node:fs'
import { rm, writeFile } from 'node:fs/promises'
import { type InstancePaths, readUsesMarker, system, systemErrorMessage } from '@hsmlab/adapter-node/local'
import type { RunMarker } from '@hsmlab/client-proxy/key-uses'
import type { Logger } from '@hsmlab/ports'

/** The client proxy's marker as a file. A full disk leaves an empty file, which still marks the run. */
export const openRunMarker = async (paths: InstancePaths, logger: Logger): Promise<RunMarker> => {
  const path = paths.keyUsesMarker
  const report = (cause: unknown): void =>
    logger.log('warn', 'the marker of key uses cannot be changed', { why: systemErrorMessage(cause) })
  const create = async (sinceMicros: number): Promise<void> => {
    await writeFile(path, String(sinceMicros), { mode: 0o600 })
    if (!existsSync(paths.logsInMemory)) await system.files.sync(paths.root)
  }
  return {
    leftSinceMicros: await readUsesMarker(paths),
    set: async (sinceMicros) => {
      if (!existsSync(path)) await create(sinceMicros).catch(report)
      return existsSync(path)
    },
    remove: () => rm(path, { force: true }).catch(report),
  }
}
