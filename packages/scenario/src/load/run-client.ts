import { setTimeout as after } from 'node:timers/promises'
import type { LoadClient } from '../file/scenario.ts'
import { type Connection, codeOfError, connection } from './connection.ts'
import { createUsersErrand, kmsErrand, loginErrand, rowsErrand } from './errands.ts'
import { keepPace, type PaceContext, pacesOf } from './pace.ts'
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

type Loop = Readonly<{ connection: Connection; labels: ThreadLabels }>

const workOf = async (
  { kind, key, keep }: LoadClient,
  { connection: own, labels }: Loop,
  target: LoadTarget,
): Promise<Readonly<{ work: Work; isLost: () => boolean }>> => {
  if (kind === 'login') return { work: loginErrand(target), isLost: () => false }
  if (kind === 'create-users') return { work: createUsersErrand(target, labels.next()), isLost: () => false }
  if (kind === 'encrypt-kms') return { work: await kmsErrand(target, key), isLost: () => false }
  if (kind === 'write-rows') return { work: await rowsErrand(target, key ?? '', labels.next()), isLost: () => false }
  const program = await own.program()
  const thread = { program, session: await program.openSession(), labels, key, keep }
  const work = await workIn(kind, thread, target)
  return { work: work ?? loginErrand(target), isLost: program.isClosed }
}

/** The return code of one call, or `NO_ANSWER`. */
const answered = async (work: Work): Promise<string> => {
  const late = new AbortController()
  try {
    return await Promise.race([
      work().catch(codeOfError),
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
  const prepared = new Map<Loop, Awaited<ReturnType<typeof workOf>>>()

  /** Sends one call, and reconnects first if the connection was lost. */
  const call = async (loop: Loop): Promise<Result> => {
    const ready = prepared.get(loop) ?? (await workOf(client, loop, target).catch(codeOfError))
    if (typeof ready === 'string') return { code: ready }
    const code = await answered(ready.work)
    if (ready.isLost()) prepared.delete(loop)
    else prepared.set(loop, ready)
    return { code }
  }

  const disconnect = (): void => {
    for (const program of programs) program.close()
    // A new program generates a new key.
    for (const { labels } of loops) delete labels.own
    prepared.clear()
  }

  return {
    disconnect,
    prepare: async () => {
      // Threads log in sequentially, because many simultaneous logins would add load.
      for (const loop of loops) {
        if (target.ended.aborted) return
        prepared.set(loop, await workOf(client, loop, target))
      }
    },
    run: async (paced) => {
      const paces = pacesOf(client, index, loops.length)
      await Promise.all(paces.map((pace, i) => keepPace(pace, () => call(loops[i] as Loop), paced)))
      if (!paced.ended.aborted) disconnect()
    },
    probe: async () => (await Promise.all(loops.map(call))).find(({ code }) => code !== OK) ?? { code: OK },
  }
}
