/**
 * A cursor is a place in the history. A time cannot be one, because logs grow independently, and one may be unreachable for a while.
 *
 * A cursor has a mark in each log that was read. The mark includes the checksum of its record, whose MAC covers all earlier records, so a
 * cursor fits only the logs that it came from. Its text ends with a checksum too: a text that was cut would otherwise lack some marks, and
 * those logs would be listed again.
 */

import { crc32 } from 'node:zlib'
import * as E from 'fp-ts/lib/Either.js'
import type { LogName, Problem } from '@hsmlab/operator-api'

/**
 * The last of `length` records, of whose events the first `taken` were read. `counted` is the number of audit records or AWS calls before
 * that record, from which the references continue. It is 0 if the listing has not read the log's start, and its HSM could not tell.
 */
export type Mark = Readonly<{ length: number; checksum: number; counted: number; taken: number }>

/** `origin` is the checksum of the controller's first record, or 0 if it is unknown. `resets` is missing before the first read. */
export type Cursor = Readonly<{ origin: number; resets?: number; marks: ReadonlyMap<LogName, Mark> }>

/** The place before the first event of any instance. */
export const START: Cursor = { origin: 0, marks: new Map() }

const PREFIX = 'c1'
const RADIX = 36

export const checksumOf = (payload: Uint8Array, record = payload): number => crc32(record)

const markText = (log: LogName, { length, checksum, counted, taken }: Mark): string =>
  `${log}_${length.toString(RADIX)}_${checksum.toString(RADIX)}${
    counted === 0 && taken === 1 ? '' : `_${counted.toString(RADIX)}${taken === 1 ? '' : `_${taken.toString(RADIX)}`}`
  }`

/** A cursor that moves with a reader. Each listed event needs its text, so only the changed marks are encoded again. */
export type MovingCursor = { origin: number; resets?: number } & Readonly<{
  marks: ReadonlyMap<LogName, Mark>
  move: (log: LogName, mark: Mark | undefined) => void
  text: () => string
}>

export const movingCursor = (start: Cursor): MovingCursor => {
  const [marks, moved] = [new Map(start.marks), new Set(start.marks.keys())]
  /** Sorted by log, so that one place has one text. */
  let texts = new Map<LogName, string>()
  const cursor: MovingCursor = {
    ...start,
    marks,
    move: (log, mark) => {
      if (mark === undefined) marks.delete(log)
      else marks.set(log, mark)
      moved.add(log)
    },
    text: () => {
      if (moved.values().some((log) => !texts.has(log)))
        texts = new Map([...marks.keys()].sort().map((log) => [log, texts.get(log) ?? '']))
      for (const log of moved) {
        const mark = marks.get(log)
        if (mark === undefined) texts.delete(log)
        else texts.set(log, markText(log, mark))
      }
      moved.clear()
      const body = [
        PREFIX,
        cursor.origin.toString(RADIX),
        (cursor.resets ?? 0).toString(RADIX),
        ...texts.values(),
      ].join('.')
      return `${body}.${crc32(body).toString(RADIX)}`
    },
  }
  return cursor
}

export const cursorText = (cursor: Cursor): string => movingCursor(cursor).text()

/** Whether the user means a cursor, even if it is not a valid one. */
export const looksLikeCursor = (text: string): boolean => text.trim().startsWith(`${PREFIX}.`)

const CURSOR = new RegExp(
  String.raw`^(${PREFIX}\.(\w{1,7})\.(\w{1,7})((?:\.[a-z][a-z\d-]*(?:_[a-z\d]{1,10}){2,4})*))\.(\w+)$`,
)

const numberOf = (text: string): number => Number.parseInt(text, RADIX)

export const parseCursor = (text: string): E.Either<Problem, Cursor> => {
  const [, body, origin = '', resets = '', marks = '', checksum = ''] = CURSOR.exec(text.trim()) ?? []
  if (body === undefined || crc32(body).toString(RADIX) !== checksum) {
    const cause = looksLikeCursor(text) ? 'The cursor is incomplete or altered.' : 'This is not a cursor.'
    return E.left({ code: 'CursorInvalid', message: `${cause} Each event of "hsmlab events --json" has its cursor.` })
  }
  const markOf = (entry: string): [LogName, Mark] => {
    const [log = '', ...numbers] = entry.split('_')
    const [length = 0, checksum = 0, counted = 0, taken = 1] = numbers.map(numberOf)
    return [log, { length, checksum, counted, taken }]
  }
  return E.right({
    origin: numberOf(origin),
    resets: numberOf(resets),
    marks: new Map(marks.split('.').slice(1).map(markOf)),
  })
}

const refusal = (code: 'CursorForeign' | 'CursorOutdated', cause: string): Problem => ({
  code,
  message: `${cause} Start again without the cursor, and rebuild what you derived from its events.`,
})

export const FOREIGN_CURSOR: Problem = refusal('CursorForeign', 'The cursor belongs to another instance.')

export const RESET_CURSOR: Problem = refusal(
  'CursorOutdated',
  'The cursor is from before a reset, which has discarded history.',
)

export const rewrittenLog = (log: LogName, length: number): Problem =>
  refusal(
    'CursorOutdated',
    `The log ${log} no longer has the cursor's record ${length}. That log was repaired or replaced with an older copy, or the cursor belongs to another copy of this instance.`,
  )

/** Whether no later read with this cursor can succeed. */
export const isRefusal = ({ code }: Problem): boolean => code === 'CursorForeign' || code === 'CursorOutdated'
