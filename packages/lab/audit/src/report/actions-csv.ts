import { isoTime } from '@hsmlab/base'
import type { Action } from '../actions/action.ts'
import type { Activity } from '../actions/activity.ts'
import { type KeyNames, type NamedAction, namedAction } from '../actions/hsm-activity.ts'
import type { NamedHolder } from '../key-history/user-history.ts'
import type { HistoryDependant } from '../key-history/history.ts'
import type { Access } from '../key-history/holder.ts'
import { whyText } from './access-table.ts'
import { csvHead, csvLine } from './csv.ts'
import type { AuditPeriod } from './period.ts'

const COLUMNS = [
  'time (UTC)',
  'reference',
  'kind',
  'key',
  'who',
  'through',
  'what',
  'count',
  'detail',
  'last time (UTC)',
  'more references',
  'cluster',
  'key name',
  'script',
]

type CsvSections = Readonly<{ dependants?: ReadonlyArray<HistoryDependant>; access?: Access<NamedHolder> | undefined }>

const knownTime = (micros: number, { isMinute }: Action): string =>
  isMinute ? `${isoTime(micros).slice(0, 16)}Z` : isoTime(micros)

/** Yields a CSV row for each action, and then for each holder and each resource that depends on the key. `namesOf` saves a named copy of a long list. */
export function* actionsCsv(
  actions: Iterable<NamedAction>,
  { dependants = [], access }: CsvSections = {},
  namesOf = ({ keyNames }: NamedAction): KeyNames | undefined => keyNames,
): Generator<string> {
  yield csvHead(COLUMNS)
  for (const action of actions) {
    const { atMicros, lastMicros = atMicros, reference, kind, key, by, through, what, count, detail } = action
    const { moreReferences = [], clusterId = '' } = action
    const first = knownTime(atMicros, action)
    const last = lastMicros === atMicros ? first : knownTime(lastMicros, action)
    yield csvLine([
      first,
      reference,
      kind,
      key,
      by,
      through,
      what,
      count,
      detail,
      last,
      moreReferences.join(' '),
      clusterId,
      namesOf(action)?.name ?? '',
      action.script ?? '',
    ])
  }
  for (const holder of access?.holders ?? []) {
    const { fromMicros, untilMicros, key, user, via = '', why, clusterId, keyNames } = holder
    const [from, until] = [isoTime(fromMicros), untilMicros === undefined ? '' : isoTime(untilMicros)]
    const name = keyNames?.name ?? ''
    yield csvLine([from, '', 'holder', key, user, via, why, 1, whyText(holder), until, '', clusterId, name, ''])
  }
  for (const text of access?.unknown ?? [])
    yield csvLine(['', '', 'holder', '', '', '', 'unknown', 1, text, '', '', '', '', ''])
  for (const { kind, name, reference = '' } of dependants)
    yield csvLine(['', reference, 'dependant', '', '', '', kind, 1, name, '', '', '', '', ''])
}

/** The holders of all token keys in a report's period. */
export const holdersAmong = ({ activity, holders }: Pick<AuditPeriod, 'activity' | 'holders'>): Access<NamedHolder> => {
  const all = activity.keys.filter(({ hsm }) => hsm.some(({ record }) => record !== undefined)).map(holders.ofKey)
  // A key and its unwrapped copy have the same holders.
  const distinct = new Map(all.flatMap((each) => each.holders.map((holder) => [JSON.stringify(holder), holder])))
  return {
    holders: [...distinct.values()].map((holder) => ({ ...holder, keyNames: activity.namesOf(holder) })),
    unknown: [...new Set(all.flatMap(({ unknown }) => unknown))],
  }
}

/** The counts of uses and the calls to KMS keys. An HSM's key is named `CLUSTER/HANDLE`, and a call by its operation. */
export const usesAmong = (activity: Pick<Activity, 'actions' | 'namesOf'>): ReadonlyArray<NamedAction> =>
  activity.actions.flatMap((action) => {
    const { key, clusterId, reference, what, operation = what } = action
    if (key === '' || !/^(?:cloudtrail|key-uses)/.test(reference)) return []
    return {
      ...namedAction(activity, action),
      key: clusterId === undefined ? key : `${clusterId}/${key}`,
      what: operation,
    }
  })
