import { once } from 'node:events'
import { renameSync, type Stats, statSync } from 'node:fs'
import { type DestinationStream, pino } from 'pino'

/** The maximum number of bytes to buffer while the disk refuses writes. Later lines are dropped. */
const WAITING_BYTES_MAX = 1 << 20
/** The size at which a log file is rotated. */
const FILE_BYTES_MAX = 10 * (1 << 20)
/** The number of rotated files to keep: `NAME.1` (the newest) to `NAME.3`. */
const OLD_FILES_MAX = 3

/** Unwritten lines are retried with the next line. A full disk must not crash the process that logs the problem. */
export const lineStream = (destination: string | number) => {
  const stream = pino.destination({ dest: destination, sync: true, mkdir: true, maxLength: WAITING_BYTES_MAX })
  stream.on('error', () => undefined)
  return stream
}

/** Lines are buffered until the end of the event loop turn, or until they reach this number of characters. */
const TOGETHER_MAX = 65_536
/** The flush functions of all log files with buffered lines. */
const flushes = new Set<() => void>()
process.on('exit', () => {
  for (const flush of flushes) flush()
})

/** How often to check that the log file still exists at its path. */
const LOOK_MILLIS = 1000

/** Returns `undefined` if the file is missing or inaccessible, or is a device or a pipe, which is never rotated. */
const fileAt = (path: string): Stats | undefined => {
  try {
    const found = statSync(path, { throwIfNoEntry: false })
    return found?.isFile() === true ? found : undefined
  } catch {
    return undefined
  }
}

const putAside = (path: string): void => {
  for (let number = OLD_FILES_MAX; number > 0; number -= 1) {
    const newer = number === 1 ? path : `${path}.${number - 1}`
    if (fileAt(newer) !== undefined) renameSync(newer, `${path}.${number}`)
  }
}

export interface LogFile extends DestinationStream {
  /** Flushes the buffer and drops later lines. Windows cannot remove a folder that contains an open file. Never rejects. */
  readonly close: () => Promise<void>
}

/**
 * A log file that is rotated at `bytesMax` bytes, so all its files total at most 40 MiB. If another program rotates the file, a new file is
 * created. Lines from one turn of the event loop are written together, because a write costs as much as a whole request.
 */
export const limitedFile = (path: string, bytesMax = FILE_BYTES_MAX): LogFile => {
  const stream = lineStream(path)
  let own = fileAt(path)
  let written = own?.size ?? 0
  let lookedAt = performance.now()
  const reopen = (): void => {
    stream.reopen()
    own = fileAt(path)
    written = own?.size ?? 0
  }
  const look = (): void => {
    lookedAt = performance.now()
    try {
      if (written >= bytesMax && own !== undefined) {
        putAside(path)
        reopen()
      } else if (fileAt(path)?.ino !== own?.ino) reopen()
    } catch {
      // Rotation failed. It is retried after the same amount of output.
      written = 0
    }
  }
  let waiting = ''
  const flush = (): void => {
    flushes.delete(flush)
    if (waiting === '') return
    if (performance.now() - lookedAt > LOOK_MILLIS || (written >= bytesMax && own !== undefined)) look()
    const lines = waiting
    waiting = ''
    written += lines.length
    stream.write(lines)
  }
  let closed: Promise<unknown> | undefined
  return {
    close: async () => {
      flush()
      closed ??= once(stream, 'close').catch(() => undefined)
      stream.destroy()
      await closed
    },
    write: (line) => {
      if (closed !== undefined) return
      waiting += line
      if (waiting.length >= Math.min(bytesMax, TOGETHER_MAX)) flush()
      else if (!flushes.has(flush)) {
        flushes.add(flush)
        setImmediate(flush)
      }
    },
  }
}
