import * as E from 'fp-ts/lib/Either.js'
import type { AsyncResult } from '@hsmlab/protocol/local'
import { byTime } from '../actions/action.ts'
import { isCloneRoutine } from '../actions/clone-routine.ts'
import { hsmKeyActions, keyText } from '../actions/hsm-key-actions.ts'
import type { ActionList } from '../actions/list-actions.ts'
import { totalsOf } from '../actions/totals.ts'
import { type FoundKey, findKey } from '../keys/find-key.ts'
import { type KeyIndex, keyIndexIn } from '../keys/key-index.ts'
import type { Logs } from '../logs/log-source.ts'
import { clockOf } from '../replay/moment.ts'
import type { Span } from '../replay/when.ts'
import { custodyIn } from './custody-in.ts'
import { describedKeys } from './described.ts'
import type { KeyHistory, HistoryDependant } from './history.ts'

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

/** Assembles a key history. The actions must already be limited to the key and the span. */
export const buildKeyHistory = async (
  logs: Logs,
  index: KeyIndex,
  key: FoundKey,
  span: Span,
  { actions, ...coverage }: ActionList,
  dependants: ReadonlyArray<HistoryDependant>,
): Promise<KeyHistory> => ({
  keys: describedKeys(index, key, actions),
  custody: (await custodyIn(logs, index, [key]))(key),
  ...span,
  lines: actions,
  totals: totalsOf(actions),
  dependants: [...dependants, ...wrappedKeys(index, key)],
  namesakes: key.namesakes,
  ...coverage,
})

/** The history of a key from the HSM logs alone, without its uses. This also runs in a browser. */
export const hsmKeyHistoryIn = async (logs: Logs, name: string): AsyncResult<KeyHistory> => {
  const index = await keyIndexIn(logs)
  const coverage = { usesCountedSinceMicros: null, gaps: [], broken: index.broken, ...clockOf(index.moves) }
  const key = findKey(index, name)
  if (E.isLeft(key)) return key
  const actions = hsmKeyActions(index, key.right.hsm)
    .filter((action) => !isCloneRoutine(index, action))
    .toSorted(byTime)
  return E.right(await buildKeyHistory(logs, index, key.right, {}, { actions, ...coverage }, []))
}
