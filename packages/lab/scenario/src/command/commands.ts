import { setTimeout as after } from 'node:timers/promises'
import { seconds } from '@hsmlab/html-report'
import type { Problem } from '@hsmlab/operator-api'
import { type Command, commandText } from '../file/own-programs.ts'
import { masker } from '../file/secrets.ts'
import { INTERRUPTED, NO_ANSWER, OK, type Result } from '../load/samples.ts'
import { type CommandEnd, type Group, type GroupOptions, startInGroup } from './group.ts'
import { type ExitEvidence, lastOutput } from './last-output.ts'
import { eachLine, ends, type Output, type OutputLine, plainLine } from './output.ts'

/** A report keeps this many lines from the start and from the end of a run's output. The second limit is for one command. */
const LINES_OF_RUN = 1000
const LINES_OF_COMMAND = 20

/** `evidence` is complete when the command has ended. */
export type StartedCommand = Pick<Group, 'pid' | 'stop' | 'kill' | 'suspend'> &
  Readonly<{ ended: Promise<Result>; evidence: () => ExitEvidence }>

/** Starts the commands of a scenario in the current folder, with hsmlab's environment variables, and collects their output. */
export type Commands = Readonly<{
  /** Sets a variable for the commands that start from now on. */
  set: (name: string, value: string) => void
  /** Starts a command, and adds each line of its output to the run's output. */
  start: (of: string, command: Command, see: (line: string) => void, options?: GroupOptions) => StartedCommand
  /**
   * Runs a command until it exits or `timeout` milliseconds pass. Output is kept only for the first run of each name and for failed runs.
   */
  run: (of: string, command: Command, timeout: number, options?: GroupOptions) => Promise<Result>
  /** The variables that were set with `set`. */
  added: () => Readonly<Record<string, string>>
  /** Masks the secrets of the run in a text. */
  masked: (text: string) => string
  output: () => Output
  /** Set once Docker could not start or remove a container. The results of the commands then say nothing about the program. */
  dockerProblem: () => Problem | undefined
}>

export type CommandsOptions = Readonly<{
  /** The complete environment of a command. */
  variables: NodeJS.ProcessEnv
  /** The list only grows. */
  secrets: () => ReadonlyArray<string>
  now: () => number
  /** Changes each line of output. A line that becomes empty is dropped. */
  edit?: (line: string) => string
  /** Stops the commands that `run` has started. */
  signal: AbortSignal
}>

/** The last matching line is reported as the reason for a failure. Indented stack frames and pytest's summary do not match. */
const NAMES_ERROR = /^(?!\s|===).*(?:error|exception|fail|CKR_)/i
/** hsmlab's own clients log the injected fault. That line does not explain the program's failure, so any other line is preferred. */
const OF_HSMLAB = /^(?:libhsmlab|hsmlab chaos )/

/** `cloudhsm-cli` prints its errors as JSON, whose last line is only a brace. The text of an injected error is removed. */
const CLI_ERROR = /^\s+"data": "(.*)",?$/

const dockerProblemOf = (why: string): Problem => {
  const hint = /already (?:in use|allocated)/.test(why)
    ? ' Several copies may run at once, so leave out --name and --publish.'
    : ''
  return { code: 'DockerFailed', message: `Docker has failed. This is not a failure of your program. ${why}${hint}` }
}

const resultOf = (ended: CommandEnd, why: string | undefined): Result => {
  if (ended._tag === 'NotStarted') return { code: 'not started', why: ended.reason }
  if (ended._tag === 'DockerFailed') return { code: 'docker failed', why: ended.reason ?? why ?? 'exit 125' }
  if (ended._tag === 'Exited' && ended.code === 0) return { code: OK }
  const code = ended._tag === 'Exited' ? `exit ${ended.code}` : ended.signal
  return { code, ...(why !== undefined && { why }) }
}

export const commands = ({ variables, secrets, now, signal, edit = (line) => line }: CommandsOptions): Commands => {
  const added: Record<string, string> = {}
  const output = ends<OutputLine>(LINES_OF_RUN)
  const seen = new Set<string>()
  let leftOut = 0
  let dockerProblem: Problem | undefined
  let known = { count: 0, mask: masker([]) }
  const masked = (text: string): string => {
    const all = secrets()
    if (all.length !== known.count) known = { count: all.length, mask: masker(all) }
    return known.mask(text)
  }

  const start = (
    of: string,
    command: Command,
    keep: (line: OutputLine) => void,
    options?: GroupOptions,
  ): StartedCommand => {
    const { stdout, stderr, ended, ...process } = startInGroup(command, { ...variables, ...added }, options)
    let mostRelevant: Readonly<{ rank: number; text: string }> | undefined
    const last = lastOutput()
    let hasFailed = false
    for (const stream of [stdout, stderr]) {
      eachLine(stream, (line) => {
        const text = edit(plainLine(masked(line)))
        if (text === '') return
        const ofCli = CLI_ERROR.exec(text)?.[1]
        const isError = ofCli !== undefined || NAMES_ERROR.test(text)
        const rank =
          OF_HSMLAB.test(text) || !/[\p{L}\d]/u.test(text) ? 0 : (isError ? 3 : 1) + (stream === stderr ? 1 : 0)
        if (rank >= (mostRelevant?.rank ?? 0))
          mostRelevant = { rank, text: ofCli === '' ? 'cloudhsm-cli has failed.' : (ofCli ?? text) }
        if (!OF_HSMLAB.test(text)) last.add(stream === stderr ? 'stderr' : 'stdout', text)
        keep({ at: now(), of, text })
      })
    }
    const finish = (how: CommandEnd): Result => {
      const result = resultOf(how, mostRelevant?.text)
      hasFailed = result.code !== OK
      if (how._tag === 'DockerFailed') dockerProblem ??= dockerProblemOf(result.why ?? result.code)
      return result
    }
    return { ...process, ended: ended.then(finish), evidence: () => last.evidence(hasFailed) }
  }

  const run: Commands['run'] = async (of, command, timeout, options) => {
    const lines = ends<OutputLine>(LINES_OF_COMMAND)
    const { ended, stop } = start(of, command, lines.add, { keepsContainers: true, ...options })
    const over = new AbortController()
    const end = (): void => over.abort()
    signal.addEventListener('abort', end)
    const late = { code: NO_ANSWER, why: `${masked(commandText(command))} did not end within ${seconds(timeout)}` }
    const waited = after(timeout, late, { signal: over.signal }).catch(() => ({ code: INTERRUPTED }))
    const result = await Promise.race([ended, waited])
    signal.removeEventListener('abort', end)
    end()
    await stop()
    if (result.code !== OK || !seen.has(of)) {
      lines.kept().forEach(output.add)
      leftOut += lines.leftOut()
    }
    seen.add(of)
    return result
  }

  return {
    masked,
    run,
    set: (name, value) => void (added[name] = value),
    added: () => added,
    dockerProblem: () => dockerProblem,
    start: (of, command, see, options) => {
      const keep = (line: OutputLine): void => {
        output.add(line)
        see(line.text)
      }
      return start(of, command, keep, options)
    },
    output: () => ({ lines: output.kept().toSorted((a, b) => a.at - b.at), leftOut: leftOut + output.leftOut() }),
  }
}
