import { countText, isoTime } from '@hsmlab/base'
import type { BrokenLog, Departure } from './departures.ts'

/** UTC, to the microsecond. */
export const isoTimeText = (atMicros: number): string => {
  const fraction = String(atMicros % 1_000_000).padStart(6, '0')
  return `${isoTime(atMicros).slice(0, 19)}.${fraction}Z`
}

const departureText = ({ atMicros, replacedBy }: Departure): string => {
  const how = replacedBy === undefined ? 'deleted' : `replaced by ${replacedBy}`
  return `${how} at ${isoTimeText(atMicros)}`
}

/** Why a log cannot be replayed, and when its HSM left the cluster. */
export const brokenText = ({ log, message, departure }: BrokenLog): string =>
  departure === undefined
    ? `${log}  NOT REPLAYED: ${message}`
    : `${log}  ${departureText(departure)}, its log cannot be replayed: ${message}`

/** The lines that end a view for which logs could not be replayed. */
export const incompleteTexts = (broken: ReadonlyArray<BrokenLog>): ReadonlyArray<string> =>
  broken.length === 0
    ? []
    : [
        ...broken.map(brokenText),
        `INCOMPLETE: This result lacks ${countText(broken.length, 'log')}. See: hsmlab audit verify`,
      ]

export const readFromFolderText = (service: string): string =>
  `The service ${service} does not answer, so hsmlab looked for its logs in the data folder.`
