import { type ChildProcess, spawn } from 'node:child_process'
import { closeSync, openSync } from 'node:fs'
import { join } from 'node:path'
import type { Installation } from './find-postgres.ts'
import { postgresAccount } from './account.ts'

/** The number of recent output lines that are kept. */
const LINES_MAX = 50

/**
 * The program accesses the data folder through a descriptor, because its user may lack access to the parent folders. `start.c` uses the
 * same descriptor numbers.
 */
export const DATA_FOLDER = '/proc/self/fd/4'
const LIBRARY = '/proc/self/fd/5'

export type Program = Readonly<{
  installation: Installation
  library: string
  /** Absolute path of the data folder. */
  folder: string
  /** 64 bytes; `undefined`: the files are plain. */
  dataKey: Uint8Array | undefined
  /** Kills the program, because its files are thrown away. */
  discarded?: AbortSignal | undefined
}>

export type ExitStatus = Readonly<{ code: number | null; signal: NodeJS.Signals | null }>

export type RunningProgram = Readonly<{
  process: ChildProcess
  /** The program's most recent output lines. */
  lines: () => ReadonlyArray<string>
  onLine: (listener: (line: string) => void) => void
  ended: Promise<ExitStatus>
}>

/**
 * Runs a PostgreSQL program on a data folder. The program receives the key through a pipe, and exits when this process does. `input` is its
 * standard input.
 */
export const runProgram = (
  { installation, library, folder, dataKey, discarded }: Program,
  name: 'initdb' | 'postgres',
  args: ReadonlyArray<string>,
  input = '',
): RunningProgram => {
  const descriptors = [openSync(folder, 'r'), openSync(library, 'r')]
  const child = spawn(join(installation.folder, name), args, {
    ...postgresAccount(),
    cwd: '/',
    env: {
      LANG: 'C.UTF-8',
      PATH: process.env['PATH'],
      LD_LIBRARY_PATH: process.env['LD_LIBRARY_PATH'],
      LD_PRELOAD: LIBRARY,
      HSMLAB_DATABASE: dataKey === undefined ? 'plain' : 'encrypted',
    },
    stdio: ['pipe', 'pipe', 'pipe', 'pipe', ...descriptors],
  })
  for (const descriptor of descriptors) closeSync(descriptor)
  // SIGQUIT lets PostgreSQL end its child processes and free its shared memory.
  const kill = (): void => void child.kill('SIGQUIT')
  if (discarded?.aborted === true) kill()
  discarded?.addEventListener('abort', kill)
  child.once('close', () => discarded?.removeEventListener('abort', kill))

  const lines: string[] = []
  const listeners: Array<(line: string) => void> = []
  const see = (line: string): void => {
    lines.push(line)
    if (lines.length > LINES_MAX) lines.shift()
    for (const listener of listeners) listener(line)
  }
  for (const stream of [child.stdout, child.stderr]) {
    let rest = ''
    stream?.setEncoding('utf8').on('data', (text: string) => {
      const parts = (rest + text).split('\n')
      rest = parts.pop() ?? ''
      parts.forEach(see)
    })
  }
  // A program that has exited early does not read its input.
  const give = (stream: unknown, bytes: string | Uint8Array): void => {
    const pipe = stream as NodeJS.WritableStream
    pipe.on('error', () => undefined)
    pipe.end(bytes)
  }
  if (child.pid !== undefined) {
    give(child.stdin, input)
    give(child.stdio[3], dataKey ?? '')
  }
  return {
    process: child,
    lines: () => lines,
    onLine: (listener) => void listeners.push(listener),
    ended: new Promise((resolve) => {
      child.once('error', (error) => {
        see(error.message)
        resolve({ code: null, signal: null })
      })
      child.once('close', (code, signal) => resolve({ code, signal }))
    }),
  }
}

/** The program's last error line without the postgres prefix, for use in a message. */
export const errorLineOf = ({ lines }: Pick<RunningProgram, 'lines'>): string => {
  const errors = lines().filter((line) => /FATAL|PANIC|ERROR|error:|hsmlab:|ENOENT|EACCES/.test(line))
  return (errors.at(-1) ?? lines().at(-1) ?? 'no output').replace(/^.*?(FATAL|PANIC|ERROR): +/, '')
}
