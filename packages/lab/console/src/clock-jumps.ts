import type { TimeMove } from '@hsmlab/audit/replay'

/** `hsmlab clock forward` moves the clock in steps, and does the work that is due between them. The log has only the steps. */
const SAME_COMMAND_MICROS = 5_000_000

/** `atMicros` is the machine's time of the last step, and `toMicros` the Region's time after it. */
export type ClockJump = Readonly<{ atMicros: number; byMicros: number; toMicros: number }>

/** Joins the steps that follow each other closely into one jump. */
export const clockJumps = (moves: ReadonlyArray<TimeMove>): ReadonlyArray<ClockJump> => {
  const jumps: ClockJump[] = []
  for (const [index, { atMicros: toMicros, aheadMicros }] of moves.entries()) {
    const atMicros = toMicros - aheadMicros
    const isJoined = atMicros - (jumps.at(-1)?.atMicros ?? -Infinity) < SAME_COMMAND_MICROS
    const earlier = isJoined ? (jumps.pop()?.byMicros ?? 0) : 0
    jumps.push({ atMicros, toMicros, byMicros: earlier + aheadMicros - (moves[index - 1]?.aheadMicros ?? 0) })
  }
  return jumps
}
