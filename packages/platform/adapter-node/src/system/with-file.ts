// oxlint-disable-next-line no-restricted-imports -- All other files open theirs through this one.
import { type FileHandle, open } from 'node:fs/promises'

/** A file that `open` creates is private to this user. */
const MODE = 0o600

type UseFile<A> = (file: FileHandle) => Promise<A>

/**
 * Opens a file for the duration of `use`, and closes it however `use` ends. A `FileHandle` that is collected while it is
 * open crashes the process (DEP0137). Rejects with the error of the system or of `use`.
 */
export const withFile = async <A>(path: string, flags: string | number, use: UseFile<A>): Promise<A> => {
  const file = await open(path, flags, MODE)
  try {
    return await use(file)
  } finally {
    await file.close()
  }
}

/** Opens a file that stays open. `adopt` returns its owner, which must close it. The file is closed here if `adopt` fails. */
export const handOverFile = async <A>(path: string, flags: string | number, adopt: UseFile<A>): Promise<A> => {
  const file = await open(path, flags, MODE)
  try {
    return await adopt(file)
  } catch (error) {
    await file.close()
    throw error
  }
}
