import * as E from 'fp-ts/lib/Either.js'
import type { InstanceAddress } from '@hsmlab/adapter-node/local'
import { type EventFilter, type EventOutput, followEvents, hidesRoutine, failsView, listEvents } from '@hsmlab/audit'
import { type AsyncResult, OPERATOR_LOG } from '@hsmlab/operator-api'
import { EXIT, type ExitCode } from '../outcome.ts'
import type { Context } from '../program/context.ts'
import { typedPoint } from '../replay/place.ts'
import { fittedWidth } from '../write-text.ts'
import { eventJson, eventText } from './event-text.ts'
import { terminalEvents, typesTitled } from './terminal-events.ts'

export type EventsOptions = Readonly<{
  log?: ReadonlyArray<string>
  type?: ReadonlyArray<string>
  key?: string
  from?: string
  to?: string
  lines?: number
  all?: true
  follow?: true
  json?: true
}>

const ROUTINE_NOTE = 'Sessions, key uses and other routine events are left out. Add --all.'

/** Collects lines, and waits until the reader of a pipe has taken them, so that they do not pile up in memory. */
const bufferedOutput = (
  { io, warn }: Context,
  format: typeof eventText,
): EventOutput & Readonly<{ count: () => number }> => {
  let [text, count] = ['', 0]
  return {
    count: () => count,
    note: (note) => warn(note),
    event: (event) => {
      text += `${format(event)}\n`
      count += 1
    },
    flush: () =>
      new Promise((resolve) => {
        if (text === '') return resolve(true)
        io.output.write(text, (error) => resolve(!error))
        text = ''
      }),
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
  const from = options.from === undefined ? E.right(undefined) : typedPoint(options.from, 'from')
  if (E.isLeft(from)) return from
  const to = options.to === undefined ? E.right(undefined) : typedPoint(options.to, 'to')
  if (E.isLeft(to)) return to
  const { key, all: hasRoutine } = options
  const logs = options.log?.map((name) =>
    typesTitled(name).length > 0 ? OPERATOR_LOG : name.replace(/^hsm-node-/, ''),
  )
  const types = options.type?.flatMap((name) => (typesTitled(name).length > 0 ? typesTitled(name) : name))
  const filter: EventFilter = { logs, types, key, hasRoutine, from: from.right, to: to.right, last: options.lines }
  const output = bufferedOutput(context, formatOf(options, context))
  if (options.follow) {
    // A call to a paused instance cannot be cancelled, and a reader has nothing to save.
    context.io.onStopSignal(() => process.exit(EXIT.done))
    if (hidesRoutine(filter)) output.note(routineNote)
    return followEvents(instance, filter, output)
  }
  const broken = await listEvents(instance, filter, output)
  if (E.isLeft(broken)) return broken
  if (output.count() === 0 && options.lines !== 0 && broken.right.length === 0) output.note('No event matches.')
  if (hidesRoutine(filter)) output.note(routineNote)
  return E.right(broken.right.some(failsView) ? EXIT.failed : EXIT.done)
}
