import type { Fact } from '@hsmlab/event-sourcing'
import type { StateFold } from '@hsmlab/event-store'
import {
  type ClockChange,
  faultArguments,
  injectorOf,
  type RecordedFault,
  type RecordedOutage,
  type UnobservedPeriod,
} from '@hsmlab/operator-api'
import { type OperatorEvent, operatorFacts } from './events.ts'

type Loss = Extract<OperatorEvent, { type: 'RecordsLost' }>

/**
 * A `FaultHistory`, and the facts that the next start needs. `lastMicros`: when the operator last recorded an event, or 0. `isApart` is
 * that of the last start.
 */
export type JournalState = {
  readonly faults: RecordedFault[]
  readonly outages: RecordedOutage[]
  readonly unobserved: UnobservedPeriod[]
  readonly losses: Loss[]
  /** The same objects as in `faults` and `outages`, so that no event has to search a long list. */
  readonly activeFaults: RecordedFault[]
  readonly openOutages: RecordedOutage[]
  isRunning: boolean
  lastMicros: number
  isApart?: boolean
  clockChanges?: ClockChange[]
}

/** Smaller corrections of the machine's clock are not recorded. */
export const CLOCK_CHANGE_MICROS_MIN = 1_000_000

const isActive = ({ endedMicros }: RecordedFault): boolean => endedMicros === undefined
const isOpen = ({ toMicros }: RecordedOutage): boolean => toMicros === undefined

/** An outage is identified by its first component. The others are often only suspects, which come and go. */
export const keyOf = ({ components }: Pick<RecordedOutage, 'components'>): string => components[0] ?? ''

export const emptyState = (): JournalState => ({
  faults: [],
  outages: [],
  unobserved: [],
  losses: [],
  activeFaults: [],
  openOutages: [],
  isRunning: false,
  lastMicros: 0,
})

/** Rebuilds a state from its JSON. */
export const reviveState = (json: unknown): JournalState => {
  const state = json as JournalState
  return { ...state, activeFaults: state.faults.filter(isActive), openOutages: state.outages.filter(isOpen) }
}

/** Removes the entry that matches from a list of open entries, adds its `ending`, and returns it. */
const close = <A extends object>(open: A[], matches: (entry: A) => boolean, ending: Partial<A>): A | undefined => {
  const index = open.findLastIndex(matches)
  const [entry] = index < 0 ? [] : open.splice(index, 1)
  return entry && Object.assign(entry, ending)
}

const endOutage = (
  { openOutages }: JournalState,
  event: Pick<RecordedOutage, 'components' | 'isEndUnknown'>,
  toMicros: number,
  end: RecordedOutage['end'] & string,
): RecordedOutage | undefined =>
  close(openOutages, (each) => keyOf(each) === keyOf(event), {
    toMicros,
    end,
    ...(event.isEndUnknown && { isEndUnknown: true }),
  })

const endObservation = (state: JournalState, toMicros: number): void => {
  for (const outage of state.openOutages.splice(0)) Object.assign(outage, { toMicros, end: 'unobserved' })
}

const addOutage = ({ outages, openOutages }: JournalState, outage: RecordedOutage): void => {
  outages.push(outage)
  openOutages.push(outage)
}

const addFault = (
  { faults, activeFaults }: JournalState,
  { id, fault, source, fromMicros, forMillis, toMicros }: Extract<OperatorEvent, { type: 'FaultInjected' }>,
): void => {
  const text = faultArguments(fault)
  const before = activeFaults.find((each) => each.id === id && each.text === text)
  const expiry = forMillis !== undefined && { untilMicros: fromMicros + forMillis * 1000 }
  if (before !== undefined) {
    Reflect.deleteProperty(before, 'untilMicros')
    // A fault that a user has also injected is attributed to the user.
    return void Object.assign(before, expiry, injectorOf(source) === undefined && { source })
  }
  const entry = { id, fault, text, source, sinceMicros: fromMicros, ...expiry }
  faults.push(toMicros === undefined ? entry : { ...entry, endedMicros: toMicros })
  if (toMicros === undefined) activeFaults.push(entry)
}

/** The log's time stands still while the clock catches up, so each start in that period sees the same change again. */
const addClockChange = (state: JournalState, { fromMicros, toMicros }: ClockChange): void => {
  const changes = (state.clockChanges ??= [])
  if (!changes.some((each) => each.fromMicros >= fromMicros && each.toMicros <= toMicros && toMicros < fromMicros))
    changes.push({ fromMicros, toMicros })
}

const apply = (state: JournalState, { at, event }: Fact<OperatorEvent>): void => {
  if ('isApart' in event && event.isApart !== undefined) state.isApart = event.isApart
  switch (event.type) {
    case 'ObservationBegan':
      state.isRunning = true
      return void state.unobserved.push({ fromMicros: 0, toMicros: at })
    case 'OperatorStarted': {
      const { type: _, ...period } = event
      state.isRunning = true
      if (state.lastMicros - period.toMicros >= CLOCK_CHANGE_MICROS_MIN)
        addClockChange(state, { fromMicros: state.lastMicros, toMicros: period.toMicros })
      endObservation(state, period.isStartUnknown ? period.toMicros : period.fromMicros)
      return void state.unobserved.push(period)
    }
    case 'OperatorStopped':
      state.isRunning = false
      return endObservation(state, at)
    case 'OperatorStalled':
      return void state.unobserved.push({ fromMicros: event.fromMicros, toMicros: event.toMicros, isStall: true })
    case 'ClockChanged':
      return addClockChange(state, event)
    case 'FaultInjected':
      return addFault(state, event)
    case 'FaultEnded': {
      const ending = { endedMicros: event.toMicros, end: event.end }
      return void close(state.activeFaults, (each) => each.id === event.id, ending)
    }
    case 'OutageBegan': {
      const { type: _, ...outage } = event
      endOutage(state, event, event.fromMicros, 'unobserved')
      return addOutage(state, { ...outage, sinceMicros: event.fromMicros })
    }
    case 'OutageChanged': {
      const { type: _, ...outage } = event
      const { sinceMicros = event.fromMicros, isStartUnknown } =
        endOutage(state, event, event.fromMicros, 'changed') ?? {}
      return addOutage(state, {
        ...outage,
        sinceMicros,
        earliestMicros: event.fromMicros,
        ...(isStartUnknown && { isStartUnknown }),
      })
    }
    case 'OutageEnded':
      return void endOutage(state, event, event.toMicros, event.isUnobserved ? 'unobserved' : 'recovered')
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
    dropOldest(state.clockChanges ?? [], entriesMax, () => true)
    return state
  },
  facts: operatorFacts,
  snapshots: { version: 1, stringify: JSON.stringify, revive: reviveState },
})
