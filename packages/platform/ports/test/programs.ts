import * as processes from 'node:child_process'
import { accessSync, constants, existsSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, isAbsolute, join, resolve, sep } from 'node:path'
import { promisify } from 'node:util'
import type { ExecutionContext } from 'ava'

/**
 * Helpers that start programs in tests. `npm test` must pass with only Node installed, so these functions take a `Program`, and a test gets
 * an external program only from `requireProgram`. `test/tidy.test.ts` forbids `node:child_process` in tests.
 */

declare const program: unique symbol

/** The path of a program that is known to be on this machine. */
export type Program = string & Readonly<{ [program]: true }>

export const NODE = process.execPath as Program

export const NPM = 'npm' as Program

/** npm runs its scripts with it. A script must get outside programs from `requireProgram`, as the test does. */
export const SH = '/bin/sh' as Program

/** The commands of npm packages start with it. */
export const ENV = '/usr/bin/env' as Program

const REPOSITORY = resolve(import.meta.dirname, '../../../..')

/** A program of the repository, or one that the test has built or installed in a temporary folder. */
export const ownProgram = (path: string): Program => {
  if ([REPOSITORY, tmpdir()].some((folder) => isAbsolute(path) && resolve(path).startsWith(folder + sep))) {
    return path as Program
  }
  throw new Error(`${path} is outside the repository and the temporary folder: get it from requireProgram`)
}

const isExecutable = (path: string): boolean => {
  try {
    accessSync(path, constants.X_OK)
    return statSync(path).isFile()
  } catch {
    return false
  }
}

/** Where a shell finds the command. */
export const onPath = (command: string): string | undefined =>
  (process.env['PATH'] ?? '')
    .split(delimiter)
    .map((folder) => resolve(command.includes(sep) ? command : join(folder, command)))
    .find(isExecutable)

/** The folder in which `scripts/install-test-tools` installs tools that have no system package. */
export const TOOLS_FOLDER = process.env['HSMLAB_TOOLS'] ?? '/var/cache/hsmlab-test-tools'

export type Reporter = Pick<ExecutionContext, 'pass' | 'fail' | 'log'>

/**
 * Logs why the test is skipped; the test then returns. In CI (`CI=true`) the test fails instead, unless `isOptional` is set.
 * scripts/test-runner/run-job.mjs counts the tests that logged this line.
 */
export const leaveOut = (t: Reporter, reason: string, isOptional = false): undefined => {
  t.log(`left out: ${reason}`)
  if (process.env['CI'] === 'true' && !isOptional) t.fail(reason)
  else t.pass(`left out: ${reason}`)
}

type Find = (name: string) => string | undefined

const found = (path: string | undefined): Program | undefined =>
  path !== undefined && isAbsolute(path) && existsSync(path) ? (path as Program) : undefined

/** Returns an external program. If it is missing, skips the test with the program's name and returns `undefined`. */
export const requireProgram = (t: Reporter, name: string, find: Find = onPath): Program | undefined =>
  found(find(name)) ?? leaveOut(t, `${name} is not installed: run scripts/install-test-tools as root`)

/** Like `requireProgram`, for a program that `scripts/install-test-tools` does not install and that CI may therefore lack. */
export const optionalProgram = (t: Reporter, name: string, find: Find = onPath): Program | undefined =>
  found(find(name)) ?? leaveOut(t, `${name} is not installed`, true)

type Arguments = ReadonlyArray<string>
type Options = Readonly<{ cwd?: string | undefined; env?: NodeJS.ProcessEnv | undefined; timeout?: number }>

export function spawn(
  program: Program,
  args: Arguments,
  options?: Omit<processes.SpawnOptionsWithoutStdio, 'shell'>,
): processes.ChildProcessWithoutNullStreams
export function spawn(
  program: Program,
  args: Arguments,
  options: Omit<processes.SpawnOptions, 'shell'>,
): processes.ChildProcess
export function spawn(program: Program, args: Arguments, options: processes.SpawnOptions = {}): processes.ChildProcess {
  return processes.spawn(program, args, options)
}

/** Blocks until the program has exited. */
export const spawnSync = (
  program: Program,
  args: Arguments,
  options: Omit<processes.SpawnSyncOptions, 'shell' | 'encoding'> = {},
): processes.SpawnSyncReturns<string> => processes.spawnSync(program, args, { ...options, encoding: 'utf8' })

/** Resolves with the program's output. Rejects with its error output if it fails. */
export const execute = (
  program: Program,
  args: Arguments,
  options: Options & Readonly<{ maxBuffer?: number }> = {},
): Promise<Readonly<{ stdout: string; stderr: string }>> => promisify(processes.execFile)(program, args, options)

/** The synchronous form of `execute`. */
export const executeSync = (program: Program, args: Arguments, options: Options = {}): string =>
  processes.execFileSync(program, args, { ...options, encoding: 'utf8', stdio: 'pipe' })
