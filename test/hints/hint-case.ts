import type { Arguments } from '../support/instance.ts'
import type { ToolName } from '../support/tools.ts'

/** A refusal whose hint is a command. `setup`, `call` and `follow` are shell commands, which may use the functions of `functions.sh`. */
export type HintCase = Readonly<{
  title: string
  /** The program and its subcommand or first option. */
  command: string
  /** The source file of the hint, below `packages`. Further cases for the same hint leave it out. */
  source?: string
  /** Options of `hsmlab up`. */
  up?: Arguments
  tools?: ReadonlyArray<ToolName>
  setup?: string
  /** Must fail at first, and succeed after `follow`. */
  call: string
  /** Runs the printed command with the function `hint`, which is the default. */
  follow?: string
  /** Replaces the repeated call if the hint does the call's work. It must fail at first, too. */
  outcome?: string
}>
