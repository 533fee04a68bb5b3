import { existsSync } from 'node:fs'
import { rm, writeFile } from 'node:fs/promises'
import { readRunMarker, system, systemErrorMessage } from '@hsmlab/adapter-node/local'
import type { RunMarker } from '@hsmlab/ports'
import type { ServiceHost } from './open-service.ts'

/** A log's marker as a file. A full disk leaves an empty file, which still marks the run. A killed service leaves its marker. */
export const openRunMarker = async (
  { paths, env: { logger }, isKilled }: ServiceHost,
  log: string,
): Promise<RunMarker> => {
  const path = paths.runMarker(log)
  const report = (cause: unknown): void =>
    logger.log('warn', 'the marker of a running log cannot be changed', { log, why: systemErrorMessage(cause) })
  const create = async (sinceMicros: number): Promise<void> => {
    await writeFile(path, String(Math.floor(sinceMicros)), { mode: 0o600 })
    if (!existsSync(paths.logsInMemory)) await system.files.sync(paths.root)
  }
  return {
    leftSinceMicros: await readRunMarker(paths, log),
    set: async (sinceMicros) => {
      if (!existsSync(path)) await create(sinceMicros).catch(report)
    },
    remove: async () => {
      if (isKilled?.() !== true) await rm(path, { force: true }).catch(report)
    },
  }
}
