/**
 * Continues a listing after a cursor, at the cost of the new events.
 *
 * A listed event has facts from earlier records: names, its user, the old value of an attribute. So each read first tries the tails that
 * begin at the cursor, and holds their events back until all are known to be exact. A second trial asks the running HSMs for the facts that
 * were missing, and reads the whole log of KMS if aliases were. If that is not enough, or the tails are long, the logs with names are read
 * from their start, and that reader serves all later reads.
 */

import * as E from 'fp-ts/lib/Either.js'
import { HsmIdCodec } from '@hsmlab/domain'
import type { AsyncResult, LogName } from '@hsmlab/operator-api'
import type { Logs, LogSource } from '../logs/log-source.ts'
import { checkInstance, checkMark } from './check-cursor.ts'
import type { Cursor } from './cursor.ts'
import { type EventOutput, type EventReader, eventReader } from './event-reader.ts'
import { keptTail } from './kept-tail.ts'
import type { ListedEvent } from './listed-event.ts'
import { type Overview, overviewOf } from './overview.ts'
import { type ResumedTail, resumedTail } from './resumed-tail.ts'
import { type EventFilter, isResuming, neededSources, selectsFrom } from './selection.ts'

/** A trial holds at most this many records of each log, and this many events. */
const TRIAL_SIZE_MAX = 20_000

type Tail = Pick<ResumedTail, 'from' | 'counted'> & Partial<ResumedTail>

/** `cursor` is the place after `events`. */
type Trial = Readonly<{
  reader: EventReader
  result: Awaited<ReturnType<EventReader['read']>>
  events: ReadonlyArray<ListedEvent>
  notes: ReadonlyArray<string>
  cursor: string | undefined
}>

/** The events of these logs stand alone, so they are never read from before the cursor. */
const plainTails = ({ marks }: Cursor): Map<LogName, Tail> =>
  new Map(
    marks
      .entries()
      .filter(([log]) => log !== 'kms' && !HsmIdCodec.is(log))
      .map(([log, { length, counted }]) => [log, { from: length - 1, counted }]),
  )

const isArn = (id: string): boolean => id.startsWith('arn:')

/** A session key has no label, so the events that may be about one need none once their HSM has answered. */
const OF_ANY_KEY = /^Key(?:Wrapped|Extracted)$/

/** Returns the listing of the tails, or `undefined` if it is not exact. `sources` are those of `logs` that the filter needs. */
const listTails = async (
  logs: Logs,
  sources: ReadonlyArray<LogSource>,
  overview: Overview,
  filter: EventFilter & Readonly<{ after: Cursor }>,
): Promise<Trial | undefined> => {
  const { marks } = filter.after
  const [tails, answered] = [plainTails(filter.after), new Set<LogName>()]
  const hsms = new Map<LogSource, Awaited<ReturnType<typeof resumedTail>>>()
  for (const source of sources) {
    const mark = marks.get(source.log)
    if (mark !== undefined && source.log === 'kms') tails.set('kms', { from: mark.length - 1 })
    if (mark !== undefined && HsmIdCodec.is(source.log)) hsms.set(source, await resumedTail(source, mark, overview))
  }
  for (const [{ log }, tailOf] of hsms) tails.set(log, tailOf())

  const attempt = async (): Promise<Trial | undefined> => {
    const [events, notes] = [[] as ListedEvent[], [] as string[]]
    let cursor: string | undefined
    const output: EventOutput = {
      event: (event) => void events.push(event),
      note: (note) => void notes.push(note),
      flush: async (place) => {
        cursor = place
        return events.length <= TRIAL_SIZE_MAX
      },
    }
    const labels = [...tails.values()].flatMap((tail) => tail.labels ?? [])
    // HSMs that disagree about a label are in the middle of a change.
    const byKey = Map.groupBy(labels, ([clusterId, handle]) => `${clusterId} ${handle}`)
    if (byKey.values().some((same) => same.some(([, , label]) => label !== same[0]?.[2]))) return undefined
    const reader = await eventReader(logs, filter, output, { tails, labels, overview })
    if (E.isLeft(reader)) return undefined
    const result = await reader.right.read(logs)
    const firstMicros = events.reduce((first, { atMicros }) => Math.min(first, atMicros), Infinity)
    // The events of a restore depend on its earlier steps.
    const isInRestore = events.length > 0 && reader.right.neededFrom(firstMicros) < firstMicros
    return events.length > TRIAL_SIZE_MAX || isInRestore
      ? undefined
      : { reader: reader.right, result, events, notes, cursor }
  }

  const lacksHsmFacts = (event: ListedEvent): boolean =>
    tails.get(event.log)?.isExact?.(event) === false ||
    (hsms.size > 0 &&
      event.clusterId !== undefined &&
      !(event.type.startsWith('SessionKey') && event.keys.length === 1) &&
      !((event.type.startsWith('SessionKey') || OF_ANY_KEY.test(event.type)) && answered.has(event.log)) &&
      event.keys.some(({ id, isKnown }) => !isArn(id) && !isKnown))

  const lacksAliases = ({ events }: Trial): boolean => {
    const created = new Set(
      events.flatMap(({ log, type, keys }) => (log === 'kms' && type === 'KeyCreated' ? keys.map(({ id }) => id) : [])),
    )
    const lacks = ({ type, keys }: ListedEvent): boolean =>
      type.startsWith('Alias') || keys.some(({ id }) => isArn(id) && !created.has(id))
    return tails.has('kms') && events.some(lacks)
  }

  const first = await attempt()
  if (first === undefined || (!lacksAliases(first) && !first.events.some(lacksHsmFacts))) return first
  if (lacksAliases(first)) tails.delete('kms')
  const handles = [
    ...new Set(first.events.flatMap(({ keys }) => keys.flatMap(({ id }) => (isArn(id) ? [] : Number(id))))),
  ]
  for (const [{ log, contextAt }, tailOf] of hsms) {
    const context = await contextAt?.(tailOf().from, handles)
    if (context === undefined || E.isLeft(context)) continue
    tails.set(log, tailOf(context.right))
    if (context.right.length === tailOf().from) answered.add(log)
  }
  const second = await attempt()
  return second?.events.some(lacksHsmFacts) === false ? second : undefined
}

