import { isoTime } from '@hsmlab/event-sourcing'
import { type OperatorEvent, operatorEventText } from '@hsmlab/operator/journal'
import { type Description, type LineContext, lineTable } from './line.ts'

const DELAY_MICROS_MIN = 500_000

/** The log's times never go back, so an outage that was confirmed after another event has a later time than its start. */
const delayText = (event: OperatorEvent, at: number): string => {
  const micros = event.type === 'OutageBegan' || event.type === 'OutageChanged' ? at - event.fromMicros : 0
  return micros < DELAY_MICROS_MIN ? '' : ` This was first seen ${(micros / 1e6).toFixed(1)} s earlier.`
}

/** The operator's events have no secrets, so all their members are printed. */
const line = (event: OperatorEvent, { inRegion, at = 0 }: LineContext): Description => {
  const members = Object.entries(event).flatMap(([name, value]) =>
    name === 'type' ? [] : [[name, name.endsWith('Micros') && value !== 0 ? inRegion(Number(value)) : value]],
  )
  return {
    text: operatorEventText(event, (micros) => isoTime(inRegion(micros))) + delayText(event, at),
    data: Object.fromEntries(members) as Description['data'],
  }
}

export const OPERATOR_LINES = lineTable<OperatorEvent>()({
  ObservationBegan: line,
  OperatorStarted: line,
  OperatorStopped: line,
  OperatorStalled: line,
  FaultInjected: line,
  FaultEnded: line,
  OutageBegan: line,
  OutageChanged: line,
  OutageEnded: line,
  RecordLost: line,
  RecordsLost: line,
})
