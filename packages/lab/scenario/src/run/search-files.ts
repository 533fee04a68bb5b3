import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { CheckResult } from '../ports/instance.ts'

const bytesOf = (path: string): Promise<Buffer | 'removed' | 'unreadable'> =>
  readFile(path).catch(({ code }: NodeJS.ErrnoException) => (code === 'ENOENT' ? 'removed' : 'unreadable'))

/**
 * Searches all files below a folder for texts. It may miss a text in older records, which LevelDB compresses.
 * `undefined`: no text was found, but a file could not be read. Files that are removed during the search are skipped.
 */
export const searchFiles = async (folder: string, texts: ReadonlyArray<string>): Promise<CheckResult | undefined> => {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true })
  const files = entries.filter((entry) => entry.isFile()).map((entry) => join(entry.parentPath, entry.name))
  const hits: string[] = []
  const skipped = { removed: 0, unreadable: 0 }
  for (const file of files) {
    const bytes = await bytesOf(file)
    if (typeof bytes === 'string') skipped[bytes] += 1
    else if (texts.some((text) => bytes.includes(text))) hits.push(file)
  }
  if (hits.length > 0) return { holds: false, found: `found in ${hits.join(', ')}` }
  if (skipped.unreadable > 0) return undefined
  const found = `the passwords of this run (${texts.length}) are in none of ${files.length - skipped.removed} files of the data folder`
  return { holds: true, found }
}
