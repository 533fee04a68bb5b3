import { createReadStream } from 'node:fs'
import { stat } from 'node:fs/promises'
import { buffer } from 'node:stream/consumers'
import { constants, gunzipSync } from 'node:zlib'
import { MANIFEST_NAME } from './manifest.ts'

/** This much of a file has gzip's header and the name of the first entry. */
const START_BYTES = 1024

/** Whether a save may replace `file`: it is missing, empty, or an earlier saved state, even an incomplete one. */
export const isReplaceable = async (file: string): Promise<boolean> => {
  const found = await stat(file).catch(() => undefined)
  // The save itself reports a folder, or a path that it cannot reach.
  if (found === undefined || found.isDirectory()) return true
  if (!found.isFile()) return false
  if (found.size === 0) return true
  try {
    const start = await buffer(createReadStream(file, { end: START_BYTES - 1 }))
    const header = gunzipSync(start, { finishFlush: constants.Z_SYNC_FLUSH })
    return header.toString('latin1', 0, MANIFEST_NAME.length + 1) === `${MANIFEST_NAME}\0`
  } catch {
    return false
  }
}
