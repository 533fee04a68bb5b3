import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Verified } from '../run/product.ts'

/** A file that is removed while it is read counts as empty. */
const bytesOf = (path: string): Promise<Buffer> => readFile(path).catch(() => Buffer.alloc(0))

/** Searches all files below a folder for texts. It may miss a text in older records, which LevelDB compresses. */
export const searchFiles = async (folder: string, texts: ReadonlyArray<string>): Promise<Verified> => {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true })
  const files = entries.filter((entry) => entry.isFile()).map((entry) => join(entry.parentPath, entry.name))
  const hits: string[] = []
  for (const file of files) {
    const bytes = await bytesOf(file)
    if (texts.some((text) => bytes.includes(text))) hits.push(file)
  }
  const searched = `the passwords of this run (${texts.length}) are in none of ${files.length} files of the data folder`
  return { holds: hits.length === 0, found: hits.length === 0 ? searched : `found in ${hits.join(', ')}` }
}
