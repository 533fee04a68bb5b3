import { computed } from '@preact/signals'
import { momentAtMachineTime, momentAtRegionTime } from '@hsmlab/inspect/replay'
import { replayAt, type CommandView } from './commands.ts'
import { historyView } from './history/past.ts'
import { dateAndClock } from './time-text.ts'
import { isLive, viewedMicros } from './time.ts'

/** The page has the machine's time. AWS's services have the Region's, which `hsmlab clock forward` moves ahead. */

const moves = computed(() => historyView.value?.timeMoves ?? [])

export const viewedRegionMicros = computed(() => atRegionTime(viewedMicros.value))

export const atRegionTime = (machineMicros: number): number =>
  momentAtMachineTime(moves.value, machineMicros).regionMicros

/** `undefined`: the present is shown. */
export const pastRegionMicros = computed(() => (isLive.value ? undefined : viewedRegionMicros.value))

export const atMachineTime = (regionMicros: number): number =>
  momentAtRegionTime(moves.value, regionMicros).machineMicros

/** The date and time that the page shows for a moment of the Region. */
export const timeOf = (regionMicros: number): string => dateAndClock(atMachineTime(regionMicros))

/** `now` in the present. In the past, the command that replays the moment. */
export const commandOfMoment = (now: CommandView): CommandView =>
  isLive.value ? now : replayAt(viewedRegionMicros.value)
