import { isoTime } from '@hsmlab/base'

/** `MM/DD/YY HH:MM:SS.uuuuuu` (UTC) of wall microseconds since 1970-01-01T00:00:00Z. */
export const auditTime = (timeMicros: number): string =>
  isoTime(timeMicros).replace(/^.*(\d\d)-(\d\d)-(\d\d)T(.*)Z$/, '$2/$3/$1 $4') +
  String(timeMicros % 1000).padStart(3, '0')
