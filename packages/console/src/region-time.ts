import { computed } from '@preact/signals'
import { momentAtMachineTime, momentAtRegionTime } from '@hsmlab/inspect/replay'
import { replayAt, type CommandView } from './commands.ts'
import { historyView } from './history/past.ts'
import { dateAndClock } from './time-text.ts'
import { isLive, viewedMicros } from './time.ts'

/** The page uses the machine's time. AWS services use the Region's time, which `hsmlab clock forward` advances. */

const moves = computed(() => historyView.value?.timeMoves ?? [])

export const viewedRegionMicros = computed(() => atRegionTime(viewedMicros.value))

export const atRegionTime = (machineMicros: number): number =>
  momentAtMachineTime(moves.value, machineMicros).regionMicros

/** `undefined` while the present is shown. */
export const pastRegionMicros = computed(() => (isLive.value ? undefined : viewedRegionMicros.value))

export const atMachineTime = (regionMicros: number): number =>
  momentAtRegionTime(moves.value, regionMicros).machineMicros

/** Formats a Region time as the date and time that the page shows. */
export const timeOf = (regionMicros: number): string => dateAndClock(atMachineTime(regionMicros))

/** Returns `now` while the present is shown, and otherwise the command that replays the selected time. */
export const commandOfMoment = (now: CommandView): CommandView =>
  isLive.value ? now : replayAt(viewedRegionMicros.value)
