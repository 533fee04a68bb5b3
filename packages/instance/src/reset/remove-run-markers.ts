import { rm } from 'node:fs/promises'
import { instancePaths } from '@hsmlab/adapter-node/local'
import { BUFFERED_LOGS } from '../data-folder/data-contents.ts'

/** Removes the markers that killed services have left, when their history is discarded. */
export const removeRunMarkers = async (root: string): Promise<void> => {
  await Promise.all(BUFFERED_LOGS.map((log) => rm(instancePaths(root).runMarker(log), { force: true })))
}
