import { existsSync } from 'node:fs'
import { copyFile, link, mkdir, readdir } from 'node:fs/promises'
import { join } from 'node:path'

/** Hard-links every file below `from` into `to`, so that the files survive their removal without using more space. */
export const keepFiles = async (from: string, to: string): Promise<void> => {
  const entries = existsSync(from) ? await readdir(from, { withFileTypes: true }) : []
  if (entries.length > 0) await mkdir(to, { recursive: true, mode: 0o700 })
  for (const entry of entries) {
    const [source, target] = [join(from, entry.name), join(to, entry.name)]
    if (entry.isDirectory()) await keepFiles(source, target)
    // Some file systems have no hard links.
    else if (entry.isFile()) await link(source, target).catch(() => copyFile(source, target))
  }
}
