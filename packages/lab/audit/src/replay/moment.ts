import * as E from 'fp-ts/lib/Either.js'
import { decodeControlFact } from '@hsmlab/domain/cluster'
import type { AsyncResult } from '@hsmlab/operator-api'
import type { Logs } from '../logs/log-source.ts'
import { readDecoded } from '../logs/scan-log.ts'

/**
 * One moment on both clocks, in microseconds since 1970. The controller's records use the Region's time, which `hsmlab clock forward`
 * advances. HSM records use the machine's time.
 */
export type Moment = Readonly<{ regionMicros: number; machineMicros: number }>

/** From `atMicros` in the Region's time, the Region's clock is `aheadMicros` ahead of the machine's clock. */
export type TimeMove = Readonly<{ atMicros: number; aheadMicros: number }>

/** Appends the jumps of the Region's clock to `moves`, oldest first. After a failure, `moves` has those before it. */
export const readTimeMoves = async (
  sources: Logs['sources'],
  moves: TimeMove[],
): AsyncResult<ReadonlyArray<TimeMove>> => {
  const controller = sources.find(({ log }) => log === 'controller')
  if (controller === undefined) return E.right(moves)
  const read = await readDecoded(controller, decodeControlFact, (_position, fact) => {
    if (E.isLeft(fact)) return false
    const { at: atMicros, event } = fact.right
    if (event.type === 'TimeMoved') moves.push({ atMicros, aheadMicros: event.aheadMicros })
    return true
  })
  return E.isLeft(read) ? read : E.right(moves)
}

/** Reads the jumps of the Region's clock from the controller's log, oldest first. */
export const timeMovesIn = async ({ sources }: Logs): Promise<ReadonlyArray<TimeMove>> => {
  const moves: TimeMove[] = []
  // A damaged log is read up to the damage. `audit verify` and `replay` report a damaged controller log.
  void (await readTimeMoves(sources, moves))
  return moves
}

const movedAt = ({ atMicros, aheadMicros }: TimeMove): number => atMicros - aheadMicros

/** A time that the Region's clock skipped maps to the moment of the jump. */
export const momentAtRegionTime = (moves: ReadonlyArray<TimeMove>, regionMicros: number): Moment => {
  const last = moves.findLastIndex(({ atMicros }) => atMicros <= regionMicros)
  const next = moves[last + 1]
  const machineMicros = regionMicros - (moves[last]?.aheadMicros ?? 0)
  return { regionMicros, machineMicros: next === undefined ? machineMicros : Math.min(machineMicros, movedAt(next)) }
}

export const momentAtMachineTime = (moves: ReadonlyArray<TimeMove>, machineMicros: number): Moment => {
  const last = moves.findLast((move) => movedAt(move) <= machineMicros)
  return { regionMicros: machineMicros + (last?.aheadMicros ?? 0), machineMicros }
}

/** How far the Region's clock is ahead of the machine's clock now. The result is empty if it was never moved. */
export const clockOf = (moves: ReadonlyArray<TimeMove>): Readonly<{ aheadMicros?: number }> => {
  const last = moves.at(-1)
  return last === undefined ? {} : { aheadMicros: last.aheadMicros }
}
