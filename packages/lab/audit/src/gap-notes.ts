import { OPERATOR_LOG } from '@hsmlab/operator-api'
import { timeText } from './format.ts'
import { isUsesLog } from './logs/log-identity.ts'
import { MACHINE } from './replay/clock-errors.ts'

type Times = Readonly<{ fromMicros?: number | undefined; toMicros?: number | undefined }>
type Gap = Times & Readonly<{ log: string; why: string; isMisdated?: true }>

/** The end of a period is exclusive, so its last second is printed. */
export const periodText = ({ fromMicros, toMicros }: Times): string =>
  `From ${fromMicros === undefined || fromMicros === 0 ? 'the first record' : timeText(fromMicros)} until ${toMicros === undefined ? 'now' : timeText(toMicros - 1)} (UTC)`

/** A warning for each period with lost or misdated records. */
export const gapNotes = ({ gaps = [] }: Readonly<{ gaps?: ReadonlyArray<Gap> | undefined }>): ReadonlyArray<string> =>
  gaps.map(
    ({ log, why, isMisdated, ...span }) =>
      `INCOMPLETE: ${log === MACHINE ? 'This machine' : log} ${isMisdated ? 'has misdated records' : 'has a gap'}. ${periodText(span)}. ${why}`,
  )

const shortPeriodText = ({ fromMicros = 0, toMicros }: Times): string => {
  const to = toMicros === undefined ? 'now' : timeText(toMicros - 1)
  if (fromMicros === 0) return `until ${to}`
  const from = timeText(fromMicros)
  return from === to ? from : `${from} to ${to.replace(from.slice(0, 'YYYY-MM-DD '.length), '')}`
}

/** States each cause of gaps once, followed by its periods. `listedMax`: the number of its latest periods that are listed. */
export const gapLines = (gaps: ReadonlyArray<Gap>, listedMax = Infinity): ReadonlyArray<string> =>
  [...new Set(gaps.map(({ why }) => why))].flatMap((why) => {
    const own = gaps.filter((gap) => gap.why === why).toSorted((a, b) => (a.fromMicros ?? 0) - (b.fromMicros ?? 0))
    const earlier = Math.max(0, own.length - listedMax)
    const periods = own.slice(earlier).map(shortPeriodText)
    const title = own.length === 1 ? 'Gap' : `${own.length} gaps`
    return [
      `${own[0]?.isMisdated ? 'Wrong times' : title}: ${why}`,
      `  When (UTC): ${periods.join(', ')}${earlier === 0 ? '' : `, and ${earlier} earlier; --all lists them`}`,
    ]
  })

/** What a gap of `audit verify` in this log may lack. */
export const gapSubject = (log: string): string => {
  if (isUsesLog(log)) return 'uses of HSM keys'
  return log === OPERATOR_LOG ? 'outages' : 'AWS calls'
}
