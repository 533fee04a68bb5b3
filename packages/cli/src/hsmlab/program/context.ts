import { isIP } from 'node:net'
import type { Readable, Writable } from 'node:stream'
import { type Command, InvalidArgumentError, Option } from 'commander'
import * as E from 'fp-ts/lib/Either.js'
import { dataDirectory, type Environment, NOT_RUNNING, type InstanceAddress } from '@hsmlab/adapter-node/local'
import type { TimeExpression } from '@hsmlab/audit'
import { readDuration, visible } from '@hsmlab/base'
import { type HsmId, HsmIdCodec } from '@hsmlab/domain'
import { regionProblem } from '@hsmlab/domain/cluster'
import { type PrivateHostProcess, remoteInstanceOf } from '@hsmlab/instance'
import { CLUSTER_MODES, MODE_EXPECTED, readMode } from '@hsmlab/instance/facts'
import type { Problem } from '@hsmlab/operator-api'
import { type Colour, colourFor, verbatim } from '../colour.ts'
import { FolderNeeded } from '../instance-address.ts'
import { missingFolderText, otherFolderText } from '../missing-folder.ts'
import { EXIT, type ExitCode, type Outcome } from '../outcome.ts'
import { type Edge, TIME_EXPECTED, typedTime } from '@hsmlab/audit/typed-time'
import { withHints, writeText } from '../write-text.ts'

export type HsmlabIo = Readonly<{
  environment: Environment
  output: Writable & Readonly<{ isTTY?: boolean }>
  errors: Writable & Readonly<{ isTTY?: boolean }>
  /** Standard input, for commands that read it. */
  input: () => Readable
  /** Asks a question at the terminal. Missing when there is no terminal. */
  ask?: (question: string) => Promise<string | undefined>
  /** Calls `run` at each SIGINT and SIGTERM, and at Ctrl-Break on Windows. */
  onStopSignal: (run: () => void) => void
  /** A host process that the caller has started ahead for `hsmlab run` or `hsmlab temporary`. */
  hostForRun?: PrivateHostProcess | undefined
}>

/** The options that all commands share. */
export type Common = Readonly<{ json?: true; data?: string }>

/** The option of the commands whose screen on a terminal is brief. */
export type Unfolding = Readonly<{ all?: true }>

/** How commands print their results. The last result sets the exit code. */
export interface Context {
  readonly io: HsmlabIo
  /** The arguments as they were typed. */
  readonly args: ReadonlyArray<string>
  readonly colour: Colour
  /** Whether healthy details fold into counts: on a terminal, unless `--all` is given. A pipe gets every line. */
  readonly isBrief: (options: Unfolding) => boolean
  readonly print: (text: string) => void
  /** Prints a line on standard error. */
  readonly warn: (text: string) => void
  /** The selected instance: `--data`, else `HSMLAB_URL`, else the default data folder. */
  readonly instance: (options: Common) => InstanceAddress
  /** The data folder of the selected instance. Throws `FolderNeeded`, which aborts the command, if the instance is remote. */
  readonly data: (options: Common) => string
  /** The data folder in which to start an instance. `HSMLAB_URL` is ignored. */
  readonly dataHere: (options: Common) => string
  readonly printOutcome: (outcome: Outcome, options: Common) => void
  readonly fail: (problem: Problem, options: Common) => void
  /** Sets the exit code of a command that has printed its own results. */
  readonly end: (ended: E.Either<Problem, ExitCode>, options: Common) => void
  readonly exit: () => ExitCode
}

/** `writeText` keeps line feeds, so those in a quoted argument are escaped here. An argument is never a hint. */
export const withVisibleArguments = (message: string, args: ReadonlyArray<string>): string =>
  args
    .filter((each) => each.trim().includes('\n') || each.includes('hsmlab '))
    .reduce((text, each) => text.split(each).join(verbatim(visible(each))), message)

