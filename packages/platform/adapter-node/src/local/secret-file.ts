import { readFileSync } from 'node:fs'
import { mkdir } from 'node:fs/promises'
import { dirname } from 'node:path'
import { writeWholeFile } from './whole-file.ts'

/** Atomically writes and syncs `text` to `path`. The file, and its folder if newly created, are private to this user. */
export const writeSecretFile = async (path: string, text: string): Promise<void> => {
  await mkdir(dirname(path), { recursive: true, mode: 0o700 })
  await writeWholeFile(path, text, 0o600)
}

/** Writes a world-readable certificate, because users copy it to places where programs of all users need it. */
export const writeCertificate = async (path: string, pem: string): Promise<void> => {
  await mkdir(dirname(path), { recursive: true, mode: 0o700 })
  await writeWholeFile(path, pem, 0o644)
}

/** Reads a text file. Returns `undefined` if it does not exist, and rejects if it is unreadable. */
export const readFileIfAny = async (path: string): Promise<string | undefined> => {
  try {
    // These files are small, and an asynchronous read takes four trips through the thread pool.
    return readFileSync(path, 'utf8')
  } catch (cause) {
    if (cause instanceof Error && 'code' in cause && cause.code === 'ENOENT') return undefined
    throw cause
  }
}
