import { DAY_MICROS, readDuration } from '@hsmlab/base'
import type { RegionClock, TimeExpression } from './when.ts'

export const TIME_EXPECTED =
  'a time in UTC: 2026-05-17, 2026-05-17T09:00, 09:00, today, yesterday, tuesday, now, or 2h for two hours ago (5m is five minutes; write a month as 30d)'

const SECOND = 1_000_000
const WEEKDAYS = ['sunday', 'monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday']

type FromNow = (nowMicros: number) => number

/** Parses a relative time such as `2h`, `1h30m` or `1.5 days ago`. */
const agoMicros = (text: string): number | undefined => {
  const millis = readDuration(text.replace(/^-|\s+ago$/i, ''))
  return millis === undefined ? undefined : Math.round(millis * 1000)
}

const daysAgo =
  (days: (weekday: number) => number): FromNow =>
  (now) =>
    now - (now % DAY_MICROS) - days(new Date(now / 1000).getUTCDay()) * DAY_MICROS

/** Returns the start of a day. The name of a weekday means its last occurrence before today. */
const dayOf = (text: string): FromNow | undefined => {
  if (text === '' || text === 'today') return daysAgo(() => 0)
  if (text === 'yesterday') return daysAgo(() => 1)
  const name = text.replace(/^last /, '')
  const weekday = WEEKDAYS.findIndex((each) => each === name || each.slice(0, 3) === name)
  if (weekday >= 0) return daysAgo((today) => ((today - weekday + 6) % 7) + 1)
  const millis = /^\d{4}-\d{2}-\d{2}$/.test(text) ? Date.parse(text) : Number.NaN
  // Date.parse would accept 30 February as a day in March.
  return Number.isNaN(millis) || !new Date(millis).toISOString().startsWith(text) ? undefined : () => millis * 1000
}

const CLOCK = /(?:^|[t ])([01]?\d|2[0-3]):([0-5]\d)(?::([0-5]\d)(?:\.(\d{1,9}))?)?$/

/** `Z`, `+02:00`, `-0530`, `UTC`, `UTC+5:30`, `GMT-8` or `(UTC)`. Only a name can follow a date, whose own end looks like an offset. */
const ZONE = /(?: ?\(?(?:utc|gmt)|(?<=:[\d.]+)z$|(?<=:[\d.]+) ?(?=[+-]))(?:([+-])([01]?\d|2[0-3])(?::?([0-5]\d))?)?\)?$/

/** A typed time names a unit, such as one day or one second. `start` is on the clock that `isOnMachine` selects. */
type Unit = Readonly<{
  start: FromNow
  micros: number
  isOnMachine?: (clock: RegionClock) => boolean
}>

const fractionMicros = (digits = ''): number => Number(digits.slice(0, 6).padEnd(6, '0'))
const fractionUnit = (digits = ''): number => 10 ** Math.max(0, 6 - digits.length)

/** Parses a day, a time of day, or both. With an offset, a day is that of the time zone. */
const calendarUnit = (typed: string): Unit | undefined => {
  const zone = ZONE.exec(typed)
  const [, sign, zoneHours = 0, zoneMinutes = 0] = zone ?? []
  const ahead = (Number(zoneHours) * 60 + Number(zoneMinutes)) * (sign === '-' ? -60 : 60) * SECOND
  const text = typed.slice(0, zone?.index)
  const clock = CLOCK.exec(text)
  const day = text === '' ? undefined : dayOf(text.slice(0, clock?.index))
  if (day === undefined) return undefined
  const midnight: FromNow = (now) => day(now + ahead) - ahead
  if (clock === null) return { start: midnight, micros: DAY_MICROS }
  const [, hours, minutes, seconds, fraction] = clock
  const wholeSeconds = (Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds ?? 0)
  return {
    start: (now) => midnight(now) + wholeSeconds * SECOND + fractionMicros(fraction),
    micros: seconds === undefined ? 60 * SECOND : fractionUnit(fraction),
  }
}

