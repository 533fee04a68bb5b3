import { setTimeout as after } from 'node:timers/promises'
import type { LoadClient } from '../file/scenario.ts'
import type { Program } from '../program/program.ts'
import { type Connection, codeOfError, connection, logInAgain } from './connection.ts'
import { createUsersErrand, kmsErrand, loginErrand, rowsErrand } from './errands.ts'
import { keepPace, type PaceContext, pacesOf } from './pace.ts'
import { isHandleLost, isSessionLost, withRetries } from './retry.ts'
import { NO_ANSWER, OK, type Result } from './samples.ts'
import { type ThreadLabels, threadLabels, type Work, workIn } from './work.ts'
import type { LoadTarget } from './target.ts'

/** The proxy responds to each call within ten seconds, and a login takes four calls. After this time the response is considered lost. */
const ANSWER_MILLIS_MAX = 60_000

export type RunningClient = Readonly<{
  /** Connects, logs in and creates the keys. Rejects if a step fails. */
  prepare: () => Promise<void>
  /** Closes the connections, so that the next calls come from new programs. */
  disconnect: () => void
  /** Makes one more call in each thread, on the connections of the load. Resolves to the first failure. */
  probe: () => Promise<Result>
  /** Runs until the load ends. */
  run: (paced: PaceContext) => Promise<void>
}>

/** A thread that can make calls. `isLost`: its program has lost the connection. */
type ReadyThread = Readonly<{ work: Work; isLost: () => boolean }>

/** One thread. `opened`: its latest session. */
type Loop = {
  readonly connection: Connection
  readonly labels: ThreadLabels
  ready?: ReadyThread
  opened?: Readonly<{ program: Program; session: number }>
}

/** Opens a session for a thread. If that replaces a session, it logs in again, because a search without a login would just find nothing. */
const openSession = async (loop: Loop, target: LoadTarget): Promise<NonNullable<Loop['opened']>> => {
  const before = loop.opened
  const program = await loop.connection.program()
  const opened = (loop.opened = { program, session: await program.openSession() })
  if (before?.program !== program) return opened
  // The old session may be gone already.
  void (await program.call('C_CloseSession', before.session))
  await logInAgain(program, opened.session, target)
  return opened
}

const prepareThread = async ({ kind, key, keep }: LoadClient, loop: Loop, target: LoadTarget): Promise<ReadyThread> => {
  const { labels } = loop
  if (kind === 'login') return { work: loginErrand(target), isLost: () => false }
  if (kind === 'create-users') return { work: createUsersErrand(target, labels.next()), isLost: () => false }
  if (kind === 'encrypt-kms') return { work: await kmsErrand(target, key), isLost: () => false }
  if (kind === 'write-rows') return { work: await rowsErrand(target, key ?? '', labels.next()), isLost: () => false }
  const opened = await openSession(loop, target)
  const work = await workIn(kind, { ...opened, labels, key, keep }, target)
  return { work: work ?? loginErrand(target), isLost: opened.program.isClosed }
}

/** The return code of one attempt, or `NO_ANSWER`. */
const answered = async (attempt: Promise<string>): Promise<string> => {
  const late = new AbortController()
  try {
    return await Promise.race([
      attempt.catch(codeOfError),
      after(ANSWER_MILLIS_MAX, NO_ANSWER, { signal: late.signal }).catch(() => NO_ANSWER),
    ])
  } finally {
    late.abort()
  }
}

/** Runs a client of a scenario: several programs with several threads, which all make the same kind of call. */
export const runningClient = (client: LoadClient, index: number, prefix: string, target: LoadTarget): RunningClient => {
  const { connections = 1, sessions = 1 } = client
  const programs = Array.from({ length: connections }, () => connection(target))
  const loops = programs.flatMap((own, c) =>
    Array.from({ length: sessions }, (_, s): Loop => {
      const number = c * sessions + s
      return { connection: own, labels: threadLabels(`${prefix}-${client.name}.${number}`) }
    }),
  )
  const retry = { signal: target.interrupted }

  /** First reconnects, logs in or looks the key up, if the last attempt has shown the need. */
  const attempt = async (loop: Loop, isRepeat: boolean): Promise<string> => {
    const ready = loop.ready ?? (await prepareThread(client, loop, target).catch(codeOfError))
    if (typeof ready === 'string') return ready
    const code = await answered(ready.work(isRepeat))
    if (ready.isLost() || isSessionLost(code) || isHandleLost(code)) delete loop.ready
    else loop.ready = ready
    return code
  }

  const call = async (loop: Loop): Promise<Result> => {
    const result = await withRetries((isRepeat) => attempt(loop, isRepeat), retry)
    // The next call does not continue a change that this call has given up.
    delete loop.labels.creating
    delete loop.labels.deleting
    return result
  }

  /** Rejects with the error of the last attempt. */
  const prepare = async (loop: Loop): Promise<void> => {
    let failure: unknown
    const { code } = await withRetries(async () => {
      try {
        loop.ready = await prepareThread(client, loop, target)
        return OK
      } catch (error) {
        failure = error
        return codeOfError(error)
      }
    }, retry)
    if (code !== OK) throw failure
  }

  const disconnect = (): void => {
    for (const program of programs) program.close()
    for (const loop of loops) {
      // A new program generates a new key.
      delete loop.labels.own
      delete loop.labels.creating
      delete loop.ready
    }
  }

  return {
    disconnect,
    prepare: async () => {
      // Threads log in sequentially, because many simultaneous logins would add load.
      for (const loop of loops) if (!target.ended.aborted) await prepare(loop)
    },
    run: async (paced) => {
      const paces = pacesOf(client, index, loops.length)
      await Promise.all(paces.map((pace, i) => keepPace(pace, () => call(loops[i] as Loop), paced)))
      if (!paced.ended.aborted) disconnect()
    },
    probe: async () => (await Promise.all(loops.map(call))).find(({ code }) => code !== OK) ?? { code: OK },
  }
}
