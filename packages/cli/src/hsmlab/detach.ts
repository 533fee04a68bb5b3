import { type ChildProcess, spawn } from 'node:child_process'
import { closeSync, openSync, readFileSync, renameSync, rmSync, truncateSync, writeSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as after } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { findAbove, MEMORY_ENVIRONMENT, readInstanceFile, systemReason } from '@hsmlab/adapter-node/local'
import { decodeJson, unlessThrown } from '@hsmlab/event-sourcing'
import { dataFolderProblem, logPath } from '@hsmlab/product'
import type { Problem } from '@hsmlab/protocol/local'
import type { Started } from './start-text.ts'
import { startedOn } from './started-on.ts'

const BIN = findAbove(import.meta.url, 'bin/hsmlab.mjs')
const POLL_MILLIS = 10
/** A first start takes about a second; a machine under load may take much longer. */
const READY_MILLIS_MAX = 120_000

/**
 * The process prints its result as JSON into one file, and a crash into another. Each start has files of its own: two
 * may begin at the same moment.
 */
const resultPath = (dataDirectory: string): string => join(dataDirectory, `up-${process.pid}.json`)
const errorsPath = (dataDirectory: string): string => join(dataDirectory, `up-${process.pid}.err`)
/** Where later crashes of a product that became ready are printed. */
const readyErrorsPath = (dataDirectory: string): string => join(dataDirectory, 'up.err')

/** Reserves space, so that the reason can be written when the disk is full. The process writes over the blanks. */
const BLANKS = ' '.repeat(4096)

const openReserved = (path: string): number => {
  const file = openSync(path, 'w', 0o600)
  // At position 0, so that the process also writes from the beginning.
  writeSync(file, BLANKS, 0)
  return file
}

const keepErrors = (dataDirectory: string): void => {
  const path = errorsPath(dataDirectory)
  if (readFileSync(path, 'utf8').trim() === '') truncateSync(path)
  renameSync(path, readyErrorsPath(dataDirectory))
}

const Failed = t.type({ error: t.type({ message: t.string }) })

/** The reason in the JSON that the process printed. `undefined`: it ended before it printed a result. */
const reasonIn = (path: string): string | undefined =>
  unlessThrown(() => decodeJson(Failed, readFileSync(path, 'utf8')))?.error.message

/** Why the process ended before it was ready. The file of a crash is kept, because it holds the stack. */
const whyEnded = (dataDirectory: string, how: string): string => {
  const path = errorsPath(dataDirectory)
  const crash = readFileSync(path, 'utf8').trim()
  if (/^\s+at /m.test(crash)) {
    const error = /^\w*Error.*$/m.exec(crash)?.[0] ?? 'it hit a defect'
    return `The product ended: ${error}. The whole error is in ${path}.`
  }
  rmSync(path)
  const reason = reasonIn(resultPath(dataDirectory)) ?? crash
  return reason === '' ? `The product ended with ${how} and gave no reason. See ${logPath(dataDirectory)}.` : reason
}

type WhenReady<A> = (millis: number) => Promise<E.Either<Problem, A>>

const untilReady = async <A>(
  child: ChildProcess,
  dataDirectory: string,
  begin: number,
  whenReady: WhenReady<A>,
): Promise<E.Either<Problem, A>> => {
  let ended: string | undefined
  child.once('exit', (code, signal) => (ended = signal ?? `exit code ${code}`))
  child.once('error', (error) => (ended = systemReason(error)))
  while (performance.now() - begin < READY_MILLIS_MAX) {
    const instance = await readInstanceFile(dataDirectory)
    if (instance !== undefined && instance.pid === child.pid) {
      keepErrors(dataDirectory)
      return whenReady(performance.now() - begin)
    }
    if (ended !== undefined) return E.left({ code: 'StartFailed', message: whyEnded(dataDirectory, ended) })
    await after(POLL_MILLIS)
  }
  return E.left({
    code: 'StartTooSlow',
    message: `The product is not ready yet; see ${logPath(dataDirectory)}. To stop it, end process ${child.pid ?? ''}.`,
  })
}

/** Runs `hsmlab up` or `hsmlab join` in a process of its own, and resolves when it is ready or has failed. */
export const runDetached = async <A>(
  dataDirectory: string,
  args: ReadonlyArray<string>,
  whenReady: WhenReady<A>,
  variables: Readonly<Record<string, string>> = {},
): Promise<E.Either<Problem, A>> => {
  const begin = performance.now()
  const problem = await dataFolderProblem(dataDirectory)
  if (problem !== undefined) return E.left(problem)
  const result = openReserved(resultPath(dataDirectory))
  const errors = openReserved(errorsPath(dataDirectory))
  const child = spawn(process.execPath, [BIN, ...args, '--json'], {
    detached: true,
    env: { ...MEMORY_ENVIRONMENT, ...process.env, ...variables },
    stdio: ['ignore', result, errors],
  })
  closeSync(result)
  closeSync(errors)
  child.unref()
  try {
    return await untilReady(child, dataDirectory, begin, whenReady)
  } finally {
    rmSync(resultPath(dataDirectory), { force: true })
  }
}

/** Starts the product in the background. `args`: the options of `hsmlab up`. */
export const startDetached = (
  dataDirectory: string,
  args: ReadonlyArray<string>,
  variables: Readonly<Record<string, string>> = {},
): Promise<E.Either<Problem, Started>> =>
  runDetached(dataDirectory, ['up', ...args], (millis) => startedOn(dataDirectory, millis), variables)
