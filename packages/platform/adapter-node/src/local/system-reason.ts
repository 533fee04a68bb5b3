import { dirname } from 'node:path'
import { fileSystemSpace } from '../system/file-system-space.ts'

/** Readable descriptions of the system's error codes, for errors about a path (errno(3)). */
const REASONS: Readonly<Record<string, string>> = {
  ENOENT: 'there is no such file or folder',
  EACCES: 'you have no permission',
  EPERM: 'you have no permission',
  EEXIST: 'something else is there',
  EISDIR: 'it is a folder',
  ENOTDIR: 'a part of the path is not a folder',
  ENAMETOOLONG: 'the path is too long',
  EINVAL: 'the system takes no such name or value',
  ELOOP: 'its symbolic links form a loop',
  ENOSPC: 'the disk is full',
  EDQUOT: 'your disk quota is exceeded',
  EFBIG: 'the file size limit is exceeded',
  EROFS: 'the disk is read-only',
  EBUSY: 'another program uses it',
  EIO: 'the disk failed',
  EMFILE: 'too many files are open for the limit of ulimit -n',
  ENFILE: 'too many files are open on this machine',
  ENXIO: 'it is a socket',
  ECONNREFUSED: 'nobody listens there',
}

/** A system error with its errno code. */
export type SystemError = Error & Readonly<{ code: string; path?: string; syscall?: string }>

export const isSystemError = (cause: unknown): cause is SystemError =>
  cause instanceof Error && 'code' in cause && typeof cause.code === 'string' && 'syscall' in cause

/** Finds the system error in a chain of causes, where a wrapping error may hide it. */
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

/** The system reports it like a lack of space, although df shows some. */
const isOutOfInodes = ({ code, path }: SystemError): boolean =>
  code === 'ENOSPC' && path !== undefined && fileSystemSpace(dirname(path)).freeInodes === 0

/** Describes an error for users, such as `the disk is full (ENOSPC)`. Errors other than system errors keep their own message. */
export const systemReason = (cause: unknown): string => {
  const error = systemErrorIn(cause)
  if (error === undefined) return messageOf(cause)
  const known = isOutOfInodes(error) ? 'the disk has no free inodes' : REASONS[error.code]
  return known === undefined ? error.code : `${known} (${error.code})`
}

/** Like `systemReason`, but includes the error's path if it has one. */
export const systemErrorMessage = (cause: unknown): string => {
  const path = systemErrorIn(cause)?.path
  return path === undefined ? systemReason(cause) : `${path}: ${systemReason(cause)}`
}
