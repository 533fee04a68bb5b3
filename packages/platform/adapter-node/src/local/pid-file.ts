import { randomUUID } from 'node:crypto'
import { link, mkdir, rm, writeFile } from 'node:fs/promises'
import { dirname } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import type { Tagged } from '@hsmlab/base'
import { system } from '../system/index.ts'
import { isRunning } from '../system/running-process.ts'
import { readFileIfAny } from './secret-file.ts'

/** Another running process holds the file. */
export type PidFileHeld = Tagged<'PidFileHeld', { pid: number }>
/** The file cannot be written or read. */
export type PidFileUnavailable = Tagged<'PidFileUnavailable', { path: string; cause: unknown }>

/** Returns `undefined` if the file does not exist. */
const holderOf = async (path: string): Promise<Readonly<{ pid: number; isAlive: boolean }> | undefined> => {
  const text = await readFileIfAny(path)
  if (text === undefined) return undefined
  const [pidText = '', identity = ''] = text.split('\n')
  const pid = Number(pidText)
  const isProcess = Number.isSafeInteger(pid) && pid > 0 && isRunning(pid)
  return { pid, isAlive: isProcess && (identity === '' || (await system.processes.hasIdentity(pid, identity))) }
}

/** Creates a hard link, unless the target name exists. */
const linkNew = async (from: string, to: string): Promise<boolean> => {
  try {
    await link(from, to)
    return true
  } catch (cause) {
    if (cause instanceof Error && 'code' in cause && cause.code === 'EEXIST') return false
    throw cause
  }
}

/** Removes the file of a dead holder. Only one process may do so at a time, because a slower process could remove the new holder's file. */
const clearDead = async (path: string): Promise<void> => {
  const turn = await take(`${path}.turn`)
  if (E.isLeft(turn)) return delay(TURN_MILLIS)
  if ((await holderOf(path))?.isAlive === false) await rm(path, { force: true })
  await turn.right.release()
}

/** The number of retries, and the delay between them, while other processes take over from a dead holder. */
const ATTEMPTS_MAX = 500
const TURN_MILLIS = 10

type PidLock = Readonly<{ release: () => Promise<void> }>

const take = async (path: string): Promise<E.Either<PidFileHeld, PidLock>> => {
  await mkdir(dirname(path), { recursive: true, mode: 0o700 })
  const own = `${path}.${randomUUID()}`
  try {
    await writeFile(own, `${process.pid}\n${await system.processes.ownIdentity()}\n`, { mode: 0o600 })
    for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      if (await linkNew(own, path)) return E.right({ release: () => rm(path, { force: true }) })
      const holder = await holderOf(path)
      if (holder?.isAlive === true) return E.left({ _tag: 'PidFileHeld', pid: holder.pid })
      if (holder !== undefined) await clearDead(path)
    }
    throw new Error(`${path} changes hands all the time`)
  } finally {
    await rm(own, { force: true })
  }
}

/**
 * Acquires `path` for this process, and stores its pid and process identity in the file. The file of a dead process is taken over, and the
 * file of a running process is left alone. The file is created atomically, so it is never seen empty.
 */
export const takePidFile = async (path: string): Promise<E.Either<PidFileHeld | PidFileUnavailable, PidLock>> => {
  try {
    return await take(path)
  } catch (cause) {
    return E.left({ _tag: 'PidFileUnavailable', path, cause })
  }
}
