import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { retryAfterStall } from '../src/retry-after-stall.ts'

const attemptsAfterStalls = async (result: Awaited<ReturnType<typeof retryAfterStall>>) => {
  let attempts = 0
  await retryAfterStall(() => {
    attempts += 1
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1100)
    return Promise.resolve(result)
  })
  return attempts
}

test.serial('a process that keeps stalling gives up on a server after three attempts', async (t) => {
  t.is(await attemptsAfterStalls(E.left({ _tag: 'NatsUnreachable', servers: [], cause: 'timeout' })), 3)
})

test.serial('a stall repeats neither a success nor a refusal', async (t) => {
  t.is(await attemptsAfterStalls(E.right(undefined)), 1)
  t.is(await attemptsAfterStalls(E.left({ _tag: 'JetStreamNotForAccount' })), 1)
})
