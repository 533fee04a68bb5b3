import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import type { WycheproofFile, WycheproofShare } from '@hsmlab/crypto/contract'

/** Reads from a clone of Wycheproof, or from compressed copies, in the folder HSMLAB_VECTORS. Returns `undefined` if that is unset. */
export const readWycheproof = (name: string): WycheproofFile | undefined => {
  const folder = process.env['HSMLAB_VECTORS']
  if (folder === undefined) return undefined
  const inClone = join(folder, 'testvectors_v1', `${name}_test.json`)
  if (existsSync(inClone)) return JSON.parse(readFileSync(inClone, 'utf8')) as WycheproofFile
  const path = join(folder, 'wycheproof', `${name}_test.json.gz`)
  return JSON.parse(gunzipSync(readFileSync(path)).toString('utf8')) as WycheproofFile
}

/** The eighth of the vectors that `HSMLAB_SEED` selects. A failure names its vector. */
export const drawnShare = (): WycheproofShare => ({ oneIn: 8, from: Number(process.env['HSMLAB_SEED'] ?? 1) % 8 })
