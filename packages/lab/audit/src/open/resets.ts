import { countText } from '@hsmlab/base'
import type { Problem, Resets } from '@hsmlab/operator-api'
import { timeText } from '../format.ts'
import type { Logs } from '../logs/log-source.ts'
import { momentAtMachineTime, type TimeMove } from '../replay/moment.ts'

/** `resets` is missing if no reset has discarded history. Its period is on the Region's clock. */
export type HasResets = Readonly<{ resets?: Resets | undefined }>

/** The resets that these logs have gone through. */
export const resetsOf = ({ resetRecord }: Pick<Logs, 'resetRecord'>, moves: ReadonlyArray<TimeMove>): HasResets => {
  if (resetRecord === undefined) return {}
  const { resets } = resetRecord
  const inRegion = (micros: number): number => momentAtMachineTime(moves, micros).regionMicros
  return { resets: { ...resets, fromMicros: inRegion(resets.fromMicros), toMicros: inRegion(resets.toMicros) } }
}

/** The notice that resets have discarded history. The list is empty if there was no reset. */
export const resetNotes = ({ resets }: HasResets): ReadonlyArray<string> => {
  if (resets === undefined) return []
  const { count, furtherInstances = 0, fromMicros, toMicros } = resets
  const causes = [
    ...(count === 0 ? [] : [countText(count, 'reset')]),
    ...(furtherInstances === 0 ? [] : [`the removal of ${countText(furtherInstances, 'further instance')}`]),
  ]
  return [
    `History between ${timeText(fromMicros)} and ${timeText(toMicros)} (UTC) was discarded by ${causes.join(' and ')}. The logs lack those actions.`,
  ]
}

/** An unknown key or user may have existed in discarded history. */
export const withResetNote = (problem: Problem, resets: HasResets): Problem => ({
  ...problem,
  message: [problem.message, ...resetNotes(resets)].join('\n'),
})
