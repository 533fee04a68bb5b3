import * as t from 'io-ts'
import { LOCAL_ERROR } from '../wire/messages.ts'

/** The open files of a process, which include its connections. `isExhausted`: the process could not open a file to count them. */
export const OpenFiles = t.union([
  t.strict({ open: t.number, limit: t.number }),
  t.strict({ isExhausted: t.literal(true) }),
])
export type OpenFiles = t.TypeOf<typeof OpenFiles>

const RESERVE_MAX = 64
const RESERVE_SHARE = 1 / 8

/** The number of descriptors that a process keeps for its logs, for `hsmlab status`, and to tell clients why it refuses them. */
export const fileReserveOf = (files: OpenFiles): number =>
  'isExhausted' in files ? 0 : Math.min(RESERVE_MAX, Math.floor(files.limit * RESERVE_SHARE))

/** Whether the process refuses new connections. */
export const isOutOfFiles = (files: OpenFiles): boolean =>
  'isExhausted' in files || files.open >= files.limit - fileReserveOf(files)

export const OPEN_FILES_FIX =
  'Close the connections that your programs no longer use, or start hsmlab with a higher limit of open files (ulimit -n, or nofile in Docker).'

/** Describes a process that `isOutOfFiles`. */
export const openFilesText = (subject: string, files: OpenFiles): string =>
  'isExhausted' in files
    ? `${subject} has too many open files, and cannot open another one (EMFILE or ENFILE).`
    : `${subject} has too many open files, and refuses new connections. Its limit is ${files.limit}.`

/** The only line that a server of local methods sends on a connection that it has no room for. */
export const fileShortageReply = (message: string): string =>
  JSON.stringify({ id: 0, error: { code: LOCAL_ERROR.tooManyOpenFiles, message } })
