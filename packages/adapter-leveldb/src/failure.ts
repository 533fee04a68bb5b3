import type { StoreFailure } from '@hsmlab/ports'

/** The fields that Node and level set on an error, and sometimes on its cause. */
type ErrorFacts = Readonly<{ code: string; message: string }>

const factsOf = (error: unknown): ErrorFacts => {
  if (!(error instanceof Error)) return { code: '', message: '' }
  const { code } = error as { code?: unknown }
  return { code: typeof code === 'string' ? code : '', message: error.message }
}

/** Returns the root cause of an error: level wraps LevelDB's own error when it opens a database. */
const innermost = (error: unknown): unknown =>
  error instanceof Error && error.cause instanceof Error ? error.cause : error

/** The error messages of Unix, of Windows in English, and of Wine. */
const FILE_GONE = /No such file|Invalid argument|cannot find the file|File not found/
const DISK_FULL = /No space left|quota exceeded|not enough space on the disk|Disk full/i

/**
 * Maps an error of Node or LevelDB to a `StoreFailure`. LevelDB reports a full disk, a missing file and a truncated file as I/O errors that
 * differ only in their message.
 */
export const storeFailure = (error: unknown): StoreFailure => {
  const cause = innermost(error)
  const { code, message } = factsOf(cause)
  if (code === 'LEVEL_LOCKED') return { _tag: 'StoreLocked', cause }
  if (code === 'LEVEL_CORRUPTION') return { _tag: 'StoreDamaged', cause }
  if (code === 'LEVEL_IO_ERROR' && FILE_GONE.test(message)) return { _tag: 'StoreDamaged', cause }
  if (code === 'ENOSPC' || code === 'EDQUOT' || DISK_FULL.test(message)) {
    return { _tag: 'StoreFull', cause }
  }
  return { _tag: 'StoreUnavailable', cause }
}
