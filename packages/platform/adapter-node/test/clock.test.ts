import test from 'ava'
import { sleep } from '@hsmlab/ports'
import { clockContract } from '@hsmlab/ports/contract'
import { systemClock } from '../src/index.ts'

clockContract(test, () => ({
  clock: systemClock,
  // Node runs overdue timers with the same delay together, before earlier timers with another delay. After this turn, all of them have run.
  pass: (millis) => new Promise((resolve) => void setTimeout(() => void setImmediate(resolve), millis + 1)),
}))

test('wall time stays within a few milliseconds of the operating system', async (t) => {
  for (let i = 0; i < 5; i++) {
    const [before, millis, after] = [Date.now(), systemClock.wallMicros() / 1000, Date.now()]
    t.true(millis > before - 5 && millis < after + 5)
    await sleep(systemClock, 2)
  }
})

test('a delay above the limit of setTimeout does not fire immediately', async (t) => {
  let ran = false
  const cancel = systemClock.after(2 ** 33, () => void (ran = true))
  await sleep(systemClock, 5)
  t.false(ran)
  cancel()
})
