import { closeSync, constants, existsSync, mkdirSync, openSync, renameSync, statSync, writeSync } from 'node:fs'
import { dirname } from 'node:path'
import type { LogInterval } from '@hsmlab/ports'
import { systemReason } from './system-reason.ts'

/** The length of the ISO 8601 prefix that identifies a rotation period: the day, or the day and the hour. */
const PERIOD_LENGTH: Readonly<Record<LogInterval, number>> = { never: 0, daily: 10, hourly: 13 }

const periodOf = (time: Date, interval: LogInterval): string =>
  time.toISOString().slice(0, PERIOD_LENGTH[interval]).replace('T', '-')

/** Rotates a file from an earlier day or hour (UTC) by appending that period to its name, as AWS's library does. */
const putAway = (path: string, interval: LogInterval, now: Date): void => {
  const written = statSync(path, { throwIfNoEntry: false })?.mtime
  if (written === undefined) return
  const period = periodOf(written, interval)
  const old = `${path}.${period}`
  if (period !== periodOf(now, interval) && !existsSync(old)) renameSync(path, old)
}

/** Opening a pipe without a reader fails instead of blocking this process. */
const { O_APPEND, O_CREAT, O_NONBLOCK, O_WRONLY } = constants

/**
 * Synchronously appends a line to a log file that is private to this user. Returns the reason if that fails. The function is stateless, so
 * short-lived processes rotate the file too, whereas logging libraries rotate on a timer.
 */
export const appendLogLine = (path: string, interval: LogInterval, line: string): string | undefined => {
  try {
    const now = new Date()
    mkdirSync(dirname(path), { recursive: true, mode: 0o700 })
    putAway(path, interval, now)
    const file = openSync(path, O_WRONLY | O_APPEND | O_CREAT | O_NONBLOCK, 0o600)
    try {
      writeSync(file, `${now.toISOString()} ${line.replaceAll(/\s*[\r\n]+\s*/g, ' ')}\n`)
    } finally {
      closeSync(file)
    }
    return undefined
  } catch (cause) {
    return `the log file ${path} cannot be written: ${systemReason(cause)}`
  }
}
