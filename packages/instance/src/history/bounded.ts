import type { Action, FindingsReport, KeyHistory, ListPage } from '@hsmlab/audit'
import type { HistoryMethods, ResultOf } from '@hsmlab/operator-api'

/** The maximum length of one list. A key history has five such lists, and must fit into one line of the control socket. */
const ITEMS_MAX = 250
const LIST_BYTES_MAX = 140_000
const PAGE_BYTES_MAX = 800_000
const FINDINGS_MAX = 1000
const FINDINGS_BYTES_MAX = 800_000
const CUSTODY_BYTES_MAX = 16_000
const NAMES_MAX = 20
const GRANTS_MAX = 50

/** The first items that fit. */
const fitting = <A>(items: ReadonlyArray<A>, itemsMax = ITEMS_MAX, bytesMax = LIST_BYTES_MAX): ReadonlyArray<A> => {
  const first = items.slice(0, itemsMax)
  let bytes = 0
  return first.filter((item) => (bytes += Buffer.byteLength(JSON.stringify(item))) <= bytesMax)
}

const isRare = ({ kind }: Action): boolean => kind === 'change' || kind === 'export'

/** The newest lines of a history. Changes have priority over uses. */
const newestLines = (lines: ReadonlyArray<Action>): ReadonlyArray<Action> => {
  const newestFirst = lines.toReversed()
  const kept = new Set([
    ...fitting(newestFirst.filter(isRare)),
    ...fitting(newestFirst.filter((line) => !isRare(line))),
  ])
  return lines.filter((line) => kept.has(line))
}

/** Truncates a page to less than a megabyte. The next page starts after the last row that fits. */
export const boundedPage = (
  whole: ListPage<object> & Partial<Pick<KeyHistory, 'gaps' | 'broken' | 'namesakes'>>,
): ResultOf<HistoryMethods['actions']> => ({
  page: {
    ...whole,
    rows: fitting(whole.rows, Infinity, PAGE_BYTES_MAX),
    namesakes: whole.namesakes?.slice(0, NAMES_MAX),
    gaps: whole.gaps?.slice(0, NAMES_MAX),
    broken: whole.broken?.slice(0, NAMES_MAX),
  },
})

const grantsIn = (keys: KeyHistory['keys']): number =>
  keys.reduce((sum, key) => sum + (key.kind === 'kms' ? key.grants.length : 0), 0)

type Custody = NonNullable<KeyHistory['custody']>

/** Keeps the newest entries of each list, and shared backups before the others. */
const boundedCustody = (whole: Custody): Custody => {
  let omitted = 0
  const last = <A>(items: ReadonlyArray<A>, scale = 1): ReadonlyArray<A> => {
    const kept = fitting(items.toReversed(), ITEMS_MAX, scale * CUSTODY_BYTES_MAX).toReversed()
    omitted += items.length - kept.length
    return kept
  }
  const backups = whole.backups.toSorted((a, b) => a.sharedWithAccounts.length - b.sharedWithAccounts.length)
  const lists = {
    kmsKeys: last(whole.kmsKeys),
    clusters: last(whole.clusters),
    sources: last(whole.sources),
    exports: last(whole.exports, 3),
    backups: last(backups, 5),
    unknown: last(whole.unknown),
  }
  const note = `Entries that did not fit: ${omitted}. To see all: hsmlab audit key NAME --all`
  return omitted === 0 ? whole : { ...lists, unknown: [...lists.unknown, note] }
}

type Access = NonNullable<KeyHistory['access']>

const boundedAccess = (whole: Access): Access => {
  const holders = fitting(whole.holders, ITEMS_MAX, 3 * CUSTODY_BYTES_MAX)
  const omitted = whole.holders.length - holders.length
  const notes = omitted === 0 ? [] : [`Holders that did not fit: ${omitted}. To see all: hsmlab audit key NAME --all`]
  return { holders, unknown: [...notes, ...whole.unknown.slice(0, NAMES_MAX)] }
}

/** Truncates a key history to less than a megabyte. */
export const boundedHistory = (whole: KeyHistory): ResultOf<HistoryMethods['keyStory']> => {
  const newestTotals = new Set(fitting(whole.totals.toSorted((a, b) => b.lastMicros - a.lastMicros)))
  const story: KeyHistory = {
    ...whole,
    keys: fitting(
      whole.keys.map((key) => (key.kind === 'kms' ? { ...key, grants: key.grants.slice(0, GRANTS_MAX) } : key)),
    ),
    ...(whole.custody && { custody: boundedCustody(whole.custody) }),
    ...(whole.access && { access: boundedAccess(whole.access) }),
    lines: newestLines(whole.lines),
    totals: whole.totals.filter((total) => newestTotals.has(total)),
    dependants: fitting(whole.dependants),
    namesakes: whole.namesakes.slice(0, NAMES_MAX),
    gaps: whole.gaps.slice(0, NAMES_MAX),
    broken: whole.broken.slice(0, NAMES_MAX),
  }
  const omitted = (list: 'keys' | 'lines' | 'totals' | 'dependants'): number => whole[list].length - story[list].length
  return {
    story,
    omitted: {
      keys: omitted('keys'),
      grants: grantsIn(whole.keys) - grantsIn(story.keys),
      lines: omitted('lines'),
      totals: omitted('totals'),
      dependants: omitted('dependants'),
    },
  }
}

/** Truncates a findings report to less than a megabyte. The most severe findings are kept. */
export const boundedFindings = (whole: FindingsReport): ResultOf<HistoryMethods['findings']> => {
  const findings = fitting(whole.findings, FINDINGS_MAX, FINDINGS_BYTES_MAX)
  return {
    report: { ...whole, findings, notes: whole.notes.slice(0, NAMES_MAX), broken: whole.broken.slice(0, NAMES_MAX) },
    omitted: { findings: whole.findings.length - findings.length },
  }
}
