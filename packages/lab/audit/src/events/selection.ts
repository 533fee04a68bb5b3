import * as E from 'fp-ts/lib/Either.js'
import { closest } from '@hsmlab/base'
import { AvailabilityZoneCodec, handleText, HsmIdCodec } from '@hsmlab/domain'
import type { AsyncResult, LogName, Problem } from '@hsmlab/operator-api'
import { findKey } from '../keys/find-key.ts'
import { keyIndexIn } from '../keys/key-index.ts'
import { foldsToState } from '../logs/folds-to-state.ts'
import { isUsesLog } from '../logs/log-identity.ts'
import { isOfHsms } from '../logs/log-names.ts'
import type { Logs } from '../logs/log-source.ts'
import { isoTimeText } from '../replay/broken-text.ts'
import { momentAtMachineTime, type TimeMove } from '../replay/moment.ts'
import { microsOf } from '../replay/when.ts'
import type { Cursor } from './cursor.ts'
import { entryAt, type TypedPoint } from './find-point.ts'
import { EVENT_LINES, logKindOf } from './lines/all-lines.ts'
import type { ListedEvent } from './listed-event.ts'
import { hasMachineTime } from './log-decoder.ts'

/** An empty list selects everything. `logs` has names of logs, zones, or `hsm`. A time in `to` is exclusive; an event is inclusive. */
export type EventFilter = Readonly<{
  logs?: ReadonlyArray<string> | undefined
  types?: ReadonlyArray<string> | undefined
  key?: string | undefined
  from?: TypedPoint | undefined
  to?: TypedPoint | undefined
  hasRoutine?: boolean | undefined
  /** The listing continues after this cursor, and fails if the logs no longer fit it. */
  after?: Cursor | undefined
  /** Of the events that exist at the start, only the last so many are listed, or the first so many after a cursor. */
  last?: number | undefined
}>

/** Whether an earlier listing has made the filter's cursor. */
export const isResuming = (filter: EventFilter): filter is EventFilter & Readonly<{ after: Cursor }> =>
  filter.after?.resets !== undefined

export type EventTest = (event: Pick<ListedEvent, 'keys'>) => boolean

const invalid = (message: string): E.Either<Problem, never> => E.left({ code: 'InvalidArgument', message })

const lower = (text: string): string => text.toLowerCase()

/** The logs of calls and uses have little else than routine events, so naming one of them asks for those. */
export const hidesRoutine = ({ logs = [], types = [], hasRoutine = false }: EventFilter): boolean =>
  !hasRoutine && types.length === 0 && (logs.length === 0 || logs.some(foldsToState))

/** `zones` has the zone of each HSM, as far as it is known. The name of a zone stands for its unreachable HSMs. */
export const isLogSelected = (
  { logs = [] }: EventFilter,
  log: LogName,
  zones: ReadonlyMap<string, string>,
): boolean => {
  const mayBeIn = (hsm: string, zone: string): boolean =>
    HsmIdCodec.is(hsm) && AvailabilityZoneCodec.is(zone) && (zones.get(hsm) ?? zone) === zone
  const names = (name: string): boolean =>
    name === log || name === logKindOf(log) || mayBeIn(log, name) || mayBeIn(name, log)
  return logs.length === 0 || logs.some(names)
}

/** The selected types of event in a log. */
export const typesIn = (filter: EventFilter, log: LogName): ReadonlySet<string> => {
  const { logs = [], types = [], hasRoutine = false } = filter
  const isNamed = !foldsToState(log) && logs.length > 0
  const lines = [...(EVENT_LINES.get(logKindOf(log)) ?? [])].filter(([type, { isRoutine }]) =>
    types.length > 0 ? types.map(lower).includes(lower(type)) : hasRoutine || isNamed || !isRoutine,
  )
  return new Set(lines.map(([type]) => type))
}

/** Whether `log` has labels or aliases for the events of `other`. */
export const namesKeysOf = (log: LogName, other: LogName): boolean =>
  isOfHsms(log) ? isUsesLog(other) : log === 'kms' && !hasMachineTime(other)

/** The logs that a listing reads: those that `isSelected`, and those with the names of their keys. */
export const neededSources = ({ sources }: Logs, isSelected: (log: LogName) => boolean): Logs['sources'] => {
  const selected = sources.map(({ log }) => log).filter(isSelected)
  return sources.filter(({ log }) => selected.some((other) => other === log || namesKeysOf(log, other)))
}

/** Whether the filter selects any events of a log. */
export const selectsFrom = (filter: EventFilter, log: LogName, zones: ReadonlyMap<string, string>): boolean =>
  isLogSelected(filter, log, zones) && typesIn(filter, log).size > 0

