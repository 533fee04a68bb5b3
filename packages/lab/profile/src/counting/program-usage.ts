import { addedCounts, mostHeld, programName, type ProgramUsage } from '@hsmlab/operator-api'
import type { CallingProcess, ProgramIdentity } from '@hsmlab/ports'
import type { CallKind } from './call-kind.ts'
import { heldCount, type HeldCount, NOTHING_HELD } from './held-count.ts'

/** Further programs share one row. */
const PROGRAMS_MAX = 50
/** A process remembers this many different searches. */
const SEARCHES_MAX = 10_000
/** Processes that have ended, and whose history the next processes of their program continue. */
const ENDED_MAX = 16

/** Besides operations and searches, these calls use a session instead of preparing it. */
const OTHER_WORK: ReadonlySet<string> = new Set([
  'C_GetAttributeValue',
  'C_GenerateRandom',
  'C_Digest',
  'C_DigestFinal',
])

/** These calls destroy the session keys of one session or of all. */
const ENDING_KEYS: ReadonlySet<string> = new Set(['C_CloseSession', 'C_CloseAllSessions', 'C_Logout'])

/** A program that starts again for each operation also repeats its login and searches, so this outlives a process. */
type History = { readonly searches: Set<number>; hasOperated: boolean }

type Program = {
  readonly usage: { -readonly [Name in keyof ProgramUsage]: ProgramUsage[Name] }
  readonly ended: History[]
}

type Process = {
  readonly program: Program
  readonly history: History
  readonly sessions: HeldCount
  readonly sessionKeys: HeldCount
  /** Repeated searches and logins that no operation has followed yet. There is at most one of each for a session. */
  readonly repeated: { searches: number; logins: number }
  work: number
  /** The running calls of `ENDING_KEYS`. Another thread's call can see their effect before they end. */
  endingKeys: number
}

export interface ProgramUsages {
  readonly begin: (caller: CallingProcess, name: string) => void
  /** Counts a call that has ended. `search` is the fingerprint of its template. */
  readonly add: (caller: CallingProcess, name: string, kind: CallKind, isDone: boolean, search?: number) => void
  readonly remove: (caller: CallingProcess) => void
  /** Ends all processes and their histories, because a reset forces programs to log in and search again. Returns the processes. */
  readonly reset: () => ReadonlyArray<CallingProcess>
  /** The program under which a process is counted. */
  readonly identityOf: (caller: CallingProcess) => ProgramIdentity
  /** The open sessions of all processes of a program. */
  readonly sessionsOf: (program: string) => number
  /** What all processes hold together. */
  readonly held: Readonly<{ sessions: number; sessionKeys: number }>
  /** Ends all processes. */
  readonly finish: () => ReadonlyArray<ProgramUsage>
}

const newProgram = (program: ProgramIdentity): Program => ({
  usage: {
    ...program,
    starts: 0,
    operations: 0,
    searches: 0,
    logins: 0,
    sessions: 0,
    afterRepeatedSearch: 0,
    afterRepeatedLogin: 0,
    heldSessions: NOTHING_HELD,
    heldSessionKeys: NOTHING_HELD,
    unusableKeys: {},
  },
  ended: [],
})

/** Calls before the first operation are the start-up, and no repetition. */
const repeat = ({ history, repeated, sessions }: Process, kind: 'searches' | 'logins'): void => {
  if (history.hasOperated) repeated[kind] = Math.min(repeated[kind] + 1, Math.max(1, sessions.current()))
}

const countOperation = ({ program: { usage }, history, repeated }: Process): void => {
  history.hasOperated = true
  usage.afterRepeatedSearch += Math.min(1, repeated.searches)
  usage.afterRepeatedLogin += Math.min(1, repeated.logins)
  repeated.searches = Math.max(0, repeated.searches - 1)
  repeated.logins = Math.max(0, repeated.logins - 1)
}

