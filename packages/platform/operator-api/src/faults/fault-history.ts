import * as t from 'io-ts'
import { isObject, oneOf, struct } from '@hsmlab/base'
import type { ActiveFault, EndedFault } from '../status/instance-status.ts'
import { Capability } from '../status/diagnosis.ts'
import type { Fault } from './faults.ts'

/** The operator's event log, which records faults and outages. */
export const OPERATOR_LOG = 'operator'

/** The running operator keeps this many ended entries of each kind in memory. The log has all of them. */
export const HISTORY_ENTRIES_MAX = 1000

/** The origin of an injection or a heal. `docker`: a scenario that uses Docker's commands. */
export const FaultSource = oneOf('command', 'console', 'api', 'kit', 'scenario', 'docker', 'search', 'bench')
export type FaultSource = t.TypeOf<typeof FaultSource>

/**
 * - `abandoned`: the connection of its source was closed. A fault that was injected through Docker may then still have an effect.
 * - `stopped`: the instance stopped.
 * - `restarted`: the operator started again. The fault ended at this time or earlier, unless it was injected through Docker.
 */
export const FaultEnd = oneOf('healed', 'expired', 'abandoned', 'reset', 'stopped', 'restarted')
export type FaultEnd = t.TypeOf<typeof FaultEnd>

const isStoredFault = (value: unknown): value is Fault => isObject(value) && typeof value['fault'] === 'string'

/** Logs up to 1.0.0 can contain the fault `aws-error`, which is read as the equivalent `aws`. */
const upcastFault = (fault: Fault): Fault => {
  const { fault: name, code, percent = 100, status = 400, ...others } = fault as Readonly<Record<string, unknown>>
  if (name !== 'aws-error') return fault
  return { ...others, fault: 'aws', error: code, status, rate: `${Number(percent)}%` } as Fault
}

/** The parameters are not validated, so that a record stays readable if their limits change. */
export const StoredFault = new t.Type<Fault>(
  'StoredFault',
  isStoredFault,
  (value, context) => (isStoredFault(value) ? t.success(upcastFault(value)) : t.failure(value, context)),
  t.identity,
)

/** A fault in the operator's log. Ids start again with each run of the operator. `untilMicros`: its planned expiry. */
const RecordedFault = struct(
  { id: t.string, fault: StoredFault, text: t.string, source: FaultSource, sinceMicros: t.number },
  { untilMicros: t.number, endedMicros: t.number, end: FaultEnd },
)
export type RecordedFault = Readonly<t.TypeOf<typeof RecordedFault>>

/** The cause of an outage. `affected`: the calls that all outages of that time together have limited. */
export const OUTAGE_MEMBERS = {
  components: t.readonlyArray(t.string),
  summary: t.string,
  text: t.string,
  affected: t.readonlyArray(Capability),
}

/** `sharedWith`: the first components of the other outages behind `affected`. Release 0.9.0 did not record them. */
export const OUTAGE_OPTIONS = { sharedWith: t.readonlyArray(t.string), isIntermittent: t.literal(true) }

/** The outage may have begun, or has ended, at a time that the operator did not observe. */
export const UNKNOWN_TIMES = { isStartUnknown: t.literal(true), isEndUnknown: t.literal(true) }

/**
 * A period of an outage with one cause. The outage was first seen at `sinceMicros`, and this period at `fromMicros`. It began after
 * `earliestMicros`. `isIntermittent`: the outage came and went, or kept changing, and the single changes are not recorded.
 */
const RecordedOutage = struct(
  { ...OUTAGE_MEMBERS, sinceMicros: t.number, fromMicros: t.number, earliestMicros: t.number },
  { ...OUTAGE_OPTIONS, ...UNKNOWN_TIMES, toMicros: t.number, end: oneOf('recovered', 'changed', 'unobserved') },
)
export type RecordedOutage = Readonly<t.TypeOf<typeof RecordedOutage>>

/**
 * A time without the operator. `isStartUnknown`: the operator stopped without a record, at `fromMicros` or later. `isApart`: the services
 * can run without their operator, which release 0.9.0 did not record. `isStall`: the operator's process was paused.
 */
const UnobservedPeriod = struct(
  { fromMicros: t.number, toMicros: t.number },
  { isStartUnknown: t.literal(true), isApart: t.boolean, isStall: t.literal(true) },
)
export type UnobservedPeriod = Readonly<t.TypeOf<typeof UnobservedPeriod>>

/** The machine's clock went from one time to the other. */
const ClockChange = t.strict({ fromMicros: t.number, toMicros: t.number })
export type ClockChange = Readonly<t.TypeOf<typeof ClockChange>>

/** The contents of the operator's log, in the order of their beginnings. Times are microseconds on the machine's clock. */
export const FaultHistory = struct(
  {
    faults: t.readonlyArray(RecordedFault),
    outages: t.readonlyArray(RecordedOutage),
    unobserved: t.readonlyArray(UnobservedPeriod),
  },
  { clockChanges: t.readonlyArray(ClockChange) },
)
export type FaultHistory = t.TypeOf<typeof FaultHistory>

/** The faults, outages and unobserved periods that include a moment. */
export const historyAt = ({ faults, outages, unobserved }: FaultHistory, atMicros: number): FaultHistory => {
  const includes = (from: number, to = Infinity): boolean => from <= atMicros && (atMicros < to || to === Infinity)
  return {
    // An instantaneous fault may begin and end in the same microsecond.
    faults: faults.filter(
      ({ sinceMicros, endedMicros }) => includes(sinceMicros, endedMicros) || sinceMicros === atMicros,
    ),
    outages: outages.filter(({ fromMicros, toMicros }) => includes(fromMicros, toMicros)),
    unobserved: unobserved.filter(({ fromMicros, toMicros }) => includes(fromMicros, toMicros)),
  }
}

/** The component of hsmlab behind a source. `undefined`: a user. */
export const injectorOf = (source: FaultSource): ActiveFault['by'] => {
  if (source === 'docker') return 'scenario'
  return source === 'scenario' || source === 'bench' || source === 'search' ? source : undefined
}

/** A recorded fault in the form of `chaosList`. */
export const faultViewOf = (recorded: RecordedFault): ActiveFault & Partial<EndedFault> => {
  const { source, end: _, ...fault } = recorded
  const by = injectorOf(source)
  return by === undefined ? fault : { ...fault, by }
}

export const SOURCE_LABELS: Readonly<Record<FaultSource, string>> = {
  command: 'a command',
  console: 'the console',
  api: 'the HTTP API',
  kit: 'a test kit',
  scenario: 'a scenario',
  docker: 'a scenario through Docker',
  search: 'chaos explore',
  bench: 'the benchmark',
}
