import * as E from 'fp-ts/lib/Either.js'
import { CLOUDTRAIL, EVENTS_LOG } from '@hsmlab/aws-cloudtrail'
import { referenceTo } from '../keys/reference.ts'
import { scanTrail } from '../keys/scan-trail.ts'
import { type KeyUse, readAllUses } from '../keys/uses.ts'
import type { Logs } from '../logs/log-source.ts'
import type { AsyncResult } from '../problem.ts'
import { foldLog } from '../replay/fold.ts'
import { momentAtMachineTime, type TimeMove } from '../replay/moment.ts'
import { isWithin, type Span } from '../replay/when.ts'
import { callLine, keyArnsOf } from './call-line.ts'
import type { KeyHistory, HistoryGap, HistoryLine } from './history.ts'

const MINUTE_MICROS = 60_000_000

/** `key` is the key's name in history lines. No line starts before `sinceMicros`, the key's creation time. */
export type CountedKey = Readonly<{ key: string; sinceMicros: number }>

export type Counted = Pick<KeyHistory, 'lines' | 'usesCountedSinceMicros' | 'gaps' | 'broken'>

const overlapping = (span: Span, gaps: ReadonlyArray<HistoryGap>): ReadonlyArray<HistoryGap> =>
  gaps.filter(({ fromMicros, toMicros }) => isWithin(span, fromMicros, toMicros - fromMicros + 1))

/** The uses by programs within a span, for the keys that `keyOf` selects. */
export const countedLines = async (
  logs: Logs,
  moves: ReadonlyArray<TimeMove>,
  span: Span,
  keyOf: (use: KeyUse) => CountedKey | undefined,
): Promise<Counted> => {
  const inRegion = (machineMicros: number): number => momentAtMachineTime(moves, machineMicros).regionMicros
  const lines: HistoryLine[] = []
  const {
    countedSinceMicros: since,
    losses,
    broken,
  } = await readAllUses(logs, (use, index, _entry, log) => {
    const { user: by, program: through, operation: what, count, refusal } = use
    const own = what === 'lost' ? undefined : keyOf(use)
    const minute = inRegion(use.minuteMicros)
    // The Region's clock may have jumped within the minute.
    if (own === undefined || !isWithin(span, minute, inRegion(use.minuteMicros + MINUTE_MICROS) - minute)) return
    const [kind, detail] = refusal
      ? (['refusal', `${refusal.code}: ${refusal.reason}`] as const)
      : (['use', ''] as const)
    const [atMicros, reference] = [Math.max(minute, own.sinceMicros), referenceTo(log, index)]
    lines.push({ atMicros, reference, kind, key: own.key, by, through, what, detail, count })
  })
  const gaps = losses.map(({ log, why, fromMicros, toMicros }) => ({
    log,
    why,
    fromMicros: inRegion(fromMicros),
    toMicros: inRegion(toMicros),
  }))
  return {
    lines,
    usesCountedSinceMicros: since === undefined ? null : inRegion(since),
    gaps: overlapping(span, gaps),
    broken,
  }
}

/** The periods in which CloudTrail lost events. They are recorded in the log of trails. */
const trailGaps = async ({ sources }: Logs): AsyncResult<ReadonlyArray<HistoryGap>> => {
  const source = sources.find(({ log }) => log === CLOUDTRAIL.name)
  if (source === undefined) return E.right([])
  const folded = await foldLog(CLOUDTRAIL, source)
  if (E.isLeft(folded)) return folded
  const { losses } = folded.right.state
  return E.right(losses.map(({ why, fromMicros, toMicros }) => ({ log: CLOUDTRAIL.name, why, fromMicros, toMicros })))
}

/**
 * Visits the KMS calls whose events contain `substring`, with one line for each key of a call. Returns the gaps in the span and the
 * unreadable logs.
 */
export const calledLines = async (
  logs: Logs,
  substring: string,
  span: Span,
  visit: (line: HistoryLine, eventId: string) => void,
): Promise<Pick<KeyHistory, 'gaps' | 'broken'>> => {
  // Strings are interned, because a million lines contain only a few distinct texts.
  const texts = new Map<string, string>()
  const shared = (text: string): string => texts.get(text) ?? (texts.set(text, text), text)
  const scanned = await scanTrail(logs, { substring }, (event) => {
    for (const arn of keyArnsOf(event.record)) {
      const line = callLine(event, shared(arn))
      visit(
        { ...line, by: shared(line.by), through: shared(line.through), what: shared(line.what) },
        event.record.eventID,
      )
    }
  })
  const broken = E.isLeft(scanned) ? [{ log: EVENTS_LOG, ...scanned.left }] : []
  const gaps = await trailGaps(logs)
  if (E.isRight(gaps)) return { gaps: overlapping(span, gaps.right), broken }
  // Without the log of trails, lost events would go unnoticed. One failure is enough to mark the calls as incomplete.
  return { gaps: [], broken: broken.length > 0 ? broken : [{ log: CLOUDTRAIL.name, ...gaps.left }] }
}
