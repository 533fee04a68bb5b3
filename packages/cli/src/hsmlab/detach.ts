import { type ChildProcess, spawn } from 'node:child_process'
import { closeSync, openSync, readFileSync, renameSync, rmSync, truncateSync, writeSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as after } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import {
  detachedErrorsPath,
  findAbove,
  lastErrorIn,
  logPath,
  MEMORY_ENVIRONMENT,
  readInstanceFile,
  systemReason,
} from '@hsmlab/adapter-node/local'
import { decodeJson, unlessThrown } from '@hsmlab/base'
import { dataFolderProblem, unusableFolder } from '@hsmlab/instance'
import type { Problem } from '@hsmlab/operator-api'
import type { StartSummary } from './start-text.ts'
import { startedOn } from './started-on.ts'

const BIN = findAbove(import.meta.url, 'bin/hsmlab.mjs')
const POLL_MILLIS = 10
/**
 * A first start takes about a second. The child gives each of its steps a minute, and then reports the cause. This limit is longer than all
 * those steps together, so that it does not hide that report.
 */
const READY_MILLIS_MAX = 600_000

/**
 * The child writes its JSON result to one file, and crash output to another. The file names are unique, because two starts may run at the
 * same time.
 */
const resultPath = (dataDirectory: string): string => join(dataDirectory, `up-${process.pid}.json`)
const errorsPath = (dataDirectory: string): string => join(dataDirectory, `up-${process.pid}.err`)

/** Reserves disk space, so that the reason for a failure can be written even if the disk is full. The child overwrites the blanks. */
const BLANKS = ' '.repeat(4096)

const openReserved = (path: string): number => {
  const file = openSync(path, 'w', 0o600)
  // An explicit position leaves the file offset at 0, so that the child also writes from the beginning.
  try {
    writeSync(file, BLANKS, 0)
  } catch (cause) {
    closeSync(file)
    throw cause
  }
  return file
}

const openOutputs = (dataDirectory: string): E.Either<Problem, readonly [result: number, errors: number]> => {
  try {
    return E.right([openReserved(resultPath(dataDirectory)), openReserved(errorsPath(dataDirectory))])
  } catch (cause) {
    const problem = unusableFolder(dataDirectory, systemReason(cause))
    for (const pathOf of [resultPath, errorsPath]) rmSync(pathOf(dataDirectory), { force: true })
    return E.left(problem)
  }
}

const keepErrors = (dataDirectory: string): void => {
  const path = errorsPath(dataDirectory)
  if (readFileSync(path, 'utf8').trim() === '') truncateSync(path)
  renameSync(path, detachedErrorsPath(dataDirectory))
}

const Failed = t.type({ error: t.type({ message: t.string }) })

/** Reads the error message from the child's JSON result. `undefined`: the child exited without printing a result. */
const reasonIn = (path: string): string | undefined =>
  unlessThrown(() => decodeJson(Failed, readFileSync(path, 'utf8')))?.error.message

/** Explains why the child exited before it was ready. The crash output is kept, because it contains the stack trace. */
const whyEnded = (dataDirectory: string, how: string, isInterrupted: boolean): string => {
  const path = errorsPath(dataDirectory)
  const crash = readFileSync(path, 'utf8').trim()
  const [error] = lastErrorIn(crash)?.split('\n') ?? []
  if (error !== undefined) return `The instance ended: ${error}. The whole error is in ${path}.`
  rmSync(path)
  const reason = reasonIn(resultPath(dataDirectory)) ?? crash
  if (reason === '' && isInterrupted) return 'The start was interrupted.'
  return reason === '' ? `The instance ended with ${how} and gave no reason. See ${logPath(dataDirectory)}.` : reason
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
    if (instance !== undefined && instance.pid === child.pid && !child.killed) {
      keepErrors(dataDirectory)
      return whenReady(performance.now() - begin)
    }
    if (ended !== undefined)
      return E.left({ code: 'StartFailed', message: whyEnded(dataDirectory, ended, child.killed) })
    await after(POLL_MILLIS)
  }
  return E.left({
    code: 'StartTooSlow',
    message: `The instance is not ready yet; see ${logPath(dataDirectory)}. To stop it, end process ${child.pid ?? ''}.`,
  })
}

/** Runs `hsmlab up` or `hsmlab join` in a detached process, and resolves when that process is ready or has failed. */
export const runDetached = async <A>(
  dataDirectory: string,
  args: ReadonlyArray<string>,
  whenReady: WhenReady<A>,
  variables: Readonly<Record<string, string>> = {},
  interrupted?: Promise<void>,
): Promise<E.Either<Problem, A>> => {
  const begin = performance.now()
  const problem = await dataFolderProblem(dataDirectory, false)
  if (problem !== undefined) return E.left(problem)
  const files = openOutputs(dataDirectory)
  if (E.isLeft(files)) return files
  const [result, errors] = files.right
  const child = spawn(process.execPath, [BIN, ...args, '--json'], {
    detached: true,
    env: { ...MEMORY_ENVIRONMENT, ...process.env, ...variables },
    stdio: ['ignore', result, errors],
  })
  closeSync(result)
  closeSync(errors)
  child.unref()
  void interrupted?.then(() => child.kill())
  try {
    return await untilReady(child, dataDirectory, begin, whenReady)
  } finally {
    rmSync(resultPath(dataDirectory), { force: true })
  }
}

/** Starts an instance in the background. `args`: the options of `hsmlab up`. `interrupted` cancels the start. */
export const startDetached = (
  dataDirectory: string,
  args: ReadonlyArray<string>,
  variables: Readonly<Record<string, string>> = {},
  interrupted?: Promise<void>,
): Promise<E.Either<Problem, StartSummary>> =>
  runDetached(dataDirectory, ['up', ...args], (millis) => startedOn(dataDirectory, millis), variables, interrupted)

/** The arguments that a background process inherits. Its parent prints the result, and has chosen the data folder and read the settings. */
export const inheritedArguments = (args: ReadonlyArray<string>): ReadonlyArray<string> =>
  args.filter(
    (argument, index) =>
      !/^(?:-d+|--detach|--json|--(?:data|config)(?:=.*)?)$/s.test(argument) &&
      !/^--(?:data|config)$/.test(args[index - 1] ?? ''),
  )
