import test from 'ava'
import { momentAtMachineTime, momentAtRegionTime } from '../../src/replay/moment.ts'

/** The Region's clock jumped to 150 at machine time 100, and to 400 at machine time 120. */
const MOVES = [
  { atMicros: 150, aheadMicros: 50 },
  { atMicros: 400, aheadMicros: 280 },
]

for (const [regionMicros, machineMicros] of [
  [90, 90],
  [120, 100],
  [160, 110],
  [300, 120],
  [410, 130],
] as const) {
  test(`Region time ${regionMicros} converts to machine time ${machineMicros}`, (t) =>
    t.deepEqual(momentAtRegionTime(MOVES, regionMicros), { regionMicros, machineMicros }))
}

for (const [machineMicros, regionMicros] of [
  [90, 90],
  [110, 160],
  [130, 410],
] as const) {
  test(`machine time ${machineMicros} converts to Region time ${regionMicros}`, (t) =>
    t.deepEqual(momentAtMachineTime(MOVES, machineMicros), { regionMicros, machineMicros }))
}
