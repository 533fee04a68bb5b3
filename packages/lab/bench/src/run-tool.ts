import { type ChildProcess, execFile, spawn, type SpawnOptions } from 'node:child_process'
import { once } from 'node:events'
import { createInterface } from 'node:readline'
import { text } from 'node:stream/consumers'

type Environment = Readonly<Record<string, string | undefined>>

/** `hsmlab replay --json` prints 10 MB about a full cluster. */
const OUTPUT_BYTES_MAX = 256 * 1024 * 1024

/** A tool of the benchmark failed. `message` has its name and the reason. */
export class BenchFailure extends Error {}

/**
 * Runs a tool, and resolves to its output. Throws a `BenchFailure` with its error output when it fails. The tool is
 * killed after `withinMillis`; 0 means no limit.
 */
export const runTool = (
  file: string,
  args: ReadonlyArray<string>,
  env: Environment = {},
  withinMillis = 0,
  signal?: AbortSignal,
): Promise<string> =>
  new Promise((resolve, reject) => {
    const options = { env: { ...process.env, ...env }, timeout: withinMillis, maxBuffer: OUTPUT_BYTES_MAX, signal }
    execFile(file, args, options, (error, stdout, stderr) => {
      if (error === null) return resolve(stdout)
      const isLate = withinMillis > 0 && error.killed === true
      const why = isLate ? `it did not end within ${withinMillis / 1000} s` : stderr.trim() || error.message
      reject(new BenchFailure(`${file} ${args[0] ?? ''}: ${why}`))
    })
  })

/** Starts a server, and resolves when `isReady` accepts its output so far. */
export const startServer = async (
  file: string,
  args: ReadonlyArray<string>,
  env: Environment,
  isReady: (output: string, errors: string) => boolean,
  input: 'ignore' | 'pipe' = 'ignore',
): Promise<Readonly<{ child: ChildProcess; output: string }>> => {
  const options: SpawnOptions = { env: { ...process.env, ...env }, stdio: [input, 'pipe', 'pipe'] }
  const child = spawn(file, args, options)
  const failure = await new Promise<string | undefined>((resolve) => {
    let output = ''
    let errors = ''
    child.stderr?.on('data', (bytes: Buffer) => {
      errors += bytes.toString()
      if (isReady(output, errors)) resolve(output)
    })
    child.stdout?.on('data', (bytes: Buffer) => {
      output += bytes.toString()
      if (isReady(output, errors)) resolve(output)
    })
    child.once('error', ({ message }) => resolve(`failed: ${message}`))
    child.once('exit', () => resolve(`failed: ${errors.trim()}`))
  })
  if (failure === undefined || failure.startsWith('failed: ')) throw new BenchFailure(`${file}: ${failure ?? ''}`)
  return { child, output: failure }
}

export const stopServer = async (child: ChildProcess): Promise<void> => {
  if (child.exitCode !== null || child.signalCode !== null) return
  const exited = once(child, 'exit')
  child.kill('SIGTERM')
  await exited
}

/** A program that answers each line of its input with one line. */
export interface LineProgram {
  /** Throws a `BenchFailure` if the program has exited. A program that does not answer in `withinMillis` is killed; 0 means no limit. */
  readonly ask: (line: string, withinMillis?: number) => Promise<string>
  readonly stop: () => Promise<void>
}

/** `name` stands for the program in error messages. */
export const startLineProgram = (
  name: string,
  file: string,
  args: ReadonlyArray<string>,
  env: Environment = {},
): LineProgram => {
  const child = spawn(file, args, { env: { ...process.env, ...env } })
  const errors = text(child.stderr)
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]()
  let failure: string | undefined
  child.once('error', ({ message }) => (failure = `cannot start: ${message}`))
  // A write fails if the program has exited. `ask` then reports its error output.
  child.stdin.on('error', () => undefined)
  const giveUp = (millis: number): void => {
    failure = `did not answer within ${millis / 1000} s`
    child.kill('SIGKILL')
  }
  return {
    ask: async (line, withinMillis = 0) => {
      child.stdin.write(`${line}\n`)
      const timer = withinMillis > 0 ? setTimeout(giveUp, withinMillis, withinMillis) : undefined
      const answer = await lines.next()
      clearTimeout(timer)
      if (answer.done !== true) return answer.value
      const output = await errors
      throw new BenchFailure(`${name} ${failure ?? `has exited. ${output}`}`.trim())
    },
    stop: async () => (child.pid === undefined ? undefined : stopServer(child)),
  }
}
