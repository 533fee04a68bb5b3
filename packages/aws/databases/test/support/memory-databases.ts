import * as E from 'fp-ts/lib/Either.js'
import { toBase64 } from '@hsmlab/base'
import type { DatabaseEngine, DatabaseFiles, RunningDatabase } from '@hsmlab/ports'

type Slow = 'copy' | 'make' | 'remove' | 'start' | 'stop'

const nothing = E.right(undefined)
const failed = (message: string) => E.left({ _tag: 'DatabaseFailed', message } as const)
const keyOf = ({ dataKey }: Pick<DatabaseFiles, 'dataKey'>): string =>
  dataKey === undefined ? 'plain' : toBase64(dataKey)

/** Fake database servers. `files` maps each folder to its encryption key, and a server starts only with that key. */
export const memoryDatabases = () => {
  const files = new Map<string, string>()
  const running = new Map<string, RunningDatabase>()
  const verifiers: string[] = []
  /** Kinds of work that a test has blocked, or has set to fail. */
  const held = new Map<Slow, Promise<void>>()
  const failing = new Set<Slow>()

  const copy = async (from: DatabaseFiles, to: DatabaseFiles) => {
    await held.get('copy')
    const found = files.get(from.id)
    if (found === undefined || failing.has('copy')) return failed('no space left on the disk')
    if (keyOf(from) === keyOf(to)) files.set(to.id, found)
    else files.set(to.id, found === keyOf(from) ? keyOf(to) : 'garbage')
    return nothing
  }
  const serverOf = (id: string): RunningDatabase => {
    let end = (): void => undefined
    const ended = new Promise<void>((resolve) => (end = resolve))
    const stop = async (): Promise<void> => {
      await held.get('stop')
      running.delete(id)
      end()
    }
    return {
      setPassword: async ({ verifier }) => {
        verifiers.push(verifier)
        return nothing
      },
      copyTo: (target) => copy({ id, dataKey: undefined }, { id: target, dataKey: undefined }),
      stop,
      kill: stop,
      ended,
    }
  }

  const databases: DatabaseEngine = {
    findVersion: async (wanted = '17.2') =>
      wanted.startsWith('17') ? E.right('17.2') : failed(`no PostgreSQL ${wanted}`),
    versions: async () => ['17.2'],
    freeAddress: async ({ number: port }, isTaken) => {
      const hosts = Array.from({ length: 30 }, (_none, index) => ({ address: `127.0.0.${index + 1}`, port }))
      const free = hosts.find((address) => !isTaken(address))
      return free === undefined ? failed('no address is free') : E.right(free)
    },
    verifierOf: (password) => `verifier of ${password}`,
    make: async (created, { version, login }) => {
      await held.get('make')
      if (failing.has('make')) return failed('no space left on the disk')
      files.set(created.id, keyOf(created))
      verifiers.push(login.verifier)
      return E.right(version)
    },
    start: async (started) => {
      await held.get('start')
      if (files.get(started.id) !== keyOf(started)) return failed('wrong key')
      if (running.has(started.id) || failing.has('start')) return failed('the port is taken')
      const server = serverOf(started.id)
      running.set(started.id, server)
      return E.right(server)
    },
    copy,
    remove: async (id) => {
      await held.get('remove')
      files.delete(id)
    },
    removeUnnamed: async (isNamed) => {
      const unnamed = [...files.keys()].filter((id) => !isNamed(id))
      for (const id of unnamed) files.delete(id)
      return unnamed.length
    },
    close: () => undefined,
  }
  /** Blocks one kind of work until the returned function is called. */
  const hold = (work: Slow): (() => void) => {
    let letGo = (): void => undefined
    held.set(work, new Promise((resolve) => (letGo = resolve)))
    return () => {
      held.delete(work)
      letGo()
    }
  }
  /** Simulates kill -9: the servers disappear, and blocked work never completes. */
  const killAll = (): void => {
    running.clear()
    held.clear()
  }
  return { databases, files, running, verifiers, failing, hold, killAll }
}
