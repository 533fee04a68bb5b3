import * as t from 'io-ts'
import { struct } from '@hsmlab/base'
import { type EventOf, type TableFacts, tableFacts } from '@hsmlab/event-sourcing'
import { FaultEnd, FaultSource, OUTAGE_MEMBERS, OUTAGE_OPTIONS, StoredFault, UNKNOWN_TIMES } from '@hsmlab/operator-api'

const FAULT = { id: t.string, fault: StoredFault }
/** Whether the services can run without their operator, as containers do. */
const APART = { isApart: t.boolean }

/** Times are microseconds on the machine's clock. A record is never older than the one before it, so events carry their own times. */
const EVENTS = {
  /** The first record of a log. */
  ObservationBegan: struct({}, APART),
  /** `fromMicros`: the end of the previous run. With `isStartUnknown`, that run was last known to be alive then. */
  OperatorStarted: struct({ fromMicros: t.number, toMicros: t.number }, { isStartUnknown: t.literal(true), ...APART }),
  OperatorStopped: t.strict({}),
  /** The operator's process did not run in this period, although it had not ended. */
  OperatorStalled: t.strict({ fromMicros: t.number, toMicros: t.number }),
  /** The machine's clock went from one time to the other while the operator ran. A sleep of the machine looks like a jump forward. */
  ClockChanged: t.strict({ fromMicros: t.number, toMicros: t.number }),

  /** Repeats an id if an active fault is injected again. Only an instantaneous fault has `toMicros`. */
  FaultInjected: struct(
    { ...FAULT, source: FaultSource, fromMicros: t.number },
    { forMillis: t.number, toMicros: t.number },
  ),
  /** `source`: who healed it. */
  FaultEnded: struct({ ...FAULT, end: FaultEnd, toMicros: t.number }, { source: FaultSource }),

  OutageBegan: struct(
    { ...OUTAGE_MEMBERS, fromMicros: t.number, earliestMicros: t.number },
    { ...OUTAGE_OPTIONS, isStartUnknown: UNKNOWN_TIMES.isStartUnknown },
  ),
  /** The first component has another cause, or other calls are affected. */
  OutageChanged: struct({ ...OUTAGE_MEMBERS, fromMicros: t.number }, OUTAGE_OPTIONS),
  /** `isUnobserved`: the observation ended then or earlier, and the outage may have gone on. */
  OutageEnded: struct(
    { components: OUTAGE_MEMBERS.components, summary: t.string, fromMicros: t.number, toMicros: t.number },
    { isUnobserved: t.literal(true), ...UNKNOWN_TIMES },
  ),

  /** Replaces a damaged record, so that later records keep their positions. */
  RecordLost: t.strict({}),
  /** Events of this period may be missing. `keptIn`: the folder with the damaged files, or empty if there are none. */
  RecordsLost: t.strict({ why: t.string, fromMicros: t.number, toMicros: t.number, keptIn: t.string }),
}

export type OperatorEvent = EventOf<typeof EVENTS>

export const operatorFacts: TableFacts<OperatorEvent> = tableFacts("a record of the operator's log", EVENTS)
