import { once } from 'node:events'
import { renameSync, type Stats, statSync } from 'node:fs'
import { type DestinationStream, pino } from 'pino'

/** Bytes of lines that wait for a disk that takes none; later lines are dropped. */
const WAITING_BYTES_MAX = 1 << 20
/** A longer log file is put aside. */
const FILE_BYTES_MAX = 10 * (1 << 20)
/** Files that were put aside: `NAME.1`, the newest, to `NAME.3`. */
const OLD_FILES_MAX = 3

/** Unwritten lines wait for the next line. A full disk must not end the process that logs it. */
export const lineStream = (destination: string | number) => {
  const stream = pino.destination({ dest: destination, sync: true, mkdir: true, maxLength: WAITING_BYTES_MAX })
  stream.on('error', () => undefined)
  return stream
}

/** Lines wait for one another until the turn of the event loop ends, or there are so many characters of them. */
const TOGETHER_MAX = 65_536
/** What the files of this process still have to write. */
const flushes = new Set<() => void>()
process.on('exit', () => {
  for (const flush of flushes) flush()
})

/** How often a log file is looked for at its place. */
const LOOK_MILLIS = 1000

/** `undefined`: there is no such file, none can be seen, or it is a device or a pipe, which is never put aside. */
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
  /** Writes what waits, and drops later lines. Windows removes no folder that has an open file. Never rejects. */
  readonly close: () => Promise<void>
}

/**
 * A log file that is put aside when it has `bytesMax` bytes: with those before it, 40 MiB at most. When somebody else
 * puts it aside, a new one is begun in its place. Lines of one turn of the event loop are written together: a write costs as much
 * as a whole request.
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
      // The disk or the folder takes no change now. It is tried again after as many lines.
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
