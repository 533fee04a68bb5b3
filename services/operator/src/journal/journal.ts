import { HISTORY_ENTRIES_MAX } from '@hsmlab/operator-api'
import type { Clock } from '@hsmlab/ports'
import type { OperatorEvent } from './events.ts'
import { emptyState, journalFold, type JournalState } from './state.ts'

/** The operator's access to its own log. The log is a record and no input, so no method waits for a disk or fails. */
export interface Journal {
  /** `atMicros` is the time of the event on the machine's clock, and defaults to now. */
  readonly record: (event: OperatorEvent, atMicros?: number) => void
  /** The newest entries, including those that are not written yet. */
  readonly history: () => Readonly<JournalState>
  /** Resolves when `history` has the stored entries, or when reading them has failed or takes too long. */
  readonly loaded: () => Promise<unknown>
  /** The number of calls of `record`. */
  readonly count: () => number
}

/** A journal without storage, for the playground. */
export const memoryJournal = (clock: Clock): Journal => {
  const [state, { evolve }] = [emptyState(), journalFold(HISTORY_ENTRIES_MAX)]
  let count = 0
  return {
    record: (event, at = clock.wallMicros()) => {
      count += 1
      evolve(state, { at, event })
    },
    count: () => count,
    history: () => state,
    loaded: async () => undefined,
  }
}
