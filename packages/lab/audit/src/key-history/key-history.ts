import * as E from 'fp-ts/lib/Either.js'
import type { InstanceAddress } from '@hsmlab/adapter-node/local'
import type { AsyncResult } from '@hsmlab/operator-api'
import type { HistoryScope } from '../actions/clone-routine.ts'
import { hsmKeyActions } from '../actions/hsm-key-actions.ts'
import { keyUsers } from '../actions/key-users.ts'
import { listActions } from '../actions/list-actions.ts'
import { dependantsOf } from '../keys/dependants.ts'
import { keyOfDependant } from '../keys/find-dependant.ts'
import { findKey, type FoundKey } from '../keys/find-key.ts'
import { type KeyIndex, keyIndexIn } from '../keys/key-index.ts'
import type { Logs } from '../logs/log-source.ts'
import { type Progress, withProgress } from '../logs/progress.ts'
import { resetsOf, withResetNote } from '../open/resets.ts'
import { withAllLogs } from '../open/with-logs.ts'
import { spanOf } from '../replay/when.ts'
import { buildKeyHistory, withSessionKeyCounts } from './build-key-history.ts'
import type { KeyHistory } from './history.ts'
import { holdersIn } from './holders-in.ts'

type KeyHistoryScope = HistoryScope & Readonly<{ withUncounted?: boolean }>

type SelectedKey = FoundKey & Pick<KeyHistory, 'askedDependant'>

/** The names of keys take precedence over the names of the resources that depend on them. */
const askedKey = async (logs: Logs, index: KeyIndex, name: string): AsyncResult<SelectedKey> => {
  const found = findKey(index, name)
  if (E.isRight(found) || found.left.code !== 'KeyUnknown' || name === '') return found
  const arn = keyOfDependant(await dependantsOf(logs, index.kms, () => true), name, found.left)
  return E.isLeft(arn) ? arn : E.map((key: FoundKey) => ({ ...key, askedDependant: name }))(findKey(index, arn.right))
}

/** Java stores a key as a copy of a session key, whose earlier life has no other name. The end of that original is not the key's. */
const withSessionOriginals = ({ hsmKey }: KeyIndex, parts: FoundKey['hsm']): FoundKey['hsm'] => {
  const all = new Set(parts)
  for (const { clusterId, made } of all) {
    const original = made?.event.how === 'copy' ? hsmKey(clusterId, made.event.through ?? 0) : undefined
    if (original !== undefined && original.record === undefined)
      all.add({
        ...original,
        steps: original.steps.filter(({ event }) => event._tag !== 'Deleted' && event._tag !== 'Copied'),
      })
  }
  return [...all]
}

/** Like `keyHistory`, on logs that are already open. */
export const keyHistoryIn = async (logs: Logs, name: string, period: KeyHistoryScope): AsyncResult<KeyHistory> => {
  const users = keyUsers()
  const index = await keyIndexIn(logs, undefined, users.watch)
  const span = spanOf(period, index.moves)
  if (E.isLeft(span)) return span
  const asked = await askedKey(logs, index, name)
  if (E.isLeft(asked)) return E.left(withResetNote(asked.left, resetsOf(logs, index.moves)))
  const { askedDependant, ...key } = asked.right
  const hsm = withSessionOriginals(index, key.hsm)
  const ofUsers = users.actions()
  const holders = await holdersIn(logs, index, users.accounts, ofUsers, { span: span.right, isWhole: period.isWhole })
  const ofHsms = [...hsmKeyActions(index, hsm), ...ofUsers, ...holders.accountLines(key)]
  const found = await listActions(logs, index, {
    span: span.right,
    ofHsms,
    isWhole: period.isWhole,
    key: { ...key, hsm },
  })
  const list = { ...found, blindSpots: [...(found.blindSpots ?? []), ...users.blindSpots(key.hsm)] }
  const arn = key.kms?.key.arn
  const { dependants, broken } =
    arn === undefined ? { dependants: [], broken: [] } : await dependantsOf(logs, index.kms, (keyArn) => keyArn === arn)
  const listed = dependants.map(({ kind, name: own }) => ({ kind, name: own }))
  const history = await buildKeyHistory(
    logs,
    index,
    key,
    span.right,
    { ...list, broken: [...list.broken, ...broken] },
    listed,
    holders,
  )
  return E.right({
    ...(period.isWhole === true ? history : withSessionKeyCounts(index, key, history)),
    ...(period.withUncounted === true && { uncounted: { lines: history.lines, dependants: history.dependants } }),
    ...(askedDependant !== undefined && { askedDependant }),
  })
}

/**
 * Builds the history of one key from the logs of a data folder. The instance may be running or stopped. See `findKey` and
 * `keyOfDependant` for `name`. Fails if the name is unknown or ambiguous, or if the period is empty.
 */
export const keyHistory = (
  instance: InstanceAddress,
  name: string,
  period: KeyHistoryScope = {},
  progress?: Progress,
): AsyncResult<KeyHistory> => withAllLogs(instance, (logs) => keyHistoryIn(withProgress(logs, progress), name, period))
