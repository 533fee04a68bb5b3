import * as E from 'fp-ts/lib/Either.js'
import type { CallTracker, CallNotes } from '@hsmlab/client'
import type { CallResult } from '../call-result.ts'

/** Traces the calls of one program. */
export interface ProgramNotes {
  /** Records that bytes have arrived from the program. */
  readonly arrived: () => void
  /** Runs a call's handler with its trace as the current trace, so that requests to HSMs are added to it. */
  readonly run: <A>(notes: CallNotes, handler: () => A) => A
  readonly begin: (name: string) => CallNotes
  /** Records that the response has been sent. */
  readonly end: (notes: CallNotes, answer: CallResult<unknown>) => void
}

export const programNotes = (callTracker: CallTracker): ProgramNotes => {
  let arrivedAt = 0
  let answeredAt = -Infinity
  let last: CallNotes | undefined
  return {
    arrived: () => {
      arrivedAt = callTracker.now()
    },
    begin: (name) => {
      if (last !== undefined) last.nextAt = arrivedAt
      last = undefined
      return { name, startedAt: arrivedAt, freeAt: answeredAt, isSampled: false }
    },
    run: (notes, handler) => {
      callTracker.current = notes
      try {
        return handler()
      } finally {
        callTracker.current = undefined
      }
    },
    end: (notes, answer) => {
      // Reading the clock costs more than everything else here, so it is skipped while nobody views the calls.
      answeredAt = callTracker.isWatched(arrivedAt) ? callTracker.now() : -Infinity
      if (notes.isSampled) last = notes
      callTracker.end(notes, E.isLeft(answer) ? answer.left : undefined)
    },
  }
}
