/**
 * Why the process of an instance has died. An uncaught error is written to the log as the process exits. A fatal error of Node, such as a
 * full heap, runs no more of our code and appears only on standard error. A process that is killed leaves nothing.
 */

import { readFile, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { isObject, parseJson } from '@hsmlab/base'
import { CRASH, type Logger, stackOf, withoutValues } from '@hsmlab/ports'
import { INSTANCE_FILE_NAME } from './instance.ts'
import { lastLines } from './last-lines.ts'
import { detachedErrorsPath, logPath } from './log-path.ts'

/** `time` is in ISO 8601, and `stack` is the error with its stack frames. */
type LastError = Readonly<{ time: string; stack: string }>

/** `error` is missing if the process has left none. `isLogged`: the instance's log has this crash. */
export type Crash = Readonly<{ pid: number; error: LastError | undefined; isLogged: boolean }>

/** What is known about a process that has left no error. */
export const WITHOUT_ERROR =
  'It was killed, the machine was restarted, or Node itself crashed, as it does for lack of memory. If it ran in a terminal, look there.'

/** Starts that failed after the crash may have added lines to the log. */
const LINES_SEARCHED = 200
const ERROR_WITH_FRAMES = /^\[?((?:FATAL ERROR|\w*(?:Error|Exception|Rejection))\b.*)((?:\r?\n +at .*)*)/gm

/** The last error that Node has printed, with its stack frames and without the values that it quotes. */
export const lastErrorIn = (stderr: string): string | undefined => {
  const [, error, frames = ''] = [...stderr.matchAll(ERROR_WITH_FRAMES)].at(-1) ?? []
  return error && withoutValues(error) + frames.replace(/ \{$/, '')
}

/** The members of the log line of a crash. */
export const crashFields = ({ pid, error }: Omit<Crash, 'isLogged'>): Readonly<Record<string, string | number>> => ({
  crashedPid: pid,
  crashedAt: error?.time ?? 'unknown',
  ...(error === undefined ? { reason: WITHOUT_ERROR } : { stack: error.stack }),
})

/** Logs an uncaught error that ends this process, and leaves it uncaught. Returns the function that ends the watch. */
export const logUncaughtError = (logger: Logger): (() => void) => {
  const log = (cause: unknown): void => {
    if (process.listenerCount('uncaughtException') > 0) return
    logger.log(
      'error',
      CRASH,
      crashFields({ pid: process.pid, error: { time: new Date().toISOString(), stack: stackOf(cause) } }),
    )
  }
  process.on('uncaughtExceptionMonitor', log)
  return () => void process.off('uncaughtExceptionMonitor', log)
}

const loggedCrash = async (dataDirectory: string, pid: number): Promise<Crash | undefined> => {
  const { lines } = await lastLines(logPath(dataDirectory), LINES_SEARCHED)
  const { mtimeMs } = await stat(join(dataDirectory, INSTANCE_FILE_NAME))
  const line = lines
    .map((text): unknown => parseJson(text))
    .filter(isObject)
    // In a container, each start has the same process id.
    .findLast(({ crashedPid, time }) => crashedPid === pid && Date.parse(String(time)) >= mtimeMs)
  if (line === undefined) return undefined
  const { crashedAt: time, stack } = line
  return {
    pid,
    error: typeof time === 'string' && typeof stack === 'string' ? { time, stack } : undefined,
    isLogged: true,
  }
}

/** A file that is older than the instance file belongs to an earlier instance. */
const printedError = async (dataDirectory: string): Promise<LastError | undefined> => {
  const path = detachedErrorsPath(dataDirectory)
  const [errors, instance] = await Promise.all([stat(path), stat(join(dataDirectory, INSTANCE_FILE_NAME))])
  const stack = errors.mtimeMs >= instance.mtimeMs ? lastErrorIn(await readFile(path, 'utf8')) : undefined
  return stack === undefined ? undefined : { time: errors.mtime.toISOString(), stack }
}

/** Reads what the dead process `pid` has left in its data folder. A file that is missing or unreadable has no error. */
export const readCrash = async (dataDirectory: string, pid: number): Promise<Crash> => {
  const [logged, printed] = await Promise.allSettled([loggedCrash(dataDirectory, pid), printedError(dataDirectory)])
  if (logged.status === 'fulfilled' && logged.value !== undefined) return logged.value
  return { pid, error: printed.status === 'fulfilled' ? printed.value : undefined, isLogged: false }
}
