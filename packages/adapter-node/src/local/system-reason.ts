/** The system's error codes in plain words, for errors about a path (errno(3)). */
const REASONS: Readonly<Record<string, string>> = {
  ENOENT: 'there is no such file or folder',
  EACCES: 'you have no permission',
  EPERM: 'you have no permission',
  EEXIST: 'something else is there',
  EISDIR: 'it is a folder',
  ENOTDIR: 'a part of the path is no folder',
  ENAMETOOLONG: 'the path is too long',
  EINVAL: 'the system takes no such name or value',
  ELOOP: 'its symbolic links form a loop',
  ENOSPC: 'the disk is full',
  EDQUOT: 'your disk quota is exceeded',
  EFBIG: 'the file size limit is exceeded',
  EROFS: 'the disk is read-only',
  EBUSY: 'another program uses it',
  EIO: 'the disk failed',
  EMFILE: 'too many files are open',
  ENFILE: 'too many files are open',
  ENXIO: 'it is a socket',
  ECONNREFUSED: 'nobody listens there',
}

/** An error that the system gave, with its short name. */
export type SystemError = Error & Readonly<{ code: string; path?: string; syscall?: string }>

export const isSystemError = (cause: unknown): cause is SystemError =>
  cause instanceof Error && 'code' in cause && typeof cause.code === 'string' && 'syscall' in cause

/** An error that was thrown because of another one hides the system's word. */
const systemErrorIn = (cause: unknown): SystemError | undefined => {
  if (isSystemError(cause)) return cause
  return typeof cause === 'object' && cause !== null && 'cause' in cause ? systemErrorIn(cause.cause) : undefined
}

const messageOf = (cause: unknown): string => {
  if (cause instanceof Error) return cause.message
  if (typeof cause !== 'object' || cause === null) return String(cause)
  if ('cause' in cause && cause.cause !== undefined) return messageOf(cause.cause)
  return '_tag' in cause ? String(cause._tag) : 'unknown error'
}

/** Why something failed, for people: `the disk is full (ENOSPC)`. Other errors keep their own message. */
export const systemReason = (cause: unknown): string => {
  const error = systemErrorIn(cause)
  if (error === undefined) return messageOf(cause)
  const known = REASONS[error.code]
  return known === undefined ? error.code : `${known} (${error.code})`
}

/** The same with the path that the system was asked for, where it names one. */
export const systemErrorMessage = (cause: unknown): string => {
  const path = systemErrorIn(cause)?.path
  return path === undefined ? systemReason(cause) : `${path}: ${systemReason(cause)}`
}
