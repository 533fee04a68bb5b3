import test from 'ava'
import { momentAtMachineTime, type TimeMove } from '@hsmlab/audit/replay'
import { clockJumps } from '../src/clock-jumps.ts'
import { timeTicks } from '../src/time-ticks.ts'

const START = Date.UTC(2026, 11, 29, 6, 30) / 1000
const DAY = 86_400

/** A step of the clock, `after` seconds from the start. */
const move = (after: number, ahead: number): TimeMove => ({
  atMicros: Math.round((START + after + ahead) * 1e6),
  aheadMicros: Math.round(ahead * 1e6),
})

test("each tick of a chart is a whole minute of the Region's clock, however far that was moved", (t) => {
  for (const ahead of [0, 3 * DAY - 0.004, 3 * DAY + 0.004, 37.5, 89]) {
    const toRegionTime = (micros: number): number => momentAtMachineTime([move(200, ahead)], micros).regionMicros
    const ticks = timeTicks(START + 1, START + 600, 60, toRegionTime)
    t.true(ticks.length >= 8, `${ahead}`)
    for (const [index, tick] of ticks.entries()) {
      t.is(Math.round(toRegionTime(tick * 1e6) / 1000) % 60_000, 0, `${ahead}`)
      t.true(tick - (ticks[index - 1] ?? 0) >= 54, 'labels have room')
    }
  }
})

test('the steps of one clock forward are one jump, and a later command is another', (t) => {
  const moves = [move(39, 60), move(39.2, DAY), move(39.9, 2 * DAY), move(41, 3 * DAY), move(100, 3 * DAY + 3600)]
  t.deepEqual(clockJumps(moves), [
    { atMicros: (START + 41) * 1e6, byMicros: 3 * DAY * 1e6, toMicros: (START + 41 + 3 * DAY) * 1e6 },
    { atMicros: (START + 100) * 1e6, byMicros: 3600e6, toMicros: (START + 3700 + 3 * DAY) * 1e6 },
  ])
})
