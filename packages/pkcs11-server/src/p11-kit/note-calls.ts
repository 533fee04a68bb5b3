import * as E from 'fp-ts/lib/Either.js'
import type { CallNotebook, CallNotes } from '@hsmlab/client'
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

export const programNotes = (notebook: CallNotebook): ProgramNotes => {
  let arrivedAt = 0
  let answeredAt = -Infinity
  let last: CallNotes | undefined
  return {
    arrived: () => {
      arrivedAt = notebook.now()
    },
    begin: (name) => {
      if (last !== undefined) last.nextAt = arrivedAt
      last = undefined
      return { name, startedAt: arrivedAt, freeAt: answeredAt, isSampled: false }
    },
    run: (notes, handler) => {
      notebook.current = notes
      try {
        return handler()
      } finally {
        notebook.current = undefined
      }
    },
    end: (notes, answer) => {
      // A look at the clock costs more than all the rest here.
      answeredAt = notebook.isWatched(arrivedAt) ? notebook.now() : -Infinity
      if (notes.isSampled) last = notes
      notebook.end(notes, E.isLeft(answer) ? answer.left : undefined)
    },
  }
}
