import { computed } from '@preact/signals'
import type { RecordedFault, RecordedOutage, UnobservedPeriod } from '@hsmlab/operator-api'
import { faults, outages, unobserved } from './live.ts'
import type { Mark } from './texts.ts'
import { span } from './time-text.ts'

type Line = Readonly<{ atMicros: number; text: string; mark: Mark }>

/** An instantaneous fault has no `end`. */
const ofFault = ({ text, sinceMicros, endedMicros, end }: RecordedFault): ReadonlyArray<Line> => {
  const began: Line = { atMicros: sinceMicros, text, mark: 'fault' }
  if (endedMicros === undefined || end === undefined) return [began]
  const verb = end === 'healed' || end === 'expired' ? 'healed' : 'ended'
  return [began, { atMicros: endedMicros, text: `${verb}: ${text}`, mark: 'healed' }]
}

const ofOutage = ({
  summary,
  sinceMicros,
  fromMicros,
  toMicros,
  end,
  isIntermittent,
}: RecordedOutage): ReadonlyArray<Line> => {
  const title = isIntermittent ? 'Intermittent outage' : sinceMicros === fromMicros ? 'Outage' : 'Outage changed'
  const began: Line = { atMicros: fromMicros, text: `${title}: ${summary}`, mark: 'down' }
  if (toMicros === undefined || end !== 'recovered') return [began]
  return [began, { atMicros: toMicros, text: `Outage ended: ${summary}`, mark: 'up' }]
}

/** The time before the first start gets no line. */
const ofGap = ({ fromMicros, toMicros, isStartUnknown }: UnobservedPeriod): ReadonlyArray<Line> => {
  const text = `Not observed for ${isStartUnknown ? 'up to ' : ''}${span(toMicros - fromMicros)}: the operator did not run`
  return fromMicros === 0 ? [] : [{ atMicros: toMicros, text, mark: 'other' }]
}

/** The events of the operator's log, in no order. */
export const disruptionLines = computed<ReadonlyArray<Line>>(() => [
  ...faults.value.flatMap(ofFault),
  ...outages.value.flatMap(ofOutage),
  ...unobserved.value.flatMap(ofGap),
])
