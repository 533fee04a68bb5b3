import * as E from 'fp-ts/lib/Either.js'
import type { CallTracker, CallNotes } from '@hsmlab/client'
import type { Answer } from '../answer.ts'

/** Takes notes on the calls of one program. */
export interface ProgramNotes {
  /** Bytes of the program came. */
  readonly arrived: () => void
  /** Runs the handler of a call, so that the requests to HSMs find their notes. */
  readonly run: <A>(notes: CallNotes, handler: () => A) => A
  readonly begin: (name: string) => CallNotes
  /** The answer has left. */
  readonly end: (notes: CallNotes, answer: Answer<unknown>) => void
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
      // A look at the clock costs more than all the rest here.
      answeredAt = callTracker.isWatched(arrivedAt) ? callTracker.now() : -Infinity
      if (notes.isSampled) last = notes
      callTracker.end(notes, E.isLeft(answer) ? answer.left : undefined)
    },
  }
}
