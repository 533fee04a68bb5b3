import { DAY_MICROS } from '@hsmlab/event-sourcing'
import type { When } from '@hsmlab/inspect'
import { readDuration } from '@hsmlab/user-files'

export const TIME_EXPECTED =
  'a time in UTC: 2026-05-17, 2026-05-17T09:00, 09:00, today, yesterday, tuesday, now, or 2h for two hours ago'

const SECOND = 1_000_000
const WEEKDAYS = ['sunday', 'monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday']

type FromNow = (nowMicros: number) => number

/** Parses a relative time such as `2h`, `1h30m` or `1.5 days ago`. */
const agoMicros = (text: string): number | undefined => {
  const millis = readDuration(text.replace(/^-| ago$/, ''))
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

const CLOCK = /(?:^|[t ])([01]?\d|2[0-3]):([0-5]\d)(?::([0-5]\d(?:\.\d{1,9})?))? ?(?:z|utc|([+-])(\d{2}):?(\d{2})?)?$/

const clockMicros = ([, hours, minutes, seconds = '0', sign, zoneHours = '0', zoneMinutes = '0']: RegExpExecArray) => {
  const zone = (Number(zoneHours) * 60 + Number(zoneMinutes)) * (sign === '-' ? -1 : 1)
  return (Number(hours) * 60 + Number(minutes) - zone) * 60 * SECOND + Math.round(Number(seconds) * SECOND)
}

/**
 * Parses a time that a user typed. A date means the start of that day, or with `isEnd` the start of the next day. `undefined`: the text is
 * not a time.
 */
export const typedTime = (typed: string, isEnd = false): When | undefined => {
  const text = typed.trim().toLowerCase().replaceAll(/\s+/g, ' ')
  const ago = text === 'now' ? 0 : agoMicros(text)
  if (ago !== undefined) return (now) => Math.max(0, now - ago)
  const clock = CLOCK.exec(text)
  const day = text === '' ? undefined : dayOf(text.slice(0, clock?.index))
  if (day === undefined) return undefined
  const wholeDay = isEnd ? DAY_MICROS : 0
  const after = clock === null ? wholeDay : clockMicros(clock)
  return (now) => day(now) + after
}
