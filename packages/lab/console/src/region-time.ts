import { computed } from '@preact/signals'
import { momentAtMachineTime, momentAtRegionTime } from '@hsmlab/audit/replay'
import { replayAt, type CommandView } from './commands.ts'
import { timeMoves } from './history/past.ts'
import { clock, dateAndClock } from './time-text.ts'
import { isLive, viewedMicros } from './time.ts'

/**
 * The page shows every time on the Region's clock, which `hsmlab clock forward` advances. The selected moment, faults and HSM records are
 * kept in the machine's time, which has no jumps, and are converted for display.
 */

export const viewedRegionMicros = computed(() => atRegionTime(viewedMicros.value))

export const atRegionTime = (machineMicros: number): number =>
  momentAtMachineTime(timeMoves.value, machineMicros).regionMicros

/** `undefined` while the present is shown. */
export const pastRegionMicros = computed(() => (isLive.value ? undefined : viewedRegionMicros.value))

export const atMachineTime = (regionMicros: number): number =>
  momentAtRegionTime(timeMoves.value, regionMicros).machineMicros

/** Formats a machine time as the time of day on the Region's clock. */
export const regionClock = (machineMicros: number): string => clock(atRegionTime(machineMicros))

/** Formats a machine time as date and time on the Region's clock. */
export const regionDateAndClock = (machineMicros: number): string => dateAndClock(atRegionTime(machineMicros))

/** Returns `now` while the present is shown, and otherwise the command that replays the selected time. */
export const commandOfMoment = (now: CommandView): CommandView =>
  isLive.value ? now : replayAt(viewedRegionMicros.value)
