import * as E from 'fp-ts/lib/Either.js'
import type { InstanceAddress } from '@hsmlab/adapter-node/local'
import { closest } from '@hsmlab/base'
import type { AsyncResult, Problem } from '@hsmlab/operator-api'
import type { Access, Holder } from './holder.ts'
import { holdersIn } from './holders-in.ts'
import type { Logs } from '../logs/log-source.ts'
import { type Progress, withProgress } from '../logs/progress.ts'
import { withResetNote } from '../open/resets.ts'
import { withAllLogs } from '../open/with-logs.ts'
import type { Span } from '../replay/when.ts'
import type { ActionTotal, Coverage } from '../actions/action.ts'
import { type Activity, activityIn } from '../actions/activity.ts'
import { OBJECT_CALLS } from '../actions/blind-spots.ts'
import type { HistoryScope } from '../actions/clone-routine.ts'
import { countSessionKeys } from '../actions/count-session-keys.ts'
import { type KeyNames, type NamedAction, namedAction } from '../actions/hsm-activity.ts'
import { isHsmUser, namesOfPerson, personText } from '../actions/person.ts'
import { totalsOf } from '../actions/totals.ts'
import { type UserFilter, userFilter } from '../actions/user-filter.ts'

export type NamedHolder = Holder & Readonly<{ keyNames?: KeyNames | undefined }>

/** What one person did, and what happened to that person's HSM account and shares. */
export type UserHistory = Span &
  Coverage &
  Readonly<{
    /** The HSM users and AWS principals that have the requested name. */
    users: ReadonlyArray<string>
    /** The keys that the HSM user could use in the period. Missing if no HSM has had a user of this name. */
    access?: Access<NamedHolder>
    /** Oldest first. */
    lines: ReadonlyArray<NamedAction>
    totals: ReadonlyArray<ActionTotal & Readonly<{ keyNames?: KeyNames }>>
  }>

const LISTED_MAX = 20

const unknownUser = (name: string, everybody: ReadonlyArray<string>, { broken }: Coverage): Problem => {
  const near = closest(name, everybody.flatMap(namesOfPerson))
  const listed = everybody.map(personText).sort().slice(0, LISTED_MAX).join(', ')
  const more = everybody.length > LISTED_MAX ? ` and ${everybody.length - LISTED_MAX} more` : ''
  const fix =
    near === undefined ? `The records name: ${listed || 'nobody'}${more}.` : `Did you mean ${JSON.stringify(near)}?`
  const where = broken.length === 0 ? '' : ' in the logs that can be read'
  const notFound = `No action of ${JSON.stringify(name)} is on record${where}. ${fix}`
  return { code: 'UserUnknown', message: [notFound, ...broken.map(({ message }) => message)].join('\n') }
}

/** The actions of one person. Fails if no record of any time names this person. */
export const userActivityIn = async (
  logs: Logs,
  { name, wanted, isMatch, isWanted, everybody }: UserFilter,
  period: HistoryScope,
): AsyncResult<Activity & Readonly<{ users: ReadonlyArray<string>; hasAccount: boolean }>> => {
  const found = await activityIn(logs, period, isWanted)
  if (E.isLeft(found)) return found
  const activity = found.right
  const hasAccount = activity.accounts.hsms.values().some((hsm) => hsm.accounts.has(wanted)) && isMatch(wanted)
  const users = everybody().filter(isMatch).sort()
  if (users.length === 0) return E.left(withResetNote(unknownUser(name, everybody(), activity), activity))
  const blindSpots = (activity.blindSpots ?? []).filter((text) =>
    users.some((by) => isHsmUser(by) !== (text === OBJECT_CALLS)),
  )
  return E.right({ ...activity, blindSpots, users, hasAccount })
}

/** Like `userHistory`, on logs that are already open. */
export const userHistoryIn = async (logs: Logs, name: string, period: HistoryScope): AsyncResult<UserHistory> => {
  const filter = userFilter(name)
  const found = await userActivityIn(logs, filter, period)
  if (E.isLeft(found)) return found
  const { actions, span, namesOf, secondLines: _lines, index, keys: _keys, ...rest } = found.right
  const { accounts, users, hasAccount, ...coverage } = rest
  const listed = period.isWhole === true ? actions : countSessionKeys(index, actions)
  const lines = listed.map((action) => namedAction({ namesOf }, action))
  const history = { users, ...span, totals: totalsOf(lines), ...coverage, lines }
  if (!hasAccount) return E.right(history)
  const { holders, unknown } = (await holdersIn(logs, index, accounts, [], { ...period, span })).ofUser(filter.wanted)
  const named = holders.map((holder) => ({ ...holder, keyNames: namesOf(holder) }))
  return E.right({ ...history, access: { holders: named, unknown } })
}

/**
 * Lists what an HSM user or an AWS principal did. See `namesOfPerson` for `name`. The instance may be running or stopped. Fails with
 * `UserUnknown` if no record of any time names this person, and with `InvalidArgument` if the period is empty.
 */
export const userHistory = (
  instance: InstanceAddress,
  name: string,
  period: HistoryScope = {},
  progress?: Progress,
): AsyncResult<UserHistory> =>
  withAllLogs(instance, (logs) => userHistoryIn(withProgress(logs, progress), name, period))
