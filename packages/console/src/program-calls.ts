import * as E from 'fp-ts/lib/Either.js'
import { signal } from '@preact/signals'
import type { RecordedCall } from '@hsmlab/protocol/local'
import { keepPolling } from './keep-polling.ts'
import type { Call } from './operator/http-calls.ts'

/** The last calls of each kind that programs made. `undefined`: not known yet. */
export const programCalls = signal<ReadonlyArray<RecordedCall> | undefined>(undefined)
/** Why they cannot be shown. */
export const callsProblem = signal<string | undefined>(undefined)

const POLL_MILLIS = 1000

/** Looks for new calls while somebody looks at them. The result ends that. */
export const watchProgramCalls = (call: Call): (() => void) =>
  keepPolling(async () => {
    const answer = await call('calls', {})
    callsProblem.value = E.isLeft(answer) ? answer.left.message : undefined
    if (E.isRight(answer)) programCalls.value = answer.right.calls
    return POLL_MILLIS
  })
