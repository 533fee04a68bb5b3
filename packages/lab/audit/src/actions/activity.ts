import * as E from 'fp-ts/lib/Either.js'
import type { AsyncResult } from '@hsmlab/operator-api'
import type { WatchHsms } from '../keys/hsm-keys.ts'
import type { Logs } from '../logs/log-source.ts'
import { type Span, spanOf } from '../replay/when.ts'
import type { Action } from './action.ts'
import type { HistoryScope } from './clone-routine.ts'
import { type HsmActivity, hsmActivityIn } from './hsm-activity.ts'
import { type ActionList, listActions, type Selection } from './list-actions.ts'

/** The actions of all people on all keys in a period. `secondLines` are not among `actions`, and complete the history of each key. */
export type Activity = ActionList &
  Omit<HsmActivity, 'actions'> &
  Readonly<{ span: Span; secondLines: ReadonlyArray<Action> }>

/** Lists the actions that `isWanted` selects. Fails if the period is empty. */
export const activityIn = async (
  logs: Logs,
  period: HistoryScope,
  isWanted: NonNullable<Selection['isWanted']>,
  watch?: WatchHsms,
): AsyncResult<Activity> => {
  const { actions: ofHsms, ...keys } = await hsmActivityIn(logs, watch)
  const span = spanOf(period, keys.index.moves)
  if (E.isLeft(span)) return span
  const list = await listActions(logs, keys.index, { span: span.right, ofHsms, isWanted, isWhole: period.isWhole })
  const [actions, secondLines] = [
    list.actions.filter((each) => !each.isSecondLine),
    list.actions.filter((each) => each.isSecondLine),
  ]
  return E.right({ ...keys, ...list, actions, secondLines, span: span.right })
}
