import { type ActiveFault, type EndedFault, faultViewOf, type RecordedFault } from '@hsmlab/operator-api'
import type { Clock } from '@hsmlab/ports'
import type { FaultHistory } from '../refusals.ts'
import type { OperatorEvent } from './events.ts'
import type { Journal } from './journal.ts'
import type { JournalState } from './state.ts'

/** The faults that have ended, in the order of their ends. `runMicros` selects those of the run that began then. */
export const endedFaultsIn = (journal: Journal, runMicros?: number): ReadonlyArray<EndedFault> => {
  const isSelected = ({ endedMicros = 0, end }: RecordedFault): boolean =>
    runMicros === undefined || (endedMicros >= runMicros && end !== 'restarted' && end !== 'reset')
  return journal
    .history()
    .faults.filter(isSelected)
    .flatMap((each) => (each.endedMicros === undefined ? [] : { ...faultViewOf(each), endedMicros: each.endedMicros }))
    .sort((a, b) => a.endedMicros - b.endedMicros)
}

/** The faults of all runs of the operator, including those that scenarios have injected through Docker. */
export const recordedFaults = (journal: Journal): FaultHistory => ({
  ended: () => endedFaultsIn(journal),
  active: () => journal.history().activeFaults.map(faultViewOf),
})

/** After a reset, the log has the faults of the checkpoint. The search's faults can differ from these, because they outlast a reset. */
export const recordRestored = (clock: Clock, journal: Journal, restored: ReadonlyArray<ActiveFault>): void => {
  const [recorded, now] = [[...journal.history().activeFaults], clock.wallMicros()]
  const isMissingIn = (list: ReadonlyArray<ActiveFault>) => (one: ActiveFault) =>
    !list.some(({ id, text }) => id === one.id && text === one.text)
  for (const { id, fault } of recorded.filter(isMissingIn(restored)))
    journal.record({ type: 'FaultEnded', id, fault, end: 'reset', toMicros: now })
  for (const { id, fault, by } of restored.filter(isMissingIn(recorded)))
    journal.record({ type: 'FaultInjected', id, fault, source: by ?? 'command', fromMicros: now })
}

/** The last events of the outages that were open when the operator stopped. */
export const unobservedEnds = ({ openOutages }: JournalState, toMicros: number): ReadonlyArray<OperatorEvent> =>
  openOutages.map(({ components, summary, sinceMicros: fromMicros }) => ({
    type: 'OutageEnded',
    components,
    summary,
    fromMicros,
    toMicros,
    isUnobserved: true,
  }))

/** Records the end of a run. `endsFaults`: the services stop too, so no fault stays in effect. */
export const recordStop = (clock: Clock, journal: Journal, endsFaults: boolean): void => {
  for (const { id, fault } of endsFaults ? journal.history().activeFaults.slice() : [])
    journal.record({ type: 'FaultEnded', id, fault, end: 'stopped', toMicros: clock.wallMicros() })
  for (const event of unobservedEnds(journal.history(), clock.wallMicros())) journal.record(event)
  journal.record({ type: 'OperatorStopped' })
}