/**
 * Parses seconds, milliseconds or microseconds since 1970. The JSON of HSM records has the machine's time in this form, so a time that the
 * Region's clock skipped is taken for the machine's.
 */
const epochUnit = (text: string): Unit | undefined => {
  const [, seconds, decimals, digits] = /^@?(\d{10})(?:\.(\d{1,9})|(\d{3}|\d{6}))?$/.exec(text) ?? []
  const start = Number(seconds) * SECOND + fractionMicros(decimals ?? digits)
  if (!Number.isSafeInteger(start)) return undefined
  const micros = fractionUnit(decimals ?? digits)
  return {
    start: () => start,
    micros,
    isOnMachine: ({ isSkipped }) => isSkipped(start) && isSkipped(start + micros - 1),
  }
}

/** Parses `Time: 12/24/26 18:05:09.123456, usecs:1798135509123456` of CloudHSM's audit log, or one half of it. */
const hsmLogUnit = (text: string): Unit | undefined => {
  const [, usecs] = /usecs: ?(\d{16})$/.exec(text) ?? []
  const [, month, day, year, time] =
    /^(?:time: )?(\d\d)\/(\d\d)\/(\d\d) (\d\d:[\d:.]+)(?:,|, usecs: ?\d{16})?$/.exec(text) ?? []
  const ofNumber = usecs !== undefined && text.startsWith('usecs') ? epochUnit(usecs) : undefined
  const unit = time === undefined ? ofNumber : calendarUnit(`20${year}-${month}-${day} ${time}`)
  return unit && { ...unit, isOnMachine: () => true }
}

const MONTHS = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec']

const twoDigits = (value: number | string): string => String(value).padStart(2, '0')

/** Rewrites CloudTrail's `Dec 24, 2026, 6:05:09 PM` and the `20261224T1805Z` of its file names in ISO 8601. */
const withIsoDate = (text: string): string =>
  text
    .replace(
      /^([a-z]{3}) (\d\d?), (\d{4}),? (1[0-2]|0?[1-9])(:\d\d:\d\d) ([ap])m\b/,
      (_, month: string, day: string, year: string, hours: string, rest: string, half: string) =>
        `${year}-${twoDigits(MONTHS.indexOf(month) + 1)}-${twoDigits(day)} ${(Number(hours) % 12) + (half === 'p' ? 12 : 0)}${rest}`,
    )
    .replace(/^(\d{4})(\d\d)(\d\d)t(\d\d)(\d\d)z$/, '$1-$2-$3 $4:$5')
    .replace(/^(\d{4})(\d\d)(\d\d)t(\d\d)(\d\d)(\d\d)z$/, '$1-$2-$3 $4:$5:$6')

/**
 * The point of a typed unit that an option means. `from` is its start, and `to` the start of the next unit. `at` is its last moment up to
 * now, except that a day means its start.
 */
export type Edge = 'from' | 'to' | 'at'

/** Parses a time that a user typed, including every form that hsmlab prints. `undefined`: the text is not a time. */
export const typedTime = (typed: string, edge: Edge): TimeExpression | undefined => {
  const text = typed.trim().toLowerCase().replaceAll(/\s+/g, ' ').replaceAll('\u2212', '-').replace(' (utc) ', ' ')
  const ago = text === 'now' ? 0 : agoMicros(typed.trim())
  if (ago !== undefined) return ({ nowMicros }) => Math.max(0, nowMicros - ago)
  const unit = epochUnit(text) ?? hsmLogUnit(text) ?? calendarUnit(withIsoDate(text))
  if (unit === undefined) return undefined
  return (clock) => {
    const start = unit.start(clock.nowMicros)
    const inRegion = unit.isOnMachine?.(clock) === true ? clock.fromMachine : (micros: number) => micros
    const [first, last] = [inRegion(start), inRegion(start + unit.micros - 1)]
    if (edge === 'to') return last + 1
    return edge === 'from' || unit.micros === DAY_MICROS ? first : Math.min(last, Math.max(first, clock.nowMicros))
  }
}
