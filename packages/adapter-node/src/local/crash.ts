/**
 * Why the process of an instance has died. An uncaught error is written to the log as the process exits. A fatal error of Node, such as a
 * full heap, runs no more of our code and appears only on standard error. A process that is killed leaves nothing.
 */

import { readFile, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { isObject, parseJson } from '@hsmlab/event-sourcing'
import { CRASH, type Logger, stackOf, withoutValues } from '@hsmlab/ports'
import { INSTANCE_FILE_NAME } from './instance.ts'
import { lastLines } from './last-lines.ts'
import { detachedErrorsPath, logPath } from './log-path.ts'

/** `stack`: the last error with its stack frames, if the process has left one. `isLogged`: the instance's log has this crash. */
export type Crash = Readonly<{ pid: number; stack: string | undefined; isLogged: boolean }>

/** Starts that failed after the crash may have added lines to the log. */
const LINES_SEARCHED = 200
const ERROR_WITH_FRAMES = /^\[?((?:FATAL ERROR|\w*(?:Error|Exception))\b.*)((?:\r?\n +at .*)*)/gm

/** The last error that Node has printed, with its stack frames and without the values that it quotes. */
export const lastErrorIn = (stderr: string): string | undefined => {
  const [, error, frames = ''] = [...stderr.matchAll(ERROR_WITH_FRAMES)].at(-1) ?? []
  return error && withoutValues(error) + frames.replace(/ \{$/, '')
}

/** The members of the log line of a crash. */
export const crashFields = ({ pid, stack }: Omit<Crash, 'isLogged'>): Readonly<Record<string, string | number>> => ({
  crashedPid: pid,
  ...(stack === undefined ? { reason: 'it left no error, and was probably killed' } : { stack }),
})

/** Logs an uncaught error that ends this process, and leaves it uncaught. Returns the function that ends the watch. */
export const logUncaughtError = (logger: Logger): (() => void) => {
  const log = (cause: unknown): void => {
    if (process.listenerCount('uncaughtException') > 0) return
    logger.log('error', CRASH, crashFields({ pid: process.pid, stack: stackOf(cause) }))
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
  return line && { pid, stack: typeof line['stack'] === 'string' ? line['stack'] : undefined, isLogged: true }
}

/** A file that is older than the instance file belongs to an earlier instance. */
const printedError = async (dataDirectory: string): Promise<string | undefined> => {
  const path = detachedErrorsPath(dataDirectory)
  const [errors, instance] = await Promise.all([stat(path), stat(join(dataDirectory, INSTANCE_FILE_NAME))])
  return errors.mtimeMs >= instance.mtimeMs ? lastErrorIn(await readFile(path, 'utf8')) : undefined
}

/** Reads what the dead process `pid` has left in its data folder. A file that is missing or unreadable has no error. */
export const readCrash = async (dataDirectory: string, pid: number): Promise<Crash> => {
  const [logged, printed] = await Promise.allSettled([loggedCrash(dataDirectory, pid), printedError(dataDirectory)])
  if (logged.status === 'fulfilled' && logged.value !== undefined) return logged.value
  return { pid, stack: printed.status === 'fulfilled' ? printed.value : undefined, isLogged: false }
}
