import type { Fact } from '@hsmlab/event-sourcing'
import type { StateFold } from '@hsmlab/event-store'
import { faultArguments, type RecordedFault, type RecordedOutage, type UnobservedPeriod } from '@hsmlab/protocol/local'
import { type OperatorEvent, operatorFacts } from './events.ts'

type Loss = Extract<OperatorEvent, { type: 'RecordsLost' }>

/** A `FaultHistory`, and the facts that the next start needs. `lastMicros`: when the operator last recorded an event, or 0. */
export type JournalState = {
  readonly faults: RecordedFault[]
  readonly outages: RecordedOutage[]
  readonly unobserved: UnobservedPeriod[]
  readonly losses: Loss[]
  isRunning: boolean
  lastMicros: number
}

/** The running operator keeps this many ended entries of each kind in memory. The log has all of them. */
export const ENTRIES_MAX = 1000

export const isActive = ({ endedMicros }: RecordedFault): boolean => endedMicros === undefined
export const isOpen = ({ toMicros }: RecordedOutage): boolean => toMicros === undefined

/** An outage is identified by its components. */
export const keyOf = ({ components }: Pick<RecordedOutage, 'components'>): string => components.join()

export const emptyState = (): JournalState => ({
  faults: [],
  outages: [],
  unobserved: [],
  losses: [],
  isRunning: false,
  lastMicros: 0,
})

/** Changes the newest entry that matches, and returns its previous value. */
const update = <A>(list: A[], matches: (entry: A) => boolean, change: Partial<A>): A | undefined => {
  const index = list.findLastIndex(matches)
  const before = list[index]
  if (before !== undefined) list[index] = { ...before, ...change }
  return before
}

const endOutage = (
  { outages }: JournalState,
  event: Pick<RecordedOutage, 'components'>,
  toMicros: number,
  end: RecordedOutage['end'] & string,
): RecordedOutage | undefined =>
  update(outages, (each) => isOpen(each) && keyOf(each) === keyOf(event), { toMicros, end })

const endObservation = (state: JournalState, toMicros: number): void => {
  for (const outage of state.outages.filter(isOpen)) endOutage(state, outage, toMicros, 'unobserved')
}

const addFault = (
  { faults }: JournalState,
  { id, fault, source, fromMicros, forMillis, toMicros }: Extract<OperatorEvent, { type: 'FaultInjected' }>,
): void => {
  const index = faults.findLastIndex((each) => each.id === id && isActive(each))
  const before = faults[index]?.text === faultArguments(fault) ? faults[index] : undefined
  faults[before === undefined ? faults.length : index] = {
    id,
    fault,
    text: faultArguments(fault),
    source,
    sinceMicros: before?.sinceMicros ?? fromMicros,
    ...(forMillis !== undefined && { untilMicros: fromMicros + forMillis * 1000 }),
    ...(toMicros !== undefined && { endedMicros: toMicros }),
  }
}

const apply = (state: JournalState, { at, event }: Fact<OperatorEvent>): void => {
  switch (event.type) {
    case 'ObservationBegan':
      state.isRunning = true
      return void state.unobserved.push({ fromMicros: 0, toMicros: at })
    case 'OperatorStarted': {
      const { type: _, ...period } = event
      state.isRunning = true
      endObservation(state, period.isStartUnknown ? period.toMicros : period.fromMicros)
      return void state.unobserved.push(period)
    }
    case 'OperatorStopped':
      state.isRunning = false
      return endObservation(state, at)
    case 'OperatorStalled':
      return void state.unobserved.push({ fromMicros: event.fromMicros, toMicros: event.toMicros })
    case 'FaultInjected':
      return addFault(state, event)
    case 'FaultEnded': {
      const ending = { endedMicros: event.toMicros, end: event.end }
      return void update(state.faults, (each) => each.id === event.id && isActive(each), ending)
    }
    case 'OutageBegan': {
      const { type: _, ...outage } = event
      endOutage(state, event, event.fromMicros, 'unobserved')
      return void state.outages.push({ ...outage, sinceMicros: event.fromMicros })
    }
    case 'OutageChanged': {
      const { type: _, ...outage } = event
      const { sinceMicros = event.fromMicros } = endOutage(state, event, event.fromMicros, 'changed') ?? {}
      return void state.outages.push({ ...outage, sinceMicros, earliestMicros: event.fromMicros })
    }
    case 'OutageEnded':
      return void endOutage(state, event, event.toMicros, 'recovered')
    case 'RecordLost':
      return
    case 'RecordsLost':
      return void state.losses.push(event)
  }
}

const dropOldest = <A>(list: A[], max: number, mayGo: (entry: A) => boolean): void => {
  const index = list.length > max ? list.findIndex(mayGo) : -1
  if (index >= 0) list.splice(index, 1)
}

/** The fold of the operator's log. It keeps the newest `entriesMax` entries of each list, and all that have not ended. */
export const journalFold = (entriesMax: number): StateFold<JournalState, OperatorEvent> => ({
  empty: emptyState,
  evolve: (state, fact) => {
    apply(state, fact)
    if (fact.event.type !== 'RecordsLost') state.lastMicros = Math.max(state.lastMicros, fact.at)
    dropOldest(state.faults, entriesMax, (fault) => !isActive(fault))
    dropOldest(state.outages, entriesMax, (outage) => !isOpen(outage))
    dropOldest(state.unobserved, entriesMax, () => true)
    return state
  },
  facts: operatorFacts,
  snapshots: { version: 1, stringify: JSON.stringify, revive: (json) => json as JournalState },
})
