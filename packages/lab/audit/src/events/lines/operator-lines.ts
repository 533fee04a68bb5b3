import { isoTime } from '@hsmlab/base'
import { type OperatorEvent, operatorEventText } from '@hsmlab/operator/journal'
import { type LineContext, lineTable } from './line.ts'

const DELAY_MICROS_MIN = 500_000

/** The log's times never go back. An outage is confirmed, and Docker's fault is reported, after other events that came later. */
const delayText = (event: OperatorEvent, at: number): string => {
  const earlier = (micros: number, text: (span: string) => string): string =>
    at - micros < DELAY_MICROS_MIN ? '' : text(`${((at - micros) / 1e6).toFixed(1)} s earlier`)
  if (event.type === 'OutageBegan' || event.type === 'OutageChanged')
    return earlier(event.fromMicros, (span) => ` This was first seen ${span}.`)
  if (event.type === 'FaultInjected') return earlier(event.fromMicros, (span) => ` (${span})`)
  const hasEnd = event.type === 'FaultEnded' || (event.type === 'OutageEnded' && event.isUnobserved !== true)
  return hasEnd ? earlier(event.toMicros, (span) => ` (${span})`) : ''
}

/** The operator's events have no secrets, so all their members are printed. The generator of the declarations knows this name. */
type AllMembers = { readonly [name: string]: unknown }

const line = (event: OperatorEvent, { inRegion, at = 0 }: LineContext) => {
  const members = Object.entries(event).flatMap(([name, value]) =>
    name === 'type' ? [] : [[name, name.endsWith('Micros') && value !== 0 ? inRegion(Number(value)) : value]],
  )
  return {
    text: operatorEventText(event, (micros) => isoTime(inRegion(micros))) + delayText(event, at),
    data: Object.fromEntries(members) as AllMembers,
  }
}

export const OPERATOR_LINES = lineTable<OperatorEvent>()({
  ObservationBegan: line,
  OperatorStarted: line,
  OperatorStopped: line,
  OperatorStalled: line,
  ClockChanged: line,
  FaultInjected: line,
  FaultEnded: line,
  OutageBegan: line,
  OutageChanged: line,
  OutageEnded: line,
  RecordLost: line,
  RecordsLost: line,
})
