/**
 * Keeps a process away from its limit of open files.
 *
 * At the limit, Node closes each new connection without an event, and logs cannot open their files. Nobody could be told the cause, and
 * even `hsmlab status` would get no answer. So the last descriptors are a reserve. A connection that arrives while only the reserve is free
 * lives just long enough to get an answer, and few of them are open at a time.
 */

import { closeSync, openSync, readdirSync, readFileSync } from 'node:fs'
import type { Socket } from 'node:net'
import { isObject } from '@hsmlab/base'
import { fileReserveOf, isOutOfFiles, OPEN_FILES_FIX, type OpenFiles, openFilesText } from '@hsmlab/operator-api'
import type { Logger } from '@hsmlab/ports'

/** How long a connection may use the reserve. `hsmlab status` takes two seconds during an outage. */
const SURPLUS_MILLIS_MAX = 5000
/** The share of the reserve that connections may use. The rest is for logs, objects and the control socket. */
const SURPLUS_SHARE = 0.25
const WATCH_MILLIS = 2000

/** Oldest first. */
const surplus = new Set<Socket>()
let lastRefusal: OpenFiles | undefined
let refusalCount = 0
let reportedLimit: number | undefined

export const isExhausted = (cause: unknown): boolean =>
  isObject(cause) && ['EMFILE', 'ENFILE'].includes(String(cause['code']))

const limitIn = (limits: string): number => Number(/^Max open files +(\d+)/m.exec(limits)?.[1] ?? Infinity)

/** For systems without proc(5). Windows has no such limit. */
const limitFromReport = (): number => {
  if (process.platform === 'win32') return Infinity
  const report = process.report.getReport() as { userLimits?: { open_files?: { soft?: number | string } } }
  return Number(report.userLimits?.open_files?.soft) || Infinity
}

/** A new descriptor has the lowest free number, so its number counts the open files up to the first gap. */
const probe = (): OpenFiles | undefined => {
  const isLinux = process.platform === 'linux'
  if (!isLinux && (reportedLimit ??= limitFromReport()) === Infinity) return undefined
  let descriptor: number | undefined
  try {
    descriptor = openSync(isLinux ? '/proc/self/limits' : '/dev/null', 'r')
    if (isLinux) reportedLimit = limitIn(readFileSync(descriptor, 'latin1'))
    return reportedLimit === undefined || reportedLimit === Infinity
      ? undefined
      : { open: descriptor, limit: reportedLimit }
  } catch (cause) {
    return isExhausted(cause) ? { isExhausted: true } : undefined
  } finally {
    if (descriptor !== undefined) closeSync(descriptor)
  }
}

/** Counts the open files of this process. `undefined`: it has no limit, or the system does not tell. */
export const measureOpenFiles = (): OpenFiles | undefined => {
  const probed = probe()
  if (probed === undefined || 'isExhausted' in probed || probed.open < probed.limit / 2) return probed
  try {
    return { ...probed, open: readdirSync('/dev/fd').length - 1 }
  } catch {
    return probed
  }
}

/** Returns the open files of another process of this user, if the system shows that no descriptor below its limit is free. */
export const findExhaustion = (pid: number): OpenFiles | undefined => {
  try {
    const limit = limitIn(readFileSync(`/proc/${pid}/limits`, 'latin1'))
    const open = readdirSync(`/proc/${pid}/fd`).filter((name) => Number(name) < limit).length
    return open < limit ? undefined : { open, limit }
  } catch {
    return undefined
  }
}

/** Call it for each accepted connection. If the connection uses the reserve, it is closed soon, and the result is the reason for its client. */
export const limitConnection = (socket: Socket): string | undefined => {
  const files = probe()
  if (files === undefined || !isOutOfFiles(files)) return undefined
  lastRefusal = files
  refusalCount += 1
  const timer = setTimeout(() => socket.destroy(), SURPLUS_MILLIS_MAX).unref()
  surplus.add(socket)
  socket.once('close', () => {
    clearTimeout(timer)
    surplus.delete(socket)
  })
  const [oldest] = surplus
  if (oldest !== undefined && surplus.size > Math.max(1, fileReserveOf(files) * SURPLUS_SHARE)) {
    surplus.delete(oldest)
    oldest.destroy()
  }
  return `${openFilesText('hsmlab', files)} ${OPEN_FILES_FIX}`
}

/** Returns a check of whether this process is out of files, or has refused a connection since this call. The check returns the open files if so. */
export const trackFileShortage = (): (() => OpenFiles | undefined) => {
  const before = refusalCount
  return () => {
    const files = measureOpenFiles()
    return files !== undefined && (refusalCount > before || isOutOfFiles(files)) ? files : undefined
  }
}

/** Logs when this process runs out of open files, and when it has some again. Returns the function that ends the watch. */
export const watchOpenFiles = (logger: Logger): (() => void) => {
  let wasOut = false
  const check = (): void => {
    const files = lastRefusal ?? probe()
    const isOut = files !== undefined && isOutOfFiles(files)
    if (isOut && !wasOut) logger.log('error', `${openFilesText('This process', files)} ${OPEN_FILES_FIX}`)
    if (wasOut && !isOut) logger.log('info', 'enough files can be opened, so new connections are served again')
    ;[wasOut, lastRefusal] = [isOut, undefined]
  }
  const timer = setInterval(check, WATCH_MILLIS).unref()
  return () => {
    clearInterval(timer)
    if (lastRefusal !== undefined) check()
  }
}
