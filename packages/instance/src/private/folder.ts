import { rm } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { system } from '@hsmlab/adapter-node/local'

export const HOST_FOLDER_PREFIX = 'hsmlab-run-'

/** The data folder inside a host's temporary folder. */
export const dataIn = (folder: string): string => join(folder, 'data')

/** Database servers of a killed instance may still write for a moment. */
export const removeTree = (path: string): Promise<void> => rm(path, { recursive: true, force: true, maxRetries: 5 })

/** Removes a host's folder, and the separate folder for sockets whose paths would have been too long inside it. */
export const removeHostFolder = async (folder: string): Promise<void> => {
  const { areFiles, pathOf } = system.sockets
  const longest = pathOf(dataIn(folder), 'longer-than-the-name-of-any-socket', process.env['XDG_RUNTIME_DIR'])
  if (areFiles) await removeTree(dirname(longest))
  await removeTree(folder)
}
