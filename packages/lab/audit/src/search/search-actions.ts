import * as E from 'fp-ts/lib/Either.js'
import type { InstanceAddress } from '@hsmlab/adapter-node/local'
import type { AsyncResult, HistoryMethods, ParamsOf } from '@hsmlab/operator-api'
import type { Action } from '../actions/action.ts'
import { activityIn } from '../actions/activity.ts'
import { userFilter } from '../actions/user-filter.ts'
import { keyHistoryIn } from '../key-history/key-history.ts'
import { userActivityIn } from '../key-history/user-history.ts'
import type { Logs } from '../logs/log-source.ts'
import { withAllLogs, withLogs } from '../open/with-logs.ts'
import {
  type ActionMatches,
  type ActionPage,
  actionPageOf,
  isLoginOrRead,
  matchesOfActivity,
  matchesOfKey,
} from './action-page.ts'
import { type KeyPage, keyPageIn } from './key-page.ts'

type ActionQuery = ParamsOf<HistoryMethods['actions']>

const matchesIn = async (logs: Logs, query: ActionQuery): AsyncResult<ActionMatches> => {
  const { user, key, withLogins = false } = query
  const isWhole = user !== undefined || key !== undefined
  const scope = { from: query.fromMicros, to: query.toMicros, isWhole }
  const isListed = (action: Action): boolean => withLogins || !isLoginOrRead(action)
  if (key !== undefined) {
    const history = await keyHistoryIn(logs, key, scope)
    if (E.isLeft(history)) return history
    const filter = user === undefined ? undefined : userFilter(user)
    const matches = matchesOfKey(history.right, (action) => (filter?.isWanted(action) ?? true) && isListed(action))
    // A misspelled name must not look like a person who left the key alone.
    const known = filter && matches.lines.length === 0 ? await userActivityIn(logs, filter, scope) : undefined
    return known !== undefined && E.isLeft(known) ? known : E.right(matches)
  }
  const found = await (user === undefined
    ? activityIn(logs, scope, isListed)
    : userActivityIn(logs, userFilter(user), scope))
  if (E.isLeft(found)) return found
  return E.right(matchesOfActivity({ ...found.right, actions: found.right.actions.filter(isListed) }, isWhole))
}

/** Like `searchActions`, on logs that are already open. */
export const searchActionsIn = async (logs: Logs, query: ActionQuery): AsyncResult<ActionPage> =>
  E.map((matches: ActionMatches) => actionPageOf(matches, query))(await matchesIn(logs, query))

/**
 * One page of the actions that match a query. With `key` or `user`, these are the lines of `keyHistory` or `userHistory` with `isWhole`,
 * and the query fails as they do.
 */
export const searchActions = (instance: InstanceAddress, query: ActionQuery): AsyncResult<ActionPage> =>
  withAllLogs(instance, (logs) => searchActionsIn(logs, query))

/** One page of the keys that match a query, deleted keys included. */
export const searchKeys = (instance: InstanceAddress, query: ParamsOf<HistoryMethods['keys']>): AsyncResult<KeyPage> =>
  withLogs(instance, async (logs) => E.right(await keyPageIn(logs, query)))