/** Like `eventReader`, for a filter with a cursor. Each read is refused before its first event if the logs do not fit the cursor. */
const resumingReader = async (
  first: Logs,
  filter: EventFilter & Readonly<{ after: Cursor }>,
  sink: EventOutput,
): AsyncResult<EventReader> => {
  const noted = new Set<string>()
  const note = (text: string): void => {
    if (!noted.has(text)) sink.note(text)
    noted.add(text)
  }
  const output = { ...sink, note }
  const firstOverview = await overviewOf(first)
  const misfit = checkInstance(filter.after, first, firstOverview)
  if (misfit !== undefined) return E.left(misfit)
  const opened = await eventReader(first, filter, output, { tails: plainTails(filter.after), overview: firstOverview })
  if (E.isLeft(opened)) return opened
  let [current, isWhole] = [opened.right, false]

  const read: EventReader['read'] = async (original, isUnchanged) => {
    if (isWhole) return current.read(original, isUnchanged)
    const overview = original === first ? firstOverview : await overviewOf(original)
    const resumed = { ...filter, after: current.cursor() }
    const kept = original.sources.map(keptTail)
    const logs = { ...original, sources: kept.map(({ source }) => source) }
    const needed = neededSources(logs, (log) => selectsFrom(filter, log, overview.zones))
    // The keys of a name follow from all records.
    let fits = filter.key === undefined
    const check = async ({ source, keepFrom }: (typeof kept)[number]) => {
      const mark = resumed.after.marks.get(source.log)
      const from = (mark?.length ?? 1) - 1
      if ((source.length ?? 0) - from > TRIAL_SIZE_MAX) fits = false
      if (fits && !(await keepFrom(from, TRIAL_SIZE_MAX))) fits = false
      return checkMark(source, mark)
    }
    const refusals = await Promise.all(kept.filter(({ source }) => needed.includes(source)).map(check))
    const refusal = checkInstance(resumed.after, logs, overview) ?? refusals.find((each) => each !== undefined)
    if (refusal !== undefined) return E.left(refusal)

    const trial = fits ? await listTails(logs, needed, overview, resumed) : undefined
    if (trial !== undefined) {
      if (E.isLeft(trial.result)) return trial.result
      current = trial.reader
      trial.notes.forEach(note)
      trial.events.forEach((event) => output.event(event))
      await output.flush(trial.cursor)
      return trial.result
    }
    const whole =
      current === opened.right
        ? opened
        : await eventReader(original, resumed, output, { tails: plainTails(resumed.after), overview })
    if (E.isLeft(whole)) return whole
    ;[current, isWhole] = [whole.right, true]
    return current.read(original)
  }

  return E.right({
    read,
    lengthOf: (log) => current.lengthOf(log),
    isSelected: (log) => current.isSelected(log),
    cursor: () => current.cursor(),
    moves: () => current.moves(),
    neededFrom: (atMicros) => current.neededFrom(atMicros),
  })
}

/** Opens the reader that the filter needs. */
export const openReader = (
  logs: Logs,
  filter: EventFilter,
  output: EventOutput,
  options: Parameters<typeof eventReader>[3],
): AsyncResult<EventReader> =>
  isResuming(filter) ? resumingReader(logs, filter, output) : eventReader(logs, filter, output, options)
