import * as E from 'fp-ts/lib/Either.js'
import { countText } from '@hsmlab/base'
import type { AsyncResult } from '@hsmlab/operator-api'
import { byTime } from '../actions/action.ts'
import { isCloneRoutine } from '../actions/clone-routine.ts'
import { countSessionKeys } from '../actions/count-session-keys.ts'
import { hsmKeyActions, keyText } from '../actions/hsm-key-actions.ts'
import { keyUsers } from '../actions/key-users.ts'
import type { ActionList } from '../actions/list-actions.ts'
import { totalsOf } from '../actions/totals.ts'
import { type FoundKey, findKey } from '../keys/find-key.ts'
import type { HsmKey } from '../keys/hsm-key.ts'
import { type KeyIndex, keyIndexIn } from '../keys/key-index.ts'
import type { Reference } from '../keys/reference.ts'
import type { Logs } from '../logs/log-source.ts'
import { clockOf } from '../replay/moment.ts'
import type { Span } from '../replay/when.ts'
import { custodyIn } from './custody-in.ts'
import { describedKeys } from './described.ts'
import type { KeyHistory, HistoryDependant } from './history.ts'
import { type Holders, holdersIn } from './holders-in.ts'

const wrappedKeys = (
  index: KeyIndex,
  hsm: FoundKey['hsm'],
  isWanted: (key: HsmKey | undefined, reference: Reference) => boolean = () => true,
): ReadonlyArray<HistoryDependant> => {
  const wrapped = new Map<string, HistoryDependant>()
  for (const { clusterId, steps } of hsm) {
    for (const { event, reference } of steps) {
      if (event._tag !== 'WrappedOther' || !isWanted(index.hsmKey(clusterId, event.handle), reference)) continue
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
  holders: Holders,
): Promise<KeyHistory> => ({
  keys: describedKeys(index, key, actions),
  custody: (await custodyIn(logs, index, [key]))(key),
  ...((key.hsm.length > 0 || key.kms?.key.backing !== undefined) && { access: holders.ofKey(key) }),
  ...span,
  lines: actions,
  totals: totalsOf(actions),
  dependants: [...dependants, ...wrappedKeys(index, key.hsm)],
  namesakes: key.namesakes,
  ...coverage,
})

/** Token keys come first, so that a view that cuts the list keeps them. Dependants ignore the period, so all wraps are evaluated. */
const countedWrappedKeys = (index: KeyIndex, { hsm }: FoundKey): ReadonlyArray<HistoryDependant> => {
  const lines = countSessionKeys(index, hsmKeyActions(index, hsm).toSorted(byTime), hsm)
  const listed = new Set(lines.flatMap(({ kind, reference }) => (kind === 'session' ? [] : reference)))
  const ofTokenKeys = wrappedKeys(index, hsm, (key) => key?.record !== undefined)
  const others = wrappedKeys(index, hsm, (key, reference) => key?.record === undefined && listed.has(reference))
  const counted = wrappedKeys(index, hsm, (key, reference) => key?.record === undefined && !listed.has(reference))
  const last = lines.findLast(({ kind }) => kind === 'session')
  if (last === undefined) return [...ofTokenKeys, ...others]
  const name = countText(counted.length, 'session key')
  return [...ofTokenKeys, { kind: 'wrapped key', name, reference: last.reference }, ...others]
}

/** Replaces the wraps of session keys in a history by counts, with the rules of `countSessionKeys`. */
export const withSessionKeyCounts = (index: KeyIndex, key: FoundKey, history: KeyHistory): KeyHistory => {
  if (wrappedKeys(index, key.hsm, (each) => each?.record === undefined).length === 0) return history
  const lines = countSessionKeys(index, history.lines, key.hsm)
  const resources = history.dependants.filter(({ kind }) => kind !== 'wrapped key')
  return { ...history, lines, totals: totalsOf(lines), dependants: [...resources, ...countedWrappedKeys(index, key)] }
}

/** The history of a key from the HSM logs alone, without its uses. This also runs in a browser. */
export const hsmKeyHistoryIn = async (logs: Logs, name: string): AsyncResult<KeyHistory> => {
  const users = keyUsers()
  const index = await keyIndexIn(logs, undefined, users.watch)
  const coverage = { usesCountedSinceMicros: null, gaps: [], broken: index.broken, ...clockOf(index.moves) }
  const key = findKey(index, name)
  if (E.isLeft(key)) return key
  const holders = await holdersIn(logs, index, users.accounts, users.actions(), { span: {} })
  const actions = [...hsmKeyActions(index, key.right.hsm), ...holders.accountLines(key.right)]
    .filter((action) => !isCloneRoutine(index, action))
    .toSorted(byTime)
  const history = await buildKeyHistory(logs, index, key.right, {}, { actions, ...coverage }, [], holders)
  return E.right(withSessionKeyCounts(index, key.right, history))
}