/** `settled`: the environment, extended with the data folder from the settings file. */
export const contextOf = (io: HsmlabIo, settled = io.environment, args: ReadonlyArray<string> = []): Context => {
  const { environment, output, errors } = io
  let exit: ExitCode = EXIT.done
  const print = (text: string): void => writeText(output, text)
  const dataHere = ({ data }: Common): string => dataDirectory(data, settled)
  const fail = (problem: Problem, { json, data = '' }: Common): void => {
    const { code } = problem
    const isNamed = data !== '' || (settled['HSMLAB_DATA'] ?? '') !== ''
    const missing = data === '' ? undefined : missingFolderText(problem, dataHere({ data }), environment)
    const elsewhere = isNamed || remoteInstanceOf(environment) ? undefined : otherFolderText(problem, dataHere({}))
    const message = missing ?? elsewhere ?? problem.message
    exit = code === NOT_RUNNING ? EXIT.notRunning : EXIT.failed
    if (json === true) print(`${JSON.stringify({ error: { code, message: withHints(message, errors) } })}\n`)
    else writeText(errors, `hsmlab: ${withVisibleArguments(message, args)}\n`)
  }
  const instance = (options: Common): InstanceAddress =>
    ((options.data ?? '') === '' ? remoteInstanceOf(environment) : undefined) ?? dataHere(options)
  const { ask } = io
  return {
    io: ask === undefined ? io : { ...io, ask: (question) => ask(withHints(question, errors)) },
    args,
    colour: colourFor(output.isTTY === true, environment),
    isBrief: ({ all }) => output.isTTY === true && all !== true,
    print,
    fail,
    warn: (text) => writeText(errors, `hsmlab: ${text}\n`),
    instance,
    dataHere,
    data: (options) => {
      const meant = instance(options)
      if (typeof meant !== 'string') throw new FolderNeeded(meant)
      return meant
    },
    printOutcome: (outcome, options) => {
      if (E.isLeft(outcome)) return fail(outcome.left, options)
      exit = outcome.right.exit ?? EXIT.done
      if (outcome.right.isExact === true && options.json !== true) return void output.write(`${outcome.right.text}\n`)
      print(
        `${options.json === true ? JSON.stringify(outcome.right.json, undefined, 2) : withVisibleArguments(outcome.right.text, args)}\n`,
      )
    },
    end: (ended, options) => {
      if (E.isLeft(ended)) fail(ended.left, options)
      else exit = ended.right
    },
    exit: () => exit,
  }
}

/** Adds a subcommand with the shared options `--json` and `--data`. */
export const commandUnder = (parent: Command, name: string, summary: string): Command =>
  parent
    .command(name)
    .description(summary)
    .option('--json', 'print JSON')
    .option('--data <DIR>', 'data folder of the instance [HSMLAB_DATA, else the nearest .hsmlab]')

export const wholeNumber =
  (least: number, most: number) =>
  (text: string): number => {
    const value = /^\d{1,15}$/.test(text) ? Number(text) : Number.NaN
    if (value >= least && value <= most) return value
    throw new InvalidArgumentError(`A whole number from ${least} to ${most}.`)
  }

/** Parses an IP address, or `localhost`. */
export const addressArgument = (text: string): string => {
  if (isIP(text) !== 0 || text === 'localhost') return text
  throw new InvalidArgumentError('An address of this machine, such as 127.0.0.1, or 0.0.0.0 for all of them.')
}

/** Parses an HTTP or HTTPS URL. */
export const httpUrlArgument = (text: string): string => {
  if (URL.canParse(text) && /^https?:$/.test(new URL(text).protocol)) return text
  throw new InvalidArgumentError('An address that begins with http:// or https://.')
}

export const textArgument =
  (pattern: RegExp, expected: string) =>
  (text: string): string => {
    if (pattern.test(text)) return text
    throw new InvalidArgumentError(expected)
  }

export const hsmIdArgument = (text: string): HsmId => {
  const hsmId = HsmIdCodec.decode(text)
  if (E.isRight(hsmId)) return hsmId.right
  throw new InvalidArgumentError('An HSM id, such as hsm-abcdefghijk.')
}

/** Reads a duration as whole milliseconds. A number without a unit is in seconds. */
export const durationArgument =
  (millisMax: number, expected = 'A time from 1ms to 24h, such as 30s.') =>
  (text: string): number => {
    const millis = Math.round(readDuration(/^\d+(?:\.\d+)?$/.test(text) ? `${text}s` : text) ?? 0)
    if (millis >= 1 && millis <= millisMax) return millis
    throw new InvalidArgumentError(expected)
  }

/** Parses a time in one of the formats of `typedTime`. */
export const timeArgument =
  (edge: Edge) =>
  (text: string): TimeExpression => {
    const when = typedTime(text, edge)
    if (when !== undefined) return when
    throw new InvalidArgumentError(`Give ${TIME_EXPECTED}.`)
  }

/** Collects the Regions of a repeated option. */
export const regionArgument = (text: string, before: ReadonlyArray<string>): ReadonlyArray<string> => {
  const problem = regionProblem(text)
  if (problem === undefined) return [...before, text]
  throw new InvalidArgumentError(problem)
}

/** Creates the option `--mode`, for the mode of a cluster. */
export const modeOption = (description: string): Option =>
  new Option('--mode <MODE>', description).choices(CLUSTER_MODES).argParser((text) => {
    const mode = readMode(text)
    if (mode !== undefined) return mode
    throw new InvalidArgumentError(MODE_EXPECTED)
  })
