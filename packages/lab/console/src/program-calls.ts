import * as E from 'fp-ts/lib/Either.js'
import { signal } from '@preact/signals'
import type { RecordedCall } from '@hsmlab/operator-api'
import { keepPolling } from './keep-polling.ts'
import type { Call } from './operator/http-calls.ts'
import { afterFailure, type Loadable, loadable, LOADING } from './loadable.ts'

/** The latest calls of each kind from programs. */
export const programCalls = signal<Loadable<ReadonlyArray<RecordedCall>>>(LOADING)

const POLL_MILLIS = 1000

/** Polls for new calls. Returns a function that stops polling. */
export const watchProgramCalls = (call: Call): (() => void) =>
  keepPolling(async () => {
    const answer = await call('calls', {})
    programCalls.value = E.isRight(answer)
      ? loadable(answer.right.calls)
      : afterFailure(programCalls.peek(), answer.left.message)
    return POLL_MILLIS
  })
