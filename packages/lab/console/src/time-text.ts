import { isoTime } from '@hsmlab/base'

/** Time formats for people and for commands. All inputs are microseconds of Unix time. */

const two = (value: number): string => String(value).padStart(2, '0')

/** `14:32:01`, in the browser's time zone. */
export const clock = (micros: number): string => {
  const time = new Date(micros / 1000)
  return `${two(time.getHours())}:${two(time.getMinutes())}:${two(time.getSeconds())}`
}

/** `2026-12-22`, in the browser's time zone. */
export const date = (micros: number): string => {
  const day = new Date(micros / 1000)
  return `${day.getFullYear()}-${two(day.getMonth() + 1)}-${two(day.getDate())}`
}

/** `UTC`, `UTC+5:30`: the time zone of `clock` and `date`. */
export const timeZone = (micros: number): string => {
  const ahead = -new Date(micros / 1000).getTimezoneOffset()
  const [hours, minutes] = [Math.floor(Math.abs(ahead) / 60), Math.abs(ahead) % 60]
  return ahead === 0 ? 'UTC' : `UTC${ahead > 0 ? '+' : '-'}${hours}${minutes === 0 ? '' : `:${two(minutes)}`}`
}

/** `2026-12-22 14:32:01`. */
export const dateAndClock = (micros: number): string => `${date(micros)} ${clock(micros)}`

/** Like `dateAndClock`, but without seconds for a time that is known only to the minute. */
export const knownTime = (micros: number, isMinute = false): string => dateAndClock(micros).slice(0, isMinute ? 16 : 19)

/** `2026-12-22T14:32:01.123456Z`, the format of `hsmlab replay --at`. */
export const exactly = (micros: number): string =>
  `${isoTime(micros).slice(0, -1)}${String(Math.floor(micros % 1000)).padStart(3, '0')}Z`

/** Parses the output of `exactly`. Returns `undefined` for any other text. */
export const readMicros = (text: string): number | undefined => {
  const micros = Date.parse(text) * 1000
  return Number.isNaN(micros) ? undefined : micros + Number(/\.\d{3}(\d{3})Z$/.exec(text)?.[1] ?? 0)
}

/** `40 s`, `12 min`, `3 h`, `5 days`. */
export const span = (micros: number): string => {
  const seconds = Math.max(0, Math.round(micros / 1e6))
  if (seconds < 100) return `${seconds} s`
  if (seconds < 6000) return `${Math.round(seconds / 60)} min`
  return seconds < 172_800 ? `${Math.round(seconds / 3600)} h` : `${Math.round(seconds / 86_400)} days`
}
