/** The searches of a browser that has only the logs of the HSMs. Uses and AWS calls are missing. */

import * as E from 'fp-ts/lib/Either.js'
import type { AsyncResult, HistoryMethods, ParamsOf } from '@hsmlab/operator-api'
import { type Action, byTime } from '../actions/action.ts'
import { isCloneRoutine } from '../actions/clone-routine.ts'
import { hsmActivityIn } from '../actions/hsm-activity.ts'
import { isInSpan } from '../actions/in-span.ts'
import { userFilter } from '../actions/user-filter.ts'
import { hsmKeyHistoryIn } from '../key-history/build-key-history.ts'
import type { KeyHistory } from '../key-history/history.ts'
import type { Logs } from '../logs/log-source.ts'
import { type ActionPage, actionPageOf, isLoginOrRead, matchesOfActivity, matchesOfKey } from './action-page.ts'

export const hsmActionPageIn = async (
  logs: Logs,
  query: ParamsOf<HistoryMethods['actions']>,
): AsyncResult<ActionPage> => {
  const { user, key, withLogins = false } = query
  const filter = user === undefined ? undefined : userFilter(user)
  const isWanted = (action: Action): boolean =>
    (withLogins || !isLoginOrRead(action)) && isInSpan(query, action) && (filter?.isWanted(action) ?? true)
  if (key !== undefined)
    return E.map((history: KeyHistory) => actionPageOf(matchesOfKey(history, isWanted), query))(
      await hsmKeyHistoryIn(logs, key),
    )
  const activity = await hsmActivityIn(logs)
  const { index } = activity
  const actions = activity.actions.filter(
    (each) => !each.isSecondLine && !isCloneRoutine(index, each) && isWanted(each),
  )
  const coverage = { usesCountedSinceMicros: null, gaps: [], broken: index.broken }
  return E.right(
    actionPageOf(
      matchesOfActivity({ ...activity, ...coverage, actions: actions.sort(byTime) }, user !== undefined),
      query,
    ),
  )
}
