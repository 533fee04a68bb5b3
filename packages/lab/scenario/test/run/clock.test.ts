import test from 'ava'
import { runClock } from '../../src/ports/clock.ts'

for (const step of [0, 500, 70_000, -70_000]) {
  test(`calls keep their time in the run when the system clock moves by ${step} ms`, (t) => {
    let [elapsed, offset] = [0, 1_800_000_000_000]
    const clock = runClock(
      () => offset + elapsed,
      () => 123 + elapsed,
    )
    const callAt = (millis: number): number => {
      elapsed = millis
      clock.now()
      return offset + elapsed
    }
    const early = callAt(0) - 5
    clock.begin()
    const before = [callAt(100), callAt(2000)]
    offset += step
    const after = [callAt(2100), callAt(5000)]
    t.deepEqual([early, ...before, ...after].map(clock.fromWall), [0, 100, 2000, 2100, 5000])
  })
}
