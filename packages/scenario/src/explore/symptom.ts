import { type Inventory, RESOURCE_KINDS, type ResourceKind, RESOURCES } from '../file/resources.ts'
import { NO_ANSWER, OK, type Result as CommandResult } from '../load/samples.ts'

/** The visible failure of a run. */
export type Symptom = Readonly<{
  kind: 'fails' | 'hangs' | 'crashes' | 'check-fails' | 'leaves-more'
  /** For example `the program fails (exit 1)`. */
  text: string
  /** The last line that the program or the check printed. */
  said?: string
  /** For `leaves-more`: the counts of the clean run that were exceeded. */
  limits?: Partial<Inventory>
}>

const lastLineOf = ({ why }: CommandResult): Pick<Symptom, 'said'> => (why === undefined ? {} : { said: why })

/** A shell reports a crash of its command as 128 + the signal: SIGILL, SIGABRT, SIGBUS, SIGFPE or SIGSEGV. */
const CRASH = /^(?:SIG\w+|exit 13[24569])$/

/** `timeout`: the program's time limit in milliseconds. */
export const symptomOfProgram = (result: CommandResult, timeout: number): Symptom | undefined => {
  const { code } = result
  if (code === OK) return undefined
  if (code === NO_ANSWER) return { kind: 'hangs', text: `the program does not end within ${timeout / 1000} s` }
  const kind = CRASH.test(code) ? 'crashes' : 'fails'
  return { kind, text: `the program ${kind} (${code})`, ...lastLineOf(result) }
}

export const symptomOfCheck = (result: CommandResult): Symptom | undefined =>
  result.code === OK
    ? undefined
    : { kind: 'check-fails', text: `the check fails (${result.code})`, ...lastLineOf(result) }

export const symptomOfInventory = (found: Inventory, clean: Inventory): Symptom | undefined => {
  const kinds = RESOURCE_KINDS.filter((kind) => found[kind] > clean[kind])
  if (kinds.length === 0) return undefined
  const textOf = (kind: ResourceKind): string => `${found[kind]} ${RESOURCES[kind]} instead of ${clean[kind]}`
  return {
    kind: 'leaves-more',
    text: `the run leaves ${kinds.map(textOf).join(' and ')}`,
    limits: Object.fromEntries(kinds.map((kind) => [kind, clean[kind]])),
  }
}
