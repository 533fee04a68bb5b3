import type { ListQuery } from '@hsmlab/operator-api'
import { type Action, type Coverage, throughName } from '../actions/action.ts'
import { countSessionKeys } from '../actions/count-session-keys.ts'
import { type HsmActivity, type NamedAction, namedAction } from '../actions/hsm-activity.ts'
import type { KeyHistory } from '../key-history/history.ts'
import { searchNamesOf } from '../keys/search-names.ts'
import { isOfKind, outcomePrefix } from '../report/counts.ts'
import { type ListPage, listPages } from './list-page.ts'

/** `lines` are sorted oldest first. `namesOfKey` gives every name of a key, by the `id` of its `keyNames`. */
export type ActionMatches = Readonly<{
  coverage: Coverage & Partial<Pick<KeyHistory, 'namesakes'>>
  lines: ReadonlyArray<NamedAction>
  namesOfKey?: (id: string) => ReadonlyArray<string>
}>

const KINDS = ['all', 'change', 'export', 'use', 'refusal', 'failure', 'session'] as const
export type ActionKind = (typeof KINDS)[number]

export type ActionRow = NamedAction & Readonly<{ id: string }>
/** The rows are sorted newest first. */
export type ActionPage = ListPage<ActionRow, ActionKind> & ActionMatches['coverage']

export const isLoginOrRead = ({ kind }: Action): boolean => kind === 'login' || kind === 'read'

const coverageOf = ({ usesCountedSinceMicros, blindSpots = [], gaps, broken, resets }: Coverage): Coverage => ({
  usesCountedSinceMicros,
  blindSpots,
  gaps,
  broken,
  resets,
})

/** Names the keys of `actions`. Unless `isWhole` is set, the actions on session keys become counts. */
export const matchesOfActivity = (
  activity: Omit<HsmActivity, 'accounts'> & Coverage,
  isWhole: boolean,
): ActionMatches => {
  const { index, actions, keys } = activity
  const byId = new Map(keys.map((key) => [key.id, key]))
  return {
    coverage: coverageOf(activity),
    lines: (isWhole ? actions : countSessionKeys(index, actions)).map((action) => namedAction(activity, action)),
    namesOfKey: (id) => {
      const key = byId.get(id)
      return key?.hsm[0]?.record === undefined && key?.kms === undefined ? [] : searchNamesOf(key)
    },
  }
}

/** The alias or label of the key of a history. */
export const keyTitleOf = ({ keys: [key] }: KeyHistory): string =>
  key?.kind === 'kms' ? (key.aliases[0] ?? key.name.replace(/^.*\//, '')) : key?.label || (key?.name ?? '')

export const matchesOfKey = (history: KeyHistory, isWanted: (action: Action) => boolean): ActionMatches => {
  const [key] = history.keys
  const keyNames = {
    id: key?.kind === 'hsm' ? `${key.clusterId}/${key.name}` : (key?.name ?? ''),
    name: keyTitleOf(history),
  }
  return {
    coverage: { ...coverageOf(history), namesakes: history.namesakes },
    lines: history.lines.filter(isWanted).map((line) => ({ ...line, keyNames })),
  }
}

export const actionPageOf = ({ coverage, lines, namesOfKey }: ActionMatches, query: ListQuery): ActionPage => {
  const names = new Map<string, string>()
  const pageOf = listPages<ActionRow, ActionRow, ActionKind>({
    textOf: (row) => {
      const { by, through, what, operation, detail, key, keyNames, clusterId } = row
      const ofKey = keyNames && names.getOrInsertComputed(keyNames.id, (id) => namesOfKey?.(id).join(' ') ?? '')
      const ofCall = [by, through, throughName(row), outcomePrefix(row), what, operation, detail]
      return [...ofCall, key, keyNames?.name, ofKey, clusterId].join(' ')
    },
    idOf: ({ id }) => id,
    isOf: Object.fromEntries(KINDS.map((kind) => [kind, (row: ActionRow) => isOfKind(row, kind)])) as Record<
      ActionKind,
      (row: ActionRow) => boolean
    >,
    countOf: ({ count }) => count,
    rowOf: (row) => row,
  })
  // One record can give several lines. A number among them stays the same when other actions are added or filtered out.
  const seen = new Map<string, number>()
  const rows = lines
    .filter(({ clusterId }) => query.clusterId === undefined || clusterId === query.clusterId)
    .map((line) => {
      const number = seen.get(line.reference) ?? 0
      seen.set(line.reference, number + 1)
      return { ...line, id: `${line.reference} ${number}` }
    })
  return { ...coverage, ...pageOf(rows.reverse(), query) }
}
