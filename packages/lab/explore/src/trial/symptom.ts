import { countText } from '@hsmlab/base'
import { type ExitEvidence, OK, type Result } from '@hsmlab/scenario/engine'
import type { Difference } from '../compare/differences.ts'
import type { Ending } from './attempt.ts'
import type { Baseline } from './baseline.ts'
import type { Leak } from './leaks.ts'

/** The kinds of symptom, which are also the rules of a file of accepted findings. */
export const SYMPTOMS = {
  'loses-data': { ranks: [1], meaning: 'A key, object or file is lost, or can no longer be decrypted.' },
  'check-fails': {
    ranks: [1, 2],
    meaning:
      'The check fails. The rank is 2 if the program exits 0, and 1 if it fails and the check had passed on the starting state.',
  },
  'work-missing': {
    ranks: [2],
    meaning:
      'The program exits 0, but a resource is missing, differs, was not removed, or stays under a disabled KMS key.',
  },
  'no-recovery': { ranks: [3], meaning: 'A server does not serve again, or a second run fails.' },
  hangs: { ranks: [3], meaning: 'The program exceeds --timeout, or has no timeout for a stalled call.' },
  crashes: { ranks: [3], meaning: 'The program dies from a signal.' },
  'retry-storm': { ranks: [3], meaning: 'The program repeats a failing call many times without backoff.' },
  'leaves-more': { ranks: [4], meaning: 'The program succeeds, and leaves more resources than a clean run.' },
  leaks: { ranks: [4], meaning: 'The program succeeds, but holds sessions or session keys that a clean run releases.' },
  fails: { ranks: [5], meaning: 'The program fails under a transient fault, and no damage is found.' },
} as const

export const SYMPTOM_KINDS = Object.keys(SYMPTOMS) as ReadonlyArray<keyof typeof SYMPTOMS>

/** The names of the ranks. Rank 1 is the most harmful. */
export const RANKS = {
  1: 'data loss',
  2: 'silent failure',
  3: 'no recovery',
  4: 'leftovers',
  5: 'clean failure',
} as const
export type Rank = keyof typeof RANKS

export const RANK = { dataLoss: 1, silentFailure: 2, noRecovery: 3, leftovers: 4, cleanFailure: 5 } as const

/** A server's exit after it was ready. `failedCalls` includes retries. */
export type ServerExit = Readonly<{ failedCalls: number }> & ExitEvidence

/** How an incident interrupted a program's service. `result`: one of the failures. A failed start or an exit has no code. */
export type Interruption = Readonly<{ result: Partial<Result>; exit?: ServerExit }> &
  (
    | Readonly<{ _tag: 'lost'; count: number; unit: 'request' | 'run' | 'start' }>
    /** `for-good`: a restart did not help either, or was not possible. */
    | Readonly<{ _tag: 'until-healed' | 'until-restart' | 'for-good' }>
  )

/** For example `lost 1 request`. */
export const interruptionText = (interruption: Interruption): string => {
  switch (interruption._tag) {
    case 'lost':
      return `lost ${countText(interruption.count, interruption.unit)}`
    case 'until-healed':
      return 'down until the HSM returns'
    case 'until-restart':
      return 'down until restarted'
    case 'for-good':
      return 'down after the incident'
  }
}

/** The most harmful thing that went wrong in a run. */
export type Symptom = Readonly<{
  kind: (typeof SYMPTOM_KINDS)[number]
  rank: Rank
  /** For example `the program fails (exit 1)`. */
  text: string
  /** The most relevant line that the program, the request or the check printed. */
  reason?: string | undefined
  /** `id`: the name of the resource in the id of a finding. */
  differences?: ReadonlyArray<Difference & Readonly<{ id?: string | undefined }>>
  /** The beginning of `text`, if the rest lists the differences. */
  lead?: string
  /** The last lines of a check that failed. */
  checkOutput?: ReadonlyArray<string>
  leaked?: Leak['what']
  interruption?: Interruption
  /** Present if a server has exited by itself. */
  exit?: ServerExit | undefined
  hasTimerStopped?: boolean | undefined
  /** The symptom appeared when the program was run again, without faults. */
  isOfSecondRun?: boolean
}>

const NAMED_MAX = 3

/** The members of a symptom whose text ends with a list of differences. */
export const listing = (
  lead: string,
  differences: NonNullable<Symptom['differences']>,
): Required<Pick<Symptom, 'text' | 'lead' | 'differences'>> => {
  const more = differences.length - NAMED_MAX
  const texts = differences.slice(0, NAMED_MAX).map(({ text }) => text)
  return { text: lead + texts.join(' and ') + (more > 0 ? ` (and ${more} more)` : ''), lead, differences }
}

/** A shell reports a crash of its command as 128 + the signal: SIGILL, SIGABRT, SIGBUS, SIGFPE or SIGSEGV. */
const CRASH = /^(?:SIG\w+|exit 13[24569])$/

export const hasCrashed = (ending: Ending): boolean => 'result' in ending && CRASH.test(ending.result.code)

export const hasExitedLate = (ending: Ending): boolean => ending._tag === 'exited' && ending.isLate

/** The line that best explains a failure. The log of hsmlab's own library is not the program's output. */
export const reasonOf = (ending: Ending): string | undefined =>
  'result' in ending && ending.result.why?.startsWith('libhsmlab') !== true ? ending.result.why : undefined

/** Describes how the program ended, for example `the program fails (exit 1)`. */
export const endingText = (ending: Ending, { timeout, stall, server, isTest }: Baseline['limits']): string => {
  const command = isTest ? 'the test' : 'the program'
  const who = server === undefined ? command : 'the server'
  const code = 'result' in ending ? ending.result.code.replace(OK, 'exit 0') : ''
  switch (ending._tag) {
    case 'succeeded':
      if (server !== undefined) return 'the server serves again'
      if (ending.hasOneFailed === true) return 'only one copy exits 0'
      return isTest ? 'the test passes' : 'the program exits 0'
    case 'killed':
      return `${who} is killed`
    case 'failed':
      if (hasCrashed(ending)) return `${who} crashes (${code})`
      return server === undefined ? `${who} fails (${code})` : `the server exits before it is ready (${code})`
    case 'exited':
      if (ending.isUncaught === true) return `the server dies of an uncaught error (${code})`
      return `the server ${hasCrashed(ending) ? 'crashes' : 'exits'} (${code})`
    case 'hung':
      return `${who} does not end within ${timeout / 1000} s`
    case 'no-timeout':
      return `${who} still waits for that answer after ${stall / 1000} s`
    case 'not-ready':
      return `the server does not become ready: ${ending.why}`
    case 'not-serving':
      return `the server does not serve reliably within ${ending.millis / 1000} s after the fault (${code})`
  }
}
