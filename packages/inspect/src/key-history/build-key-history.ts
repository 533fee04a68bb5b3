import * as E from 'fp-ts/lib/Either.js'
import { type FoundKey, findKey } from '../keys/find-key.ts'
import { type KeyIndex, keyIndexIn } from '../keys/key-index.ts'
import type { Reference } from '../keys/reference.ts'
import type { Logs } from '../logs/log-source.ts'
import type { AsyncResult } from '../problem.ts'
import { isWithin, type Span } from '../replay/when.ts'
import { describedHsmKey, describedKmsKey } from './described.ts'
import { hsmLines, keyText } from './hsm-lines.ts'
import type { KeyHistory, HistoryDependant, HistoryLine } from './history.ts'
import { totalsOf } from './totals.ts'

/** The fields of a key history that come from logs outside the key index. */
export type Beyond = Pick<KeyHistory, 'lines' | 'dependants' | 'usesCountedSinceMicros' | 'gaps' | 'broken'>

const wrappedKeys = (index: KeyIndex, { hsm }: FoundKey): ReadonlyArray<HistoryDependant> => {
  const wrapped = new Map<string, HistoryDependant>()
  for (const { clusterId, steps } of hsm) {
    for (const { event, reference } of steps) {
      if (event._tag !== 'WrappedOther') continue
      const name = keyText(index, clusterId, event.handle)
      wrapped.set(name, { kind: 'wrapped key', name, reference })
    }
  }
  return [...wrapped.values()]
}

const numberIn = (reference: Reference): number => Number(reference.slice(reference.indexOf('/') + 1))

const isEvent = ({ reference }: HistoryLine): boolean => reference.startsWith('cloudtrail/')

/** CloudTrail events that were written together have the same time, so their numbers decide the order. */
export const byTime = (a: HistoryLine, b: HistoryLine): number =>
  a.atMicros - b.atMicros || (isEvent(a) && isEvent(b) ? numberIn(a.reference) - numberIn(b.reference) : 0)

/** Assembles a key history. The lines of `beyond` must already be limited to the span. */
export const buildKeyHistory = (index: KeyIndex, key: FoundKey, span: Span, beyond: Beyond): KeyHistory => {
  const ofHsms = hsmLines(index, key.hsm).filter(({ atMicros }) => isWithin(span, atMicros))
  const lines = ofHsms.concat(beyond.lines).sort(byTime)
  return {
    keys: [...(key.kms === undefined ? [] : [describedKmsKey(index.kms, key.kms)]), ...key.hsm.map(describedHsmKey)],
    ...span,
    lines,
    totals: totalsOf(lines),
    dependants: [...beyond.dependants, ...wrappedKeys(index, key)],
    usesCountedSinceMicros: beyond.usesCountedSinceMicros,
    namesakes: key.namesakes,
    gaps: beyond.gaps,
    broken: [...index.broken, ...beyond.broken],
  }
}

const NOTHING: Beyond = { lines: [], dependants: [], usesCountedSinceMicros: null, gaps: [], broken: [] }

/** The history of a key from the HSM logs alone, without its uses. This also runs in a browser. */
export const hsmKeyHistoryIn = async (logs: Logs, name: string): AsyncResult<KeyHistory> => {
  const index = await keyIndexIn(logs)
  return E.map((key: FoundKey) => buildKeyHistory(index, key, {}, NOTHING))(findKey(index, name))
}
