import { fc, testProp } from '@fast-check/ava'
import { virtualClock } from '../../src/memory/virtual-clock.ts'

const timer = fc.record({ delay: fc.nat(50), cancelled: fc.boolean() })

testProp(
  'timers run in order of time, then of creation, and cancelled timers do not run',
  [fc.array(timer)],
  async (t, timers) => {
    const clock = virtualClock()
    const results: number[] = []
    const cancels = timers.map(({ delay }, i) => clock.after(delay, () => void results.push(i)))
    timers.forEach(({ cancelled }, i) => cancelled && cancels[i]?.())
    await clock.advance(50)
    const expected = timers
      .map(({ delay, cancelled }, i) => ({ delay, cancelled, i }))
      .filter(({ cancelled }) => !cancelled)
      .toSorted((a, b) => a.delay - b.delay || a.i - b.i)
    t.deepEqual(
      results,
      expected.map(({ i }) => i),
    )
    t.is(clock.pending(), 0)
  },
)
