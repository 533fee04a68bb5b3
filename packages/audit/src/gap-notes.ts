import { timeText } from './format.ts'

type Times = Readonly<{ fromMicros?: number | undefined; toMicros?: number | undefined }>
type Gap = Times & Readonly<{ log: string; why: string; isMisdated?: true }>

/** The end of a period is exclusive, so its last second is printed. */
export const periodText = ({ fromMicros, toMicros }: Times): string =>
  `From ${fromMicros === undefined || fromMicros === 0 ? 'the first record' : timeText(fromMicros)} until ${toMicros === undefined ? 'now' : timeText(toMicros - 1)} (UTC)`

/** A warning for each period with lost or misdated records. */
export const gapNotes = ({ gaps = [] }: Readonly<{ gaps?: ReadonlyArray<Gap> | undefined }>): ReadonlyArray<string> =>
  gaps.map(
    ({ log, why, isMisdated, ...span }) =>
      `INCOMPLETE: ${log} ${isMisdated ? 'has misdated records' : 'has a gap'}. ${periodText(span)}. ${why}`,
  )
