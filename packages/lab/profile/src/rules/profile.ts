import * as E from 'fp-ts/lib/Either.js'
import type { CallCounts, Problem, RefusalCauses } from '@hsmlab/operator-api'
import { type CheckedLimit, checkLimit, type Limit } from './limits.ts'
import { type Usage, usageOf } from './usage.ts'
import { type Warning, warningsOf } from './warnings.ts'

/** The run of the command. Its arguments are left out, because they often contain a PIN. */
type CommandRun = Readonly<{
  /** The first word of the command. */
  command: string
  exitCode: number
  /** The start, in microseconds of Unix time, and the duration. */
  atMicros: number
  micros: number
  refusals: RefusalCauses
  /** The rules that hold by default, and were off in an instance of the run. */
  rulesOff: ReadonlyArray<string>
}>

export type ProfileFigures = Omit<Usage, 'retries' | 'leniencies' | 'programsOfServices'> &
  Readonly<{ verdict: 'no-warnings' | 'warnings' | 'no-calls'; warnings: ReadonlyArray<Warning> }>

/** The output of `hsmlab run --profile --json`. A profile that was not recorded has no lists, so that none looks empty. */
export type Profile = CommandRun &
  Readonly<{ version: 1; limits: ReadonlyArray<CheckedLimit> }> &
  (ProfileFigures | Readonly<{ verdict: 'not-recorded'; reason: string }>)

export const profileOf = (
  run: CommandRun,
  counted: E.Either<Problem, ReadonlyArray<CallCounts>>,
  limits: ReadonlyArray<Limit>,
): Profile => {
  if (E.isLeft(counted)) {
    const unchecked = limits.map((limit): CheckedLimit => ({ ...limit, outcome: 'not-checked' }))
    return { version: 1, verdict: 'not-recorded', reason: counted.left.message, ...run, limits: unchecked }
  }
  const usage = usageOf(counted.right, run.micros)
  const { calls, programs, quotas, timeline } = usage
  const warnings = warningsOf(usage)
  const ofCalls = warnings.length === 0 ? 'no-warnings' : 'warnings'
  return {
    version: 1,
    verdict: calls.length === 0 ? 'no-calls' : ofCalls,
    ...run,
    warnings,
    limits: limits.map((limit) => checkLimit(limit, usage, warnings)),
    calls,
    programs,
    quotas,
    timeline,
  }
}
