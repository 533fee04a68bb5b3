import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Verified } from '../run/product.ts'

/** `undefined`: the file cannot be read, for example because it was removed meanwhile. */
const bytesOf = (path: string): Promise<Buffer | undefined> => readFile(path).catch(() => undefined)

/** Searches all files below a folder for texts. It may miss a text in older records, which LevelDB compresses. */
export const searchFiles = async (folder: string, texts: ReadonlyArray<string>): Promise<Verified> => {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true })
  const files = entries.filter((entry) => entry.isFile()).map((entry) => join(entry.parentPath, entry.name))
  const hits: string[] = []
  let unread = 0
  for (const file of files) {
    const bytes = await bytesOf(file)
    if (bytes === undefined) unread += 1
    else if (texts.some((text) => bytes.includes(text))) hits.push(file)
  }
  const skipped = unread === 0 ? '' : `; ${unread} more could not be read`
  const searched = `the passwords of this run (${texts.length}) are in none of ${files.length - unread} files of the data folder${skipped}`
  return { holds: hits.length === 0, found: hits.length === 0 ? searched : `found in ${hits.join(', ')}` }
}
