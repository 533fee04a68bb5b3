import { isoTime } from '@hsmlab/event-sourcing'
import type { Action } from '../actions/action.ts'
import type { NamedAction } from '../actions/hsm-activity.ts'
import type { HistoryDependant } from '../key-history/history.ts'
import { csvHead, csvLine } from './csv.ts'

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

const knownTime = (micros: number, { isMinute }: Action): string =>
  isMinute ? `${isoTime(micros).slice(0, 16)}Z` : isoTime(micros)

/** Yields a CSV row for each action, and then for each resource that depends on the key. */
export function* actionsCsv(
  actions: Iterable<NamedAction>,
  dependants: ReadonlyArray<HistoryDependant> = [],
): Generator<string> {
  yield csvHead(COLUMNS)
  for (const action of actions) {
    const { atMicros, lastMicros = atMicros, reference, kind, key, by, through, what, count, detail } = action
    const { moreReferences = [], clusterId = '', keyNames } = action
    const [first, last] = [knownTime(atMicros, action), knownTime(lastMicros, action)]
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
      keyNames?.name ?? '',
      action.script ?? '',
    ])
  }
  for (const { kind, name, reference = '' } of dependants)
    yield csvLine(['', reference, 'dependant', '', '', '', kind, 1, name, '', '', '', '', ''])
}

/** The counts of uses and the calls to KMS keys. An HSM's key is named `CLUSTER/HANDLE`, and a call by its operation. */
export const usesAmong = (actions: ReadonlyArray<NamedAction>): ReadonlyArray<NamedAction> =>
  actions.flatMap((action) => {
    const { key, clusterId, reference, what, operation = what } = action
    if (key === '' || !/^(?:cloudtrail|key-uses)/.test(reference)) return []
    return { ...action, key: clusterId === undefined ? key : `${clusterId}/${key}`, what: operation }
  })