const countDone = (own: Process, name: string, kind: CallKind, search = 0): void => {
  const { usage } = own.program
  const { searches } = own.history
  if (name === 'C_Initialize') usage.starts += 1
  if (name === 'C_OpenSession') usage.sessions += 1
  if (kind === 'operations' || kind === 'searches' || kind === 'logins') usage[kind] += 1
  if (kind === 'operations' || kind === 'searches' || OTHER_WORK.has(name)) own.work += 1
  if (kind === 'operations') countOperation(own)
  if (kind === 'logins') repeat(own, kind)
  if (kind !== 'searches') return
  if (searches.has(search)) repeat(own, kind)
  else if (searches.size < SEARCHES_MAX) searches.add(search)
}

/** Counts how the PKCS#11 processes use sessions, logins and searches, and sums that up by program. */
export const programUsages = (): ProgramUsages => {
  const programs = new Map<string, Program>()
  const processes = new Map<CallingProcess, Process>()
  const held = { sessions: 0, sessionKeys: 0 }

  const identityOf = (caller: CallingProcess): ProgramIdentity => {
    const { program = { program: programName() } } = caller.state()
    return programs.has(programName(program)) || programs.size < PROGRAMS_MAX ? program : { program: 'other programs' }
  }
  const open = (caller: CallingProcess): Process => {
    const name = programName(identityOf(caller))
    const program = programs.getOrInsertComputed(name, () => newProgram(identityOf(caller)))
    const history = program.ended.pop() ?? { searches: new Set(), hasOperated: false }
    const repeated = { searches: 0, logins: 0 }
    const own = { program, history, sessions: heldCount(), sessionKeys: heldCount(), repeated, work: 0, endingKeys: 0 }
    processes.set(caller, own)
    return own
  }
  const remove = (caller: CallingProcess, isReset = false): void => {
    const own = processes.get(caller)
    if (own === undefined) return
    processes.delete(caller)
    const { usage, ended } = own.program
    usage.heldSessions = mostHeld(usage.heldSessions, own.sessions.summary(own.work, isReset))
    usage.heldSessionKeys = mostHeld(usage.heldSessionKeys, own.sessionKeys.summary(own.work, isReset))
    usage.unusableKeys = addedCounts(usage.unusableKeys, caller.takeUnusableKeys())
    held.sessions -= own.sessions.current()
    held.sessionKeys -= own.sessionKeys.current()
    if (own.history.hasOperated && ended.length < ENDED_MAX) ended.push(own.history)
  }
  return {
    begin: (caller, name) => {
      const own = processes.get(caller) ?? open(caller)
      if (ENDING_KEYS.has(name)) own.endingKeys += 1
    },
    add: (caller, name, kind, isDone, search) => {
      const own = processes.get(caller) ?? open(caller)
      const { sessions, sessionKeys } = caller.state()
      held.sessions += own.sessions.set(sessions, own.work, name === 'C_CloseSession' ? 'released' : 'dropped')
      const ofKeys = name === 'C_DestroyObject' ? 'released' : own.endingKeys > 0 ? 'released-together' : 'dropped'
      held.sessionKeys += own.sessionKeys.set(sessionKeys, own.work, ofKeys)
      if (ENDING_KEYS.has(name)) own.endingKeys = Math.max(0, own.endingKeys - 1)
      if (isDone) countDone(own, name, kind, search)
      if (isDone && name === 'C_Finalize') remove(caller)
    },
    remove,
    reset: () => {
      const callers = [...processes.keys()]
      for (const caller of callers) remove(caller, true)
      for (const { ended } of programs.values()) ended.length = 0
      return callers
    },
    identityOf,
    sessionsOf: (name) =>
      [...processes.values()].reduce(
        (sum, own) => sum + (programName(own.program.usage) === name ? own.sessions.current() : 0),
        0,
      ),
    held,
    finish: () => {
      for (const caller of processes.keys()) remove(caller)
      return [...programs.values()].map(({ usage }) => usage)
    },
  }
}
