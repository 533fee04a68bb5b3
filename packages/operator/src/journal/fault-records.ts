import type { Clock } from '@hsmlab/ports'
import type { ActiveFault, EndedFault, FaultHistory, FaultSource, RecordedFault } from '@hsmlab/protocol/local'
import type { Journal } from './journal.ts'
import { isActive } from './state.ts'

const injectorOf = (source: FaultSource): Pick<ActiveFault, 'by'> => {
  if (source === 'docker') return { by: 'scenario' }
  return source === 'scenario' || source === 'bench' || source === 'search' ? { by: source } : {}
}

const viewOf = ({ source, end: _, endedMicros: _ended, untilMicros, ...fault }: RecordedFault): ActiveFault => ({
  ...fault,
  ...(untilMicros !== undefined && { untilMicros }),
  ...injectorOf(source),
})

/** The faults of a history that have not ended. */
export const activeFaultsIn = ({ faults }: Pick<FaultHistory, 'faults'>): ReadonlyArray<ActiveFault> =>
  faults.filter(isActive).map(viewOf)

/** The faults of a history that have ended, in the order of their ends. `runMicros` selects those of the run that began then. */
export const endedFaultsIn = (
  { faults }: Pick<FaultHistory, 'faults'>,
  runMicros?: number,
): ReadonlyArray<EndedFault> =>
  faults
    .filter(
      ({ endedMicros = 0, end }) =>
        runMicros === undefined || (endedMicros >= runMicros && end !== 'restarted' && end !== 'reset'),
    )
    .flatMap((each) => (each.endedMicros === undefined ? [] : { ...viewOf(each), endedMicros: each.endedMicros }))
    .sort((a, b) => a.endedMicros - b.endedMicros)

/** After a reset, the log has the faults of the checkpoint. The search's faults can differ from these, because they outlast a reset. */
export const recordRestored = (clock: Clock, journal: Journal, restored: ReadonlyArray<ActiveFault>): void => {
  const [recorded, now] = [activeFaultsIn(journal.history()), clock.wallMicros()]
  const lacks = (list: ReadonlyArray<ActiveFault>) => (one: ActiveFault) =>
    !list.some(({ id, text }) => id === one.id && text === one.text)
  for (const { id, fault } of recorded.filter(lacks(restored)))
    journal.record({ type: 'FaultEnded', id, fault, end: 'reset', toMicros: now })
  for (const { id, fault, by } of restored.filter(lacks(recorded)))
    journal.record({ type: 'FaultInjected', id, fault, source: by ?? 'command', fromMicros: now })
}

/** Records the end of a run. `endsFaults`: the services stop too, so no fault stays in effect. */
export const recordStop = (clock: Clock, journal: Journal, endsFaults: boolean): void => {
  for (const { id, fault } of endsFaults ? activeFaultsIn(journal.history()) : [])
    journal.record({ type: 'FaultEnded', id, fault, end: 'stopped', toMicros: clock.wallMicros() })
  journal.record({ type: 'OperatorStopped' })
}
