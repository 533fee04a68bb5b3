import { type Either, map } from 'fp-ts/lib/Either.js'
import type { Problem } from '@hsmlab/operator-api'

/** The exit codes of `hsmlab`. Its help lists them. */
export const EXIT = {
  done: 0,
  /** The command was refused, or failed. */
  failed: 1,
  /** The arguments were invalid. */
  usage: 2,
  /** hsmlab is not running on the data folder. */
  notRunning: 3,
  /** A verification found a difference. */
  differs: 4,
  /** A search or a scenario tested too little for a verdict. */
  inconclusive: 5,
  interrupted: 130,
} as const
/** One of `EXIT`, or the exit code of a command that hsmlab ran. */
export type ExitCode = number

/** The result of a command, as JSON and as text. `isExact`: a program reads the text, so nothing in it is escaped. */
export type CommandResult = Readonly<{ json: unknown; text: string; exit?: ExitCode; isExact?: true }>

export type Outcome = Either<Problem, CommandResult>

export const commandResult = (json: unknown, text: string, exit: ExitCode = EXIT.done): CommandResult => ({
  json,
  text,
  exit,
})

/** For a text in the format of another program, such as a shell. */
export const exactResult = (json: unknown, text: string): CommandResult => ({ json, text, isExact: true })

/** For large results: builds only the format that is printed. */
export const lazyResult = (json: () => unknown, text: () => string, exit: ExitCode): CommandResult => ({
  get json() {
    return json()
  },
  get text() {
    return text()
  },
  exit,
})

/** Ends the text of a result with its verdict, after all notices. A brief screen sets it off by an empty line. */
export const withVerdict = (outcome: Outcome, verdict: string, isBrief: boolean): Outcome =>
  map(({ json, text, exit }: CommandResult) =>
    commandResult(json, `${text}${isBrief ? '\n\n' : '\n'}${verdict}`, exit),
  )(outcome)
