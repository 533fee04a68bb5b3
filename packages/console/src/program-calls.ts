import * as E from 'fp-ts/lib/Either.js'
import { signal } from '@preact/signals'
import type { RecordedCall } from '@hsmlab/protocol/local'
import { keepPolling } from './keep-polling.ts'
import type { Call } from './operator/http-calls.ts'

/** The latest calls of each kind from programs. `undefined` until they are loaded. */
export const programCalls = signal<ReadonlyArray<RecordedCall> | undefined>(undefined)
/** The error of the last poll. */
export const callsProblem = signal<string | undefined>(undefined)

const POLL_MILLIS = 1000

/** Polls for new calls. Returns a function that stops polling. */
export const watchProgramCalls = (call: Call): (() => void) =>
  keepPolling(async () => {
    const answer = await call('calls', {})
    callsProblem.value = E.isLeft(answer) ? answer.left.message : undefined
    if (E.isRight(answer)) programCalls.value = answer.right.calls
    return POLL_MILLIS
  })
