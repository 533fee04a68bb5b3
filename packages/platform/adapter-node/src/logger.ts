import { appendFileSync } from 'node:fs'
import { type DestinationStream, pino, type Logger as Pino, stdTimeFunctions } from 'pino'
import { limitedFile, lineStream } from './limited-file.ts'
import { BUG, CRASH, type LogFields, type Logger, type LogLevel } from '@hsmlab/ports'

export type PinoLoggerOptions = Readonly<{
  /** The lowest level that is written. */
  level: LogLevel
  /**
   * A file to append to, or a stream. Default: standard output. A file's folder is created if needed, and the file is rotated at 10 MiB.
   */
  destination?: string | DestinationStream
}>

/** Test suites set `HSMLAB_BUG_FILE` to a path, and fail if that file exists afterwards. */
const noteBug = (fields: LogFields): void => {
  const { HSMLAB_BUG_FILE: path = '' } = process.env
  try {
    if (path !== '') appendFileSync(path, `${JSON.stringify(fields)}\n`)
  } catch {
    // The log has the same line.
  }
}

const logger = (lines: Pino, own: LogFields): Logger => ({
  log: (level, message, fields) => {
    if (lines.isLevelEnabled(level)) lines[level]({ ...own, ...fields }, message)
    if (message === BUG || (message === CRASH && fields?.['stack'] !== undefined)) noteBug({ ...own, ...fields })
  },
  with: (fields) => logger(lines, { ...own, ...fields }),
})

const STANDARD_OUTPUT = 1

const streamOf = (destination: PinoLoggerOptions['destination']): DestinationStream => {
  if (destination === undefined) return lineStream(STANDARD_OUTPUT)
  return typeof destination === 'string' ? limitedFile(destination) : destination
}

/**
 * Logs one JSON object per line. Writes to a file are batched per turn of the event loop and flushed at exit, unless the process is killed.
 * Never throws: if the disk refuses writes, up to 1 MiB of lines is buffered and retried.
 */
export const pinoLogger = ({ level, destination }: PinoLoggerOptions): Logger => {
  const options = {
    level,
    base: null,
    messageKey: 'message',
    timestamp: stdTimeFunctions.isoTime,
    formatters: { level: (label: string) => ({ level: label }) },
  }
  return logger(pino(options, streamOf(destination)), {})
}
