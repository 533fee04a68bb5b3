import { isoTime } from '@hsmlab/event-sourcing'
import { type OperatorEvent, operatorEventText } from '@hsmlab/operator/journal'
import { type Description, type LineContext, lineTable } from './line.ts'

/** The operator's events have no secrets, so all their members are printed. */
const line = (event: OperatorEvent, { inRegion }: LineContext): Description => {
  const members = Object.entries(event).flatMap(([name, value]) =>
    name === 'type' ? [] : [[name, name.endsWith('Micros') && value !== 0 ? inRegion(Number(value)) : value]],
  )
  return {
    text: operatorEventText(event, (micros) => isoTime(inRegion(micros))),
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
