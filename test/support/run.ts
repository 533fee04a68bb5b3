import type { ChildProcess } from 'node:child_process'
import { type Program, spawn } from '@hsmlab/ports/programs'

/** The result of a command. `text` is its standard output followed by its standard error. */
export type CommandResult = Readonly<{ status: number | null; stdout: Buffer; stderr: string; text: string }>

/** A program with its arguments. */
export type CommandLine = readonly [Program, ...string[]]

export type RunOptions = Readonly<{
  cwd?: string
  env?: NodeJS.ProcessEnv
  /** The command's standard input. Default: empty. */
  input?: string | Buffer
  /** The command is killed after this time. Default: 3 minutes. */
  millisMax?: number
  /** The user that the command runs as. Only root can choose one. */
  uid?: number
}>

/** Long enough for a busy machine. A command that hangs is killed after this time. */
export const RUN_MILLIS_MAX = 180_000

/** Each process has its own process group, so that it and its children can be killed when the tests end. */
const running = new Set<ChildProcess>()
process.once('exit', () => {
  for (const child of running) killGroup(child)
})

/** Sends SIGKILL to a process and its children. */
export const killGroup = ({ pid }: ChildProcess): void => {
  try {
    if (pid !== undefined) process.kill(-pid, 'SIGKILL')
  } catch {
    // The process has already exited.
  }
}

/** Starts a process that is killed when the tests end, if it still runs. Its three standard streams are pipes. */
export const launch = (command: Program, args: ReadonlyArray<string>, { cwd, env, uid }: RunOptions = {}) => {
  const child = spawn(command, args, { cwd, env, uid, stdio: 'pipe', detached: true })
  running.add(child)
  child.once('exit', () => running.delete(child))
  child.stdin.on('error', () => undefined) // The process may exit without reading its input.
  return child
}

/** Runs a command, and waits until it exits. */
export const run = (command: Program, args: ReadonlyArray<string>, options: RunOptions = {}): Promise<CommandResult> =>
  new Promise((resolve, reject) => {
    const child = launch(command, args, options)
    const stdout: Buffer[] = []
    const stderr: Buffer[] = []
    child.stdout.on('data', (chunk: Buffer) => stdout.push(chunk))
    child.stderr.on('data', (chunk: Buffer) => stderr.push(chunk))
    const late = setTimeout(() => killGroup(child), options.millisMax ?? RUN_MILLIS_MAX)
    child.once('error', reject)
    child.once('close', (status) => {
      clearTimeout(late)
      const [out, err] = [Buffer.concat(stdout), Buffer.concat(stderr).toString()]
      resolve({ status, stdout: out, stderr: err, text: out.toString() + err })
    })
    child.stdin.end(options.input ?? '')
  })
