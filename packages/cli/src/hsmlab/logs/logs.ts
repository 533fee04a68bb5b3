import { existsSync, readdirSync } from 'node:fs'
import { basename, join } from 'node:path'
import { setTimeout as after } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import {
  composeCommandOf,
  crashFields,
  findCrash,
  lastLines,
  logPath,
  systemErrorMessage,
  type Tail,
} from '@hsmlab/adapter-node/local'
import { isOfContainers } from '@hsmlab/instance'
import { printedName, type Problem, storedName } from '@hsmlab/operator-api'
import { CRASH } from '@hsmlab/ports'
import type { Colour } from '../colour.ts'
import { EXIT, type ExitCode } from '../outcome.ts'
import { type FileFollower, followLines } from './follow.ts'
import { readableLine, timeOf } from './readable-line.ts'

export type LogsOptions = Readonly<{
  dataDirectory: string
  /** Print only the log of this service. */
  service: string | undefined
  /** The number of most recent lines to print. */
  lines: number
  follow: boolean
  /** Print the lines unchanged. */
  json: boolean
  colour: Colour
  print: (text: string) => void
  /** Calls `run` when following should end. */
  onStopSignal: (run: () => void) => void
}>

const NEW_FILE_MILLIS = 500

/** Lists the log files of the main process and of the service processes. */
const logFiles = (dataDirectory: string): ReadonlyArray<string> => {
  const folder = join(dataDirectory, 'log')
  const services = existsSync(folder) ? readdirSync(folder).filter((name) => name.endsWith('.log')) : []
  return [logPath(dataDirectory), ...services.sort().map((name) => join(folder, name))].filter(existsSync)
}

const serviceOf = (path: string): string => basename(path, '.log').replace(/^hsmlab$/, 'operator')

const chosenFiles = ({ dataDirectory, service }: LogsOptions): ReadonlyArray<string> =>
  logFiles(dataDirectory).filter((path) => service === undefined || storedName(serviceOf(path)) === storedName(service))

type TimedLine = Readonly<{ time: string; line: string }>

/** Lines without a time get the time of the line before them. */
const dated = (lines: ReadonlyArray<string>): ReadonlyArray<TimedLine> => {
  let last = ''
  return lines.map((line) => {
    last = timeOf(line) || last
    return { time: last, line }
  })
}

const inOrder = (tails: ReadonlyArray<Tail>): ReadonlyArray<string> =>
  tails
    .flatMap(({ lines }) => dated(lines))
    .toSorted((a, b) => (a.time < b.time ? -1 : a.time > b.time ? 1 : 0))
    .map(({ line }) => line)

/** The line for a crash that the process could not log. The next start writes the line to the log. */
const unloggedCrash = async (dataDirectory: string): Promise<ReadonlyArray<string>> => {
  const crash = await findCrash(dataDirectory)
  return crash?.isLogged === false
    ? [JSON.stringify({ level: 'error', time: crash.error?.time, ...crashFields(crash), message: CRASH })]
    : []
}

const noLogs = (dataDirectory: string): Problem => ({
  code: 'NoLogs',
  message: isOfContainers(dataDirectory)
    ? `The services of ${dataDirectory} log to their containers: ${composeCommandOf(dataDirectory, 'logs --follow')}`
    : `There are no logs in ${dataDirectory}. Start hsmlab with: hsmlab up`,
})

const noLogOf = (service: string, files: ReadonlyArray<string>): Problem => ({
  code: 'NoLogs',
  message:
    files.length === 1
      ? 'All services ran in one process, and share one log. See: hsmlab logs'
      : `There is no log of ${JSON.stringify(printedName(service))} here. Choose one of: ${files.map(serviceOf).join(', ')}.`,
})

/** Follows the chosen log files, also new ones. */
const followAll = async (
  options: LogsOptions,
  ends: ReadonlyMap<string, number>,
  printLine: (line: string) => void,
): Promise<void> => {
  const followed = new Map<string, FileFollower>()
  const stopping = new AbortController()
  options.onStopSignal(() => stopping.abort())
  while (!stopping.signal.aborted) {
    for (const path of chosenFiles(options)) {
      if (!followed.has(path)) followed.set(path, await followLines(path, ends.get(path) ?? 0, printLine))
    }
    await after(NEW_FILE_MILLIS, undefined, { signal: stopping.signal }).catch(() => undefined)
  }
  await Promise.all([...followed.values()].map(({ stop }) => stop()))
}

/** Prints the newest lines of all logs in chronological order. With `follow`, it then prints new lines as they arrive. */
export const logs = async (options: LogsOptions): Promise<E.Either<Problem, ExitCode>> => {
  const { dataDirectory, service, lines, follow, json, colour, print } = options
  const printLine = (line: string): void => print(`${json ? line : readableLine(line, colour)}\n`)
  const [all, files] = [logFiles(dataDirectory), chosenFiles(options)]
  if (all.length === 0 && (!follow || isOfContainers(dataDirectory))) return E.left(noLogs(dataDirectory))
  if (service !== undefined && all.length > 0 && files.length === 0) return E.left(noLogOf(service, all))
  try {
    const tails = await Promise.all(files.map((path) => lastLines(path, lines)))
    const crash = files.includes(logPath(dataDirectory)) ? await unloggedCrash(dataDirectory) : []
    if (lines > 0) [...inOrder(tails), ...crash].slice(-lines).forEach(printLine)
    if (follow) await followAll(options, new Map(files.map((path, i) => [path, tails[i]?.end ?? 0])), printLine)
    return E.right(EXIT.done)
  } catch (cause) {
    return E.left({ code: 'LogsUnreadable', message: systemErrorMessage(cause) })
  }
}
