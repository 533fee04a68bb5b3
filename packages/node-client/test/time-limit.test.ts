import { mock } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import test, { type ExecutionContext } from 'ava'
import { timeLimit } from '../src/time-limit.ts'

/** Calls with a timeout of 100 ms on a mocked clock. The test begins and answers each of them. */
const scene = (t: ExecutionContext) => {
  mock.timers.enable({ apis: ['setTimeout'] })
  t.teardown(() => mock.timers.reset())
  const inTime = timeLimit(100)
  const call = () => {
    const { promise, resolve } = Promise.withResolvers<void>()
    const made = { state: 'open', begin: (): void => undefined, answer: resolve }
    void inTime((begin) => {
      made.begin = begin
      return promise
    }).then(
      () => (made.state = 'answered'),
      () => (made.state = 'late'),
    )
    return made
  }
  const pass = async (millis: number) => {
    await setImmediate()
    mock.timers.tick(millis)
    await setImmediate()
  }
  return { call, pass }
}

test.serial('a queued call waits while others are answered, and then has its whole timeout', async (t) => {
  const { call, pass } = scene(t)
  const queued = call()
  for (let round = 0; round < 5; round += 1) {
    call().answer()
    await pass(90)
  }
  call().answer()
  await pass(0)
  queued.begin()
  call().answer()
  await pass(99)
  t.is(queued.state, 'open')
  await pass(1)
  t.is(queued.state, 'late')
})

test.serial('a queued call times out when no call is answered, and is then never sent', async (t) => {
  const { call, pass } = scene(t)
  const queued = call()
  call().answer()
  await pass(100)
  t.is(queued.state, 'open')
  await pass(100)
  t.is(queued.state, 'late')
  t.throws(queued.begin, { code: 'CKR_DEVICE_ERROR' })
})
