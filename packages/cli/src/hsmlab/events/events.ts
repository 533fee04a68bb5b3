import { setTimeout as sleep } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import type { InstanceAddress } from '@hsmlab/adapter-node/local'
import {
  cursorText,
  type EventFilter,
  eventJson,
  type EventOutput,
  followEvents,
  hidesRoutine,
  failsView,
  listEvents,
  START,
} from '@hsmlab/audit'
import { type AsyncResult, OPERATOR_LOG, type Problem } from '@hsmlab/operator-api'
import { EXIT, type ExitCode } from '../outcome.ts'
import type { Context } from '../program/context.ts'
import { typedPoint } from '../replay/place.ts'
import { fittedWidth } from '../write-text.ts'
import { cursorOf, type CursorOptions, cursorSaver } from './cursor-options.ts'
import { eventText } from './event-text.ts'
import { terminalEvents, typesTitled } from './terminal-events.ts'

export type EventsOptions = CursorOptions &
  Readonly<{
    log?: ReadonlyArray<string>
    type?: ReadonlyArray<string>
    key?: string
    to?: string
    lines?: number
    all?: true
    follow?: true
    json?: true
  }>

const ROUTINE_NOTE = 'Sessions, key uses and other routine events are left out. Add --all.'

/** The reader of a pipe may never take the last lines. */
const STOP_MILLIS_MAX = 2000

type BufferedOutput = EventOutput &
  Readonly<{
    count: () => number
    /** Resolves after the current flush, to the problem that has ended the listing. */ settled: () => Promise<
      Problem | undefined
    >
    /** Like `settled`, and nothing more is printed. */ stop: () => Promise<unknown>
  }>

/**
 * Collects lines, and waits until the reader of a pipe has taken them, so that they do not pile up in memory. The cursor is saved only
 * after that, so no event is lost.
 */
const bufferedOutput = (
  { io, warn }: Context,
  format: typeof eventText,
  save?: ReturnType<typeof cursorSaver>,
): BufferedOutput => {
  let [text, count, flushed, isStopped] = ['', 0, Promise.resolve(true), false]
  let problem: Problem | undefined
  const flush: EventOutput['flush'] = async (cursor) => {
    const lines = text
    text = ''
    if (lines !== '' && (await new Promise((resolve) => io.output.write(lines, resolve)))) return false
    const saved = cursor === undefined ? undefined : await save?.(cursor)
    if (saved !== undefined && E.isLeft(saved)) problem = saved.left
    return problem === undefined
  }
  return {
    count: () => count,
    settled: () => flushed.then(() => problem),
    note: (note) => warn(note),
    event: (event) => {
      text += `${format(event)}\n`
      count += 1
    },
    flush: async (cursor) => !isStopped && (flushed = flush(cursor)),
    stop: () => {
      isStopped = true
      return Promise.race([flushed, sleep(STOP_MILLIS_MAX)])
    },
  }
}

const formatOf = ({ json }: EventsOptions, { io, colour }: Context): typeof eventText => {
  if (json) return eventJson
  const width = fittedWidth(io.output)
  return width === undefined ? eventText : terminalEvents(() => fittedWidth(io.output) ?? width, colour)
}

/** Implements `hsmlab events`. Standard output has only events; all notes go to standard error. */
export const events = async (
  instance: InstanceAddress,
  options: EventsOptions,
  context: Context,
  routineNote = ROUTINE_NOTE,
): AsyncResult<ExitCode> => {
  const after = await cursorOf(options)
  if (E.isLeft(after)) return after
  const isResumed = after.right !== undefined && after.right !== START
  const from = options.from === undefined || isResumed ? E.right(undefined) : typedPoint(options.from, 'from')
  if (E.isLeft(from)) return from
  const to = options.to === undefined ? E.right(undefined) : typedPoint(options.to, 'to')
  if (E.isLeft(to)) return to
  const { key, all: hasRoutine } = options
  const logs = options.log?.map((name) =>
    typesTitled(name).length > 0 ? OPERATOR_LOG : name.replace(/^hsm-node-/, ''),
  )
  const types = options.type?.flatMap((name) => (typesTitled(name).length > 0 ? typesTitled(name) : name))
  const filter: EventFilter = {
    logs,
    types,
    key,
    hasRoutine,
    after: after.right,
    from: from.right,
    to: to.right,
    last: options.lines,
  }
  const save = options.cursorFile === undefined ? undefined : cursorSaver(options.cursorFile)
  // A file that cannot be written must fail before the first event is printed.
  const writable = await save?.(isResumed ? cursorText(after.right) : '')
  if (writable !== undefined && E.isLeft(writable)) return writable
  const output = bufferedOutput(context, formatOf(options, context), save)
  // A call to a paused instance cannot be cancelled. The cursor of the printed events is saved first.
  if (options.follow ?? save)
    context.io.onStopSignal(
      () =>
        void (save ? output.stop() : Promise.resolve()).then(() =>
          process.exit(options.follow ? EXIT.done : EXIT.failed),
        ),
    )
  if (options.follow) {
    if (hidesRoutine(filter)) output.note(routineNote)
    const ended = await followEvents(instance, filter, output)
    return E.isLeft(ended) ? ended : E.swap(E.fromNullable(EXIT.done)(await output.settled()))
  }
  const broken = await listEvents(instance, filter, output)
  const problem = await output.settled()
  if (problem !== undefined) return E.left(problem)
  if (E.isLeft(broken)) return broken
  if (output.count() === 0 && options.lines !== 0 && broken.right.length === 0)
    output.note(isResumed ? 'No new event matches.' : 'No event matches.')
  if (hidesRoutine(filter)) output.note(routineNote)
  return E.right(broken.right.some(failsView) ? EXIT.failed : EXIT.done)
}
