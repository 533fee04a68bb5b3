import { performance } from 'node:perf_hooks'
import * as E from 'fp-ts/lib/Either.js'
import { isTransient, type NatsStartFailure } from './start-failure.ts'

const STALL_MILLIS = 1000
const ATTEMPTS_MAX = 3

/**
 * Repeats a start that failed while this process was stalled. On a busy machine, a new process can block for seconds, for example while it
 * saves its code cache. Its timeouts then fire before it reads the server's responses.
 */
export const retryAfterStall = async <A>(
  start: () => Promise<E.Either<NatsStartFailure, A>>,
): Promise<E.Either<NatsStartFailure, A>> => {
  for (let attempt = 1; ; attempt += 1) {
    const before = performance.eventLoopUtilization()
    const result = await start()
    const wasStalled = performance.eventLoopUtilization(before).active > STALL_MILLIS
    if (E.isRight(result) || !isTransient(result.left) || !wasStalled || attempt === ATTEMPTS_MAX) return result
  }
}
