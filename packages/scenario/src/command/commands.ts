import { setTimeout as after } from 'node:timers/promises'
import { type Command, commandText } from '../file/own-programs.ts'
import { seconds } from '../judge/words.ts'
import { INTERRUPTED, NO_ANSWER, OK, type Result } from '../load/samples.ts'
import { type Ended, startInGroup } from './group.ts'
import { eachLine, ends, type Output, type OutputLine, plainLine } from './output.ts'

/** A report has the first and the last so many lines of a run, and of one command in it. */
const LINES_OF_RUN = 1000
const LINES_OF_COMMAND = 20

export type StartedCommand = Readonly<{ ended: Promise<Result>; stop: () => Promise<void> }>

/** Starts the commands of a scenario in the current folder, with the variables of the product, and keeps their output. */
export type Commands = Readonly<{
  /** Sets a variable for the commands that start from now on. */
  set: (name: string, value: string) => void
  /** Starts a command whose output is all kept. */
  start: (of: string, command: Command, see: (line: string) => void) => StartedCommand
  /** Runs a command to its end, or for `timeout` milliseconds. Of several runs, the output of the first and of failed ones is kept. */
  run: (of: string, command: Command, timeout: number) => Promise<Result>
  /** Text with the secrets of the run replaced. */
  masked: (text: string) => string
  output: () => Output
}>

export type CommandsParts = Readonly<{
  /** All variables of a command. */
  variables: NodeJS.ProcessEnv
  secrets: () => ReadonlyArray<string>
  now: () => number
  /** Stops the commands that `run` has started. */
  signal: AbortSignal
}>

/** The last line of this kind explains a failure best. The indented lines of a stack trace do not, nor those of our module. */
const NAMES_ERROR = /^(?!\s|libhsmlab).*(?:error|exception|fail|CKR_)/i

const resultOf = (ended: Ended, why: string | undefined): Result => {
  if (ended._tag === 'NotStarted') return { code: 'not started', why: ended.reason }
  if (ended._tag === 'Exited' && ended.code === 0) return { code: OK }
  const code = ended._tag === 'Exited' ? `exit ${ended.code}` : ended.signal
  return { code, ...(why !== undefined && { why }) }
}

export const commands = ({ variables, secrets, now, signal }: CommandsParts): Commands => {
  const env = { ...variables }
  const output = ends<OutputLine>(LINES_OF_RUN)
  const seen = new Set<string>()
  let leftOut = 0
  const masked = (text: string): string => secrets().reduce((rest, secret) => rest.replaceAll(secret, '****'), text)

  const start = (of: string, command: Command, keep: (line: OutputLine) => void): StartedCommand => {
    const { stdout, stderr, ended, stop } = startInGroup(command, env)
    let telling: Readonly<{ rank: number; text: string }> | undefined
    for (const stream of [stdout, stderr]) {
      eachLine(stream, (line) => {
        const text = plainLine(masked(line))
        const rank = (NAMES_ERROR.test(text) ? 2 : 0) + (stream === stderr ? 1 : 0)
        if (rank >= (telling?.rank ?? 0)) telling = { rank, text }
        keep({ at: now(), of, text })
      })
    }
    return { stop, ended: ended.then((how) => resultOf(how, telling?.text)) }
  }

  const run: Commands['run'] = async (of, command, timeout) => {
    const lines = ends<OutputLine>(LINES_OF_COMMAND)
    const { ended, stop } = start(of, command, lines.add)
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
    set: (name, value) => void (env[name] = value),
    start: (of, command, see) =>
      start(of, command, (line) => {
        output.add(line)
        see(line.text)
      }),
    output: () => ({ lines: output.kept().toSorted((a, b) => a.at - b.at), leftOut: leftOut + output.leftOut() }),
  }
}
