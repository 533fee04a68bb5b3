import { createHash } from 'node:crypto'
import { lstatSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

/** The times and the contents of all files in a folder. */
export const stampsOf = (folder: string): ReadonlyArray<string> =>
  ['', ...readdirSync(folder, { recursive: true, encoding: 'utf8' })].map((name) => {
    const stats = lstatSync(join(folder, name))
    const hash =
      stats.isFile() &&
      createHash('sha256')
        .update(readFileSync(join(folder, name)))
        .digest('hex')
    return `${name} ${stats.mtimeMs} ${stats.ctimeMs} ${hash}`
  })
