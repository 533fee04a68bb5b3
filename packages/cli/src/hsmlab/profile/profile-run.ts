import { existsSync } from 'node:fs'
import { mkdir, rm, writeFile } from 'node:fs/promises'
import { dirname, join, resolve } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { systemClock } from '@hsmlab/adapter-node'
import {
  NOT_RUNNING,
  type Output,
  removeOutputs,
  systemReason,
  withControl,
  writeOutput,
} from '@hsmlab/adapter-node/local'
import type { CallCounts, Problem } from '@hsmlab/operator-api'
import { type Limit, limitProblem, type Profile, profileOf, profilePage, withMissingWaits } from '@hsmlab/profile'
import { EXIT } from '../outcome.ts'
import type { Context } from '../program/context.ts'
import { awsActions } from './aws-actions.ts'
import { type Observer, RUN_EXIT, type RunEnd } from '../run-command.ts'
import { refusalsText, runRefusals } from './run-refusals.ts'
import { profileText } from './text.ts'
import { writeText } from '../write-text.ts'

export type ProfileOptions = Readonly<{ command: string; limits: ReadonlyArray<Limit>; folder: string; json: boolean }>

const FILES = { page: 'profile.html', json: 'profile.json' }
const STOPPED: Problem = { code: NOT_RUNNING, message: 'hsmlab stopped before the command ended.' }

/** Node's recursive `mkdir` loops forever below /proc. The folder is not private, so that CI can collect it as another user. */
const makeFolder = async (path: string): Promise<void> => {
  if (existsSync(path)) return
  if (dirname(path) !== path) await makeFolder(dirname(path))
  await mkdir(path).catch((cause: unknown) => {
    // A concurrent run may have created the folder.
    if (!existsSync(path)) throw cause
  })
}

const inFolder = async (folder: string, work: () => Promise<void>): Promise<Problem | undefined> => {
  try {
    await makeFolder(resolve(folder))
    await work()
    return undefined
  } catch (cause) {
    return {
      code: 'FileFailed',
      message: `The profile cannot be written to ${folder}: ${systemReason(cause)}. Choose another folder with --report.`,
    }
  }
}

const outputsIn = (folder: string): readonly [page: Output, json: Output] => [
  [resolve(folder, FILES.page), 'profile-page'],
  [resolve(folder, FILES.json), 'profile-json'],
]

/** Removes the files of an earlier run, which could be mistaken for this one, and tests that they can be written. */
const clearFiles = async (folder: string): Promise<Problem | undefined> => {
  const removed = await removeOutputs(outputsIn(folder))
  if (E.isLeft(removed)) return { code: 'FileFailed', message: removed.left }
  return inFolder(folder, async () => {
    for (const [path] of outputsIn(folder)) {
      await writeFile(path, '')
      await rm(path, { force: true })
    }
  })
}

const writeFiles = async (folder: string, profile: Profile): Promise<Problem | undefined> => {
  // The command may have removed the folder.
  const problem = await inFolder(folder, async () => undefined)
  if (problem !== undefined) return problem
  const [page, json] = outputsIn(folder)
  const first = await writeOutput(page, profilePage(profile))
  const written = E.isLeft(first) ? first : await writeOutput(json, `${JSON.stringify(profile, undefined, 2)}\n`)
  return E.isLeft(written) ? { code: 'FileFailed', message: written.left } : undefined
}

/** The command's own failure comes first. */
const exitOf = ({ exitCode, limits }: Profile, isWritten: boolean): number => {
  if (exitCode !== 0) return exitCode
  if (limits.some(({ outcome }) => outcome === 'exceeded')) return RUN_EXIT.limitExceeded
  if (limits.some(({ outcome }) => outcome === 'not-checked')) return RUN_EXIT.limitNotChecked
  return isWritten ? EXIT.done : RUN_EXIT.notStarted
}

/** Prepares `hsmlab run --profile`. The profile goes to standard error, because standard output belongs to the command. */
export const profileRun = async (
  { command, limits, folder, json }: ProfileOptions,
  { io, warn }: Pick<Context, 'io' | 'warn'>,
): Promise<E.Either<RunEnd, Observer>> => {
  const message = await limitProblem(limits, awsActions)
  if (message !== undefined) return E.left({ exit: EXIT.usage, problem: { code: 'InvalidArgument', message } })
  const problem = await clearFiles(folder)
  if (problem !== undefined) return E.left({ exit: RUN_EXIT.notStarted, problem })
  const counted: E.Either<Problem, ReadonlyArray<CallCounts>>[] = []
  const refused = runRefusals()
  const rulesOff = new Set<string>()
  let startMicros: number | undefined
  return E.right({
    watch: async (dataDirectory) => {
      const status = await withControl(dataDirectory, ({ call }) => call('status', {}))
      if (E.isLeft(status)) return status
      for (const rule of status.right.rulesOff ?? []) rulesOff.add(rule)
      const started = await withControl(dataDirectory, ({ call }) => call('startProfile', {}))
      if (E.isLeft(started)) return started
      startMicros ??= Math.round(systemClock.wallMicros())
      const collectRefusals = refused.watch(dataDirectory)
      return E.right(async () => {
        await collectRefusals()
        const ended = await withControl(dataDirectory, ({ call }) => call('endProfile', {}))
        counted.push(
          E.isLeft(ended)
            ? E.left(ended.left.code === NOT_RUNNING ? STOPPED : ended.left)
            : E.right(withMissingWaits(ended.right.services)),
        )
      })
    },
    end: async (exitCode) => {
      const endMicros = Math.round(systemClock.wallMicros())
      const atMicros = startMicros ?? endMicros
      const services = E.map((lists: ReadonlyArray<ReadonlyArray<CallCounts>>) => lists.flat())(
        E.sequenceArray(counted),
      )
      const refusals = refused.collected()
      const profile = profileOf(
        { command, exitCode, atMicros, micros: endMicros - atMicros, refusals, rulesOff: [...rulesOff] },
        services,
        limits,
      )
      const failure = await writeFiles(folder, profile)
      if (failure !== undefined) warn(failure.message)
      const page = failure === undefined ? `\nPage: ${join(folder, FILES.page)}` : ''
      writeText(io.errors, `\n${json ? JSON.stringify(profile) : profileText(profile) + page}\n`)
      if (!json && exitCode !== 0) writeText(io.errors, refusalsText(refusals))
      return exitOf(profile, failure === undefined)
    },
  })
}
