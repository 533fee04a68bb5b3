/*
 * A service stores the controller's last responses in one small file, so that it can restart while the controller is down (P10). An
 * outdated file is worse than none, because it could restore access that was withdrawn. So each change is written synchronously, before
 * the service acts on it, and a file that cannot be replaced is removed. Changes are as rare as those of HSMs and network rules.
 *
 * The controller signs each response. The MAC in the first line also covers their order and completeness.
 */
import { createHmac, hkdfSync } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, renameSync, unlinkSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { system, systemReason } from '@hsmlab/adapter-node/local'
import { type Base64, decodeJson, fromBase64, mutex } from '@hsmlab/base'
import type { HasClock, HasLogger, LastKnown, Logger } from '@hsmlab/ports'
import type { ServiceHost } from './open-service.ts'

type Host = Pick<ServiceHost, 'paths' | 'isDiscarding'> & Readonly<{ env: HasClock & HasLogger }>
type LastKnownFile = Readonly<{ lastKnown: LastKnown; close: () => Promise<void> }>
type Mac = (text: string) => string

const Entries = t.array(t.tuple([t.string, t.string]))
const RETRY_MILLIS = 1000
const KEY_BYTES = 32

const attempt = <A>(work: () => A): E.Either<string, A> => E.tryCatch(work, systemReason)

const readEntries = (path: string, mac: Mac, logger: Logger): Map<string, string> => {
  if (!existsSync(path)) return new Map()
  // The flag refuses a read-only file, which may have missed a change.
  const read = attempt(() => readFileSync(path, { encoding: 'utf8', flag: 'r+' }))
  const [tag, text = ''] = E.isRight(read) ? read.right.split('\n') : []
  const entries = tag === mac(text) ? decodeJson(Entries, text) : undefined
  if (entries === undefined) {
    const why = E.isLeft(read) ? read.left : 'the file is damaged, or belongs to another service'
    logger.log('warn', "the controller's stored responses are ignored, so keys need the controller once", { path, why })
  }
  return new Map(entries)
}

/** A full disk has no room for a draft, but may take the content in place of the old one. The MAC detects a partial write. */
const replace = (path: string, content: string): void => {
  mkdirSync(dirname(path), { recursive: true, mode: 0o700 })
  try {
    writeFileSync(`${path}.draft`, content, { mode: 0o600 })
    renameSync(`${path}.draft`, path)
  } catch {
    writeFileSync(path, content, { mode: 0o600 })
  }
}

/** Returns whether the file is gone. */
const remove = (path: string): boolean => E.isRight(attempt(() => unlinkSync(path))) || !existsSync(path)

/** `secret`: a key that only this service has. A temporary instance never restarts, and gets no file. */
export const openLastKnown = ({ env, paths, isDiscarding }: Host, service: string, secret: Base64): LastKnownFile => {
  if (existsSync(paths.logsInMemory)) return { lastKnown: new Map<string, string>(), close: async () => undefined }
  const { clock, logger } = env
  const path = join(paths.lastKnown, service)
  const key = Buffer.from(hkdfSync('sha256', fromBase64(secret), '', 'hsmlab last known', KEY_BYTES))
  const mac: Mac = (text) => createHmac('sha256', key).update(text).digest('hex')
  const entries = readEntries(path, mac, logger)
  const inTurn = mutex()
  /** Set while the file lacks a change. */
  let cancelRetry: (() => void) | undefined
  let isClosed = false

  const save = (): void => {
    if (isClosed) return
    const text = JSON.stringify([...entries])
    const written = attempt(() => replace(path, `${mac(text)}\n${text}\n`))
    if (E.isLeft(written)) {
      const fields = { path, why: written.left, isOldFileRemoved: remove(path) }
      if (cancelRetry === undefined)
        logger.log('warn', "the controller's responses cannot be stored, so a restart needs the controller", fields)
    }
    cancelRetry?.()
    cancelRetry = E.isLeft(written) ? clock.after(RETRY_MILLIS, save) : undefined
    // Only a power cut needs the sync, so no call waits for it.
    void inTurn(() => Promise.allSettled([path, dirname(path)].map((each) => system.files.sync(each))))
  }

  return {
    lastKnown: {
      keys: () => entries.keys(),
      get: (name) => entries.get(name),
      set: (name, value) => {
        if (entries.get(name) === value) return
        entries.set(name, value)
        save()
      },
      delete: (name) => {
        if (entries.delete(name)) save()
      },
    },
    close: async () => {
      if (cancelRetry !== undefined) save()
      isClosed = true
      cancelRetry?.()
      await inTurn(async () => undefined)
      // A reset discards the history that these responses describe.
      if (isDiscarding?.() === true) remove(path)
    },
  }
}