/** Refuses a type or a log that does not exist, so that a typing mistake does not give an empty list. */
export const checkFilter = (
  { logs = [], types = [] }: EventFilter,
  present: ReadonlyArray<string>,
): E.Either<Problem, void> => {
  const allTypes = [...new Set([...EVENT_LINES.values()].flatMap((lines) => [...lines.keys()]))]
  const type = types.find((each) => !allTypes.map(lower).includes(lower(each)))
  if (type !== undefined) {
    const near = closest(type, allTypes)
    const fix = near === undefined ? 'The manual lists the types in docs/appendix/events.md.' : `Did you mean ${near}?`
    return invalid(`There is no type of event "${type}". ${fix}`)
  }
  const known = [...new Set([...EVENT_LINES.keys(), ...present])]
  const log = logs.find((each) => !known.includes(each))
  return log === undefined ? E.right(undefined) : invalid(`There is no log "${log}". Choose from: ${known.join(', ')}`)
}

/** `compare` is negative for an earlier event, and 0 for the bound itself. In the bound's own log, positions decide. */
export type Bound = Readonly<{
  atMicros: number
  compare: (event: Pick<ListedEvent, 'log' | 'position' | 'atMicros'>) => number
}>

const boundOf = async (
  logs: Logs,
  moves: ReadonlyArray<TimeMove>,
  point: TypedPoint,
  shift: number,
): AsyncResult<Bound> => {
  if (point._tag === 'time' || (point._tag === 'position' && point.length === 0)) {
    const atMicros = point._tag === 'time' ? microsOf(point.atMicros, moves) + shift : 0
    return E.right({ atMicros, compare: (event) => event.atMicros - atMicros })
  }
  const entry = await entryAt(logs, point)
  if (E.isLeft(entry)) return entry
  const { log, position, at } = entry.right
  const atMicros = hasMachineTime(log) ? momentAtMachineTime(moves, at).regionMicros : at
  return E.right({
    atMicros,
    compare: (event) => (event.log === log ? event.position - position : event.atMicros - atMicros),
  })
}

/** The first and the last moment of a listing. Fails if a point is not in the logs, or if the period is empty. */
export const boundsOf = async (
  logs: Logs,
  moves: ReadonlyArray<TimeMove>,
  filter: EventFilter,
): AsyncResult<Readonly<{ from: Bound | undefined; to: Bound | undefined }>> => {
  const first = filter.from ? await boundOf(logs, moves, filter.from, 0) : E.right(undefined)
  if (E.isLeft(first)) return first
  const last = filter.to ? await boundOf(logs, moves, filter.to, -1) : E.right(undefined)
  if (E.isLeft(last)) return last
  const [from, to] = [first.right, last.right]
  return from && to && from.atMicros > to.atMicros
    ? invalid(`--from ${isoTimeText(from.atMicros)} is later than --to ${isoTimeText(to.atMicros)}.`)
    : E.right({ from, to })
}

/**
 * Selects the events of the key that `audit key` finds under this name, with both halves of a pair and the HSM key of a KMS key. A follower
 * also selects the keys that get the name later. Fails with `KeyUnknown` or `KeyAmbiguous`, unless the listing is resumed.
 */
export const keyTest = async (
  logs: Logs,
  name: string,
  { isFollowing, isResumed }: Readonly<{ isFollowing: boolean; isResumed: boolean }>,
  note: (text: string) => void,
): AsyncResult<EventTest> => {
  const found = findKey(await keyIndexIn(logs), name)
  // The index has no certificates.
  const ids = new Set(E.isLeft(found) && /^0x[\da-f]{16}$/.test(name) ? [name] : [])
  if (E.isRight(found)) {
    const { kms, hsm, namesakes } = found.right
    for (const id of [...hsm.map(({ handle }) => handleText(handle)), ...(kms ? [kms.key.arn] : [])]) ids.add(id)
    if (namesakes.length > 0 && !isFollowing)
      note(`Other keys have had this name, and are left out: ${namesakes.join(', ')}`)
  } else if (found.left.code === 'KeyUnknown' ? !isFollowing && ids.size === 0 : !isResumed) return found
  else if (ids.size === 0 && !isResumed) note(`No key is called ${JSON.stringify(name)} yet.`)
  const isName = (each: string): boolean => [name, `alias/${name}`].includes(each)
  return E.right(({ keys }) => {
    if (isFollowing) for (const { id, names } of keys) if (names.some(isName)) ids.add(id)
    return keys.some(({ id }) => ids.has(id))
  })
}
