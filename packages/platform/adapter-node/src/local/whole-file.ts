import { randomBytes } from 'node:crypto'
import { rm, writeFile } from 'node:fs/promises'
import { needsSync, system, withFile } from '../system/index.ts'

/**
 * Atomically writes and syncs a file. A given `mode` applies regardless of the umask. The folder must exist. On failure, rejects with the system's
 * error and leaves no temporary file.
 */
export const writeWholeFile = async (
  path: string,
  content: string | Uint8Array | Iterable<string>,
  mode?: number,
): Promise<void> => {
  const draft = `${path}.${randomBytes(6).toString('hex')}`
  try {
    await withFile(draft, 'wx', async (file) => {
      await writeFile(file, content)
      if (mode !== undefined) await file.chmod(mode)
      if (needsSync()) await file.sync()
    })
    await system.files.rename(draft, path)
  } catch (cause) {
    // The draft may never have been created, and the first error is the one that explains why.
    await rm(draft, { force: true }).catch(() => undefined)
    throw cause
  }
}
