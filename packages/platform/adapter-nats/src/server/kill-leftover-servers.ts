import { execFile } from 'node:child_process'
import { readdir, readFile } from 'node:fs/promises'
import { setTimeout as delay } from 'node:timers/promises'
import { promisify } from 'node:util'
import * as E from 'fp-ts/lib/Either.js'
import { isRunning, system, systemReason } from '@hsmlab/adapter-node/local'
import { serverArguments } from './spawn-nats-server.ts'

type CommandLine = readonly [pid: number, line: string]

const EXIT_MILLIS_MAX = 5000
const POLL_MILLIS = 20
const LIST_BYTES_MAX = 64 * 2 ** 20

const linesFromProc = async (): Promise<ReadonlyArray<CommandLine>> => {
  const lines: CommandLine[] = []
  for (const pid of (await readdir('/proc')).map(Number).filter((each) => each > 0)) {
    // A process may exit while the list is read.
    const line = await readFile(`/proc/${pid}/cmdline`, 'utf8').catch(() => '')
    lines.push([pid, line.replaceAll('\0', ' ').trimEnd()])
  }
  return lines
}

const linesFromPs = async (): Promise<ReadonlyArray<CommandLine>> => {
  const { stdout } = await promisify(execFile)('/bin/ps', ['-xww', '-o', 'pid=,args='], { maxBuffer: LIST_BYTES_MAX })
  return stdout.split('\n').map((line) => [Number.parseInt(line), line.trimEnd()])
}

/**
 * Kills the servers that `spawnNatsServer` has started with the configuration `file`. A server outlives its parent if the cleanup hook is
 * killed too, and nats-server does not lock its store. The caller must own that store. Right: the process ids. Windows is not searched.
 */
export const killLeftoverServers = async (file: string): Promise<E.Either<string, ReadonlyArray<number>>> => {
  if (process.platform === 'win32') return E.right([])
  const lines = await (process.platform === 'linux' ? linesFromProc() : linesFromPs()).then(E.right, E.left)
  if (E.isLeft(lines))
    return E.left(`The processes cannot be searched for an earlier nats-server: ${systemReason(lines.left)}.`)
  const pids = lines.right.flatMap(([pid, line]) => (line.endsWith(` ${serverArguments(file).join(' ')}`) ? pid : []))
  for (const pid of pids) system.processes.signal(pid, 'SIGKILL')
  const deadline = performance.now() + EXIT_MILLIS_MAX
  while (pids.some(isRunning) && performance.now() < deadline) await delay(POLL_MILLIS)
  const survivor = pids.find(isRunning)
  return survivor === undefined
    ? E.right(pids)
    : E.left(`The nats-server of an earlier start still uses the store. End process ${survivor}.`)
}
