import { isSystemError, systemReason } from '@hsmlab/adapter-node/system'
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

/** LevelDB's message has no code, and ends with the text of strerror(3). */
const LEVEL_IO_ERROR = /^IO error: (?<path>.+): (?<text>[^:]+)$/s
const CODES: Readonly<Record<string, string>> = {
  'Too many open files': 'EMFILE',
  'No file descriptors available': 'EMFILE',
  'Too many open files in system': 'ENFILE',
  'No space left on device': 'ENOSPC',
}

/** The messages of other errors are not used, because they could quote the written data. */
const reasonOf = (cause: unknown): string | undefined => {
  if (isSystemError(cause)) return systemReason(cause)
  const { path, text } = LEVEL_IO_ERROR.exec(factsOf(cause).message)?.groups ?? {}
  const code = text === undefined ? undefined : CODES[text]
  return code === undefined ? text : systemReason(Object.assign(new Error(text), { code, path, syscall: 'open' }))
}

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
  const isFull = code === 'ENOSPC' || code === 'EDQUOT' || DISK_FULL.test(message)
  const reason = reasonOf(cause)
  return { _tag: isFull ? 'StoreFull' : 'StoreUnavailable', cause, ...(reason !== undefined && { reason }) }
}
