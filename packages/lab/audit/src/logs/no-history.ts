import { readdir } from 'node:fs/promises'
import { upCommand } from '@hsmlab/adapter-node/local'
import type { Problem } from '@hsmlab/operator-api'
import { unlessBackup } from './original-paths.ts'

const CHECK_PATH = 'Check the path. For an unpacked Compose backup, name the folder that has "data" and "services".'

/** A folder with other contents may be somebody's evidence, so only an empty one gets the advice to start hsmlab. */
export const noHistory = async (dataDirectory: string): Promise<Problem> => {
  const isEmpty = (await readdir(dataDirectory).catch(() => [])).length === 0
  const hint = isEmpty ? `Start hsmlab with: ${upCommand(dataDirectory)}` : CHECK_PATH
  return { code: 'NoHistory', message: `There is no history in ${dataDirectory}. ${unlessBackup(hint)}` }
}
