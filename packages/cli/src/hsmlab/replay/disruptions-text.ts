import { type Disruptions, isoTimeText } from '@hsmlab/audit'
import { affectedText, SOURCE_LABELS } from '@hsmlab/operator-api'

/** The faults and outages of a replayed moment. */
export const disruptionsText = ({ faults, outages, unknown }: Disruptions): string => {
  const newest = outages.at(-1)
  const lines = [
    ...(unknown === undefined ? [] : [unknown.message]),
    ...faults.map(
      ({ id, text, source, sinceMicros }) =>
        `Fault ${id}: ${text}, injected by ${SOURCE_LABELS[source]} at ${isoTimeText(sinceMicros)}`,
    ),
    ...outages.map(
      ({ text, sinceMicros, isIntermittent }) =>
        `${isIntermittent ? 'Intermittent outage' : 'Outage'} since ${isoTimeText(sinceMicros)}: ${text}`,
    ),
    ...(newest === undefined ? [] : [affectedText(newest.affected)]),
  ]
  return lines.length === 0 ? 'Faults and outages: none recorded' : ['Faults and outages', ...lines].join('\n  ')
}
