import type { Ending } from './attempt.ts'
import type { Baseline } from './baseline.ts'
import type { Difference } from './differences.ts'
import { OK } from '../load/samples.ts'

/** The kinds of symptom, which are also the rules of a file of accepted findings. */
export const SYMPTOM_KINDS = [
  'loses-data',
  'check-fails',
  'work-missing',
  'no-recovery',
  'hangs',
  'crashes',
  'retry-storm',
  'leaves-more',
  'fails',
] as const

/** The names of the ranks. Rank 1 is the most harmful. */
export const RANKS = {
  1: 'data loss',
  2: 'silent failure',
  3: 'no recovery',
  4: 'leftovers',
  5: 'clean failure',
} as const
export type Rank = keyof typeof RANKS

/** The most harmful thing that went wrong in a run. */
export type Symptom = Readonly<{
  kind: (typeof SYMPTOM_KINDS)[number]
  rank: Rank
  /** For example `the program fails (exit 1)`. */
  text: string
  /** The most relevant line that the program, the request or the check printed. */
  reason?: string | undefined
  differences?: ReadonlyArray<Difference>
  /** The symptom appeared when the program was run again, without faults. */
  isOfSecondRun?: boolean
}>

/** A shell reports a crash of its command as 128 + the signal: SIGILL, SIGABRT, SIGBUS, SIGFPE or SIGSEGV. */
const CRASH = /^(?:SIG\w+|exit 13[24569])$/

export const hasCrashed = (ending: Ending): boolean => 'result' in ending && CRASH.test(ending.result.code)

export const reasonOf = (ending: Ending): string | undefined => ('result' in ending ? ending.result.why : undefined)

/** Describes how the program ended, for example `the program fails (exit 1)`. */
export const endingText = (ending: Ending, { timeout, stall, server }: Baseline['limits']): string => {
  const who = server === undefined ? 'the program' : 'the server'
  const code = 'result' in ending ? ending.result.code.replace(OK, 'exit 0') : ''
  switch (ending._tag) {
    case 'succeeded':
      return server === undefined ? 'the program exits 0' : 'the server serves again'
    case 'killed':
      return `${who} is killed`
    case 'failed':
      if (hasCrashed(ending)) return `${who} crashes (${code})`
      return server === undefined ? `the program fails (${code})` : `the server exits before it is ready (${code})`
    case 'exited':
      return `the server ${hasCrashed(ending) ? 'crashes' : 'exits'} (${code})`
    case 'hung':
      return `${who} does not end within ${timeout / 1000} s`
    case 'no-timeout':
      return `${who} still waits for that answer after ${stall / 1000} s`
    case 'not-ready':
      return `the server does not become ready: ${ending.why}`
    case 'not-serving':
      return `the server does not serve reliably within ${(server?.recovery ?? 0) / 1000} s after the fault (${code})`
  }
}
