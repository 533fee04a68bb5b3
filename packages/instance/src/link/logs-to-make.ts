import { rm } from 'node:fs/promises'
import { readFileIfAny, writeSecretFile } from '@hsmlab/adapter-node/local'
import type { Service } from '../services/service.ts'
import { servicePaths } from './credentials.ts'

/** Lists the log folders that the service in the data folder `root` may create at its next start. */
export const writeLogsToMake = (root: string, service: Service, folders: ReadonlyArray<string>): Promise<void> => {
  const path = servicePaths(root, service).logsToMake
  return folders.length === 0 ? rm(path, { force: true }) : writeSecretFile(path, `${folders.join('\n')}\n`)
}

export const readLogsToMake = async (root: string, service: Service): Promise<ReadonlyArray<string>> =>
  (await readFileIfAny(servicePaths(root, service).logsToMake))?.split('\n').filter((line) => line !== '') ?? []
