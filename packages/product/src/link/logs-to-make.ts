import { rm } from 'node:fs/promises'
import { readFileIfAny, writeSecretFile } from '@hsmlab/adapter-node/local'
import type { Part } from '../services/service.ts'
import { servicePaths } from './credentials.ts'

/** Tells the service with the data folder `root` which logs its next start may make, by their folders. */
export const writeLogsToMake = (root: string, part: Part, folders: ReadonlyArray<string>): Promise<void> => {
  const path = servicePaths(root, part).logsToMake
  return folders.length === 0 ? rm(path, { force: true }) : writeSecretFile(path, `${folders.join('\n')}\n`)
}

export const readLogsToMake = async (root: string, part: Part): Promise<ReadonlyArray<string>> =>
  (await readFileIfAny(servicePaths(root, part).logsToMake))?.split('\n').filter((line) => line !== '') ?? []
