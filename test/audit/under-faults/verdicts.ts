import {
  type Action,
  type Coverage,
  findings,
  type FindingsReport,
  keyHistory,
  replayDiff,
  searchActions,
  userHistory,
} from '@hsmlab/audit'
import { must } from '../../reset/scene.ts'

/** The statements of one view, without the ids and times that differ between two runs. `mayLack` matches those that a stated gap covers. */
type Verdict = Readonly<{ lines: ReadonlyArray<string>; mayLack: RegExp | undefined }>
export type Verdicts = Readonly<Record<string, Verdict>>

/** The start and the end of the cases, in microseconds of Unix time. */
export type CaseTimes = Readonly<{ fromMicros: number; toMicros: number }>

const IDS =
  /\b(?:(?:0x|cks-|sg-|eni-)[0-9a-f]{16,}|(?:hsm|cluster|backup)-[a-z2-7]{11}|[0-9a-f]{8}-[0-9a-f-]{27}|[0-9a-f]{64}|\d{8,}|\d{4}-\d\d-\d\dT[\d:.]+Z)\b/g

const verdict = (lines: ReadonlyArray<string>, mayLack?: RegExp): Verdict => ({
  lines: lines.map((line) => line.replaceAll(IDS, 'ID')),
  mayLack,
})

const actionText = ({ by, kind, what, detail }: Action): string => `${by}: ${kind} ${what} (${detail})`

/** A fault causes real backups, and events of the devices. KMS logs in again after a restart, and may repeat the set-up of its user. */
const isUpkeep = ({ by, kind, what, detail, hsmId }: Action): boolean =>
  hsmId !== undefined ||
  what === 'took a backup' ||
  (['', 'kmsuser'].includes(by) && (kind === 'login' || detail === 'of kmsuser'))

/** An unreadable log may have had any line. A gap after a kill covers only counts and AWS calls, but no change or export in an HSM. */
const coveredBy = ({ gaps = [], broken }: Pick<FindingsReport, 'gaps' | 'broken'>): RegExp | undefined => {
  if (broken.length > 0) return /^/
  return gaps.length > 0 ? /^\S*: (?:use|refusal|failure) |^arn:|unused-key|deleting-key-in-use/ : undefined
}

const history = ({ lines, gaps, broken }: Coverage & Readonly<{ lines: ReadonlyArray<Action> }>): Verdict =>
  verdict(
    lines
      .filter((line) => !isUpkeep(line))
      .flatMap((line) => Array.from({ length: line.count }, () => actionText(line))),
    coveredBy({ gaps, broken }),
  )

const pointAt = (atMicros: number) => ({ _tag: 'time', atMicros }) as const

/** Reads every view of the audit. Findings and changes of other clusters are left out. */
export const verdictsOf = async (
  data: string,
  clusterId: string,
  { fromMicros, toMicros }: CaseTimes,
): Promise<Verdicts> => {
  const isOwn = (id = ''): boolean => !id.startsWith('cluster-') || id === clusterId
  const page = await must(searchActions(data, { withLogins: true, count: Infinity }))
  const all = { ...page, lines: page.rows.filter(({ kind }) => kind !== 'read').reverse() }
  const verdicts: Record<string, Verdict> = {
    actions: history(all),
    'user bob': history(await must(userHistory(data, 'bob'))),
  }
  for (const name of ['open', 'of-cli', 'alias/audited']) {
    const key = await must(keyHistory(data, name))
    const own = history(key)
    const changes = key.lines.filter((line) => line.kind === 'change' && isOwn(line.clusterId)).map(({ what }) => what)
    const order = changes.flatMap((what, at) => changes.slice(at + 1).map((later) => `${what} before ${later}`))
    verdicts[`key ${name}`] = { ...own, lines: [...own.lines, ...order] }
  }

  const report = await must(findings(data, { isCurrentOnly: true }))
  // Times differ between runs, so a piece of evidence is identified by the action that it cites.
  const cited = new Map(
    all.lines.flatMap((line) => [line.reference, ...(line.moreReferences ?? [])].map((each) => [each, line.what])),
  )
  verdicts['findings'] = verdict(
    report.findings
      .filter(({ subject }) => isOwn(subject.clusterId))
      .flatMap(({ severity, rule, subject, message, who, evidence }) => [
        `${severity} ${rule}: ${message} (${who})`,
        ...evidence
          .filter(({ text }) => !text.startsWith('hsm-'))
          .map(({ text, reference = '' }) => `${rule}/${subject.name}: ${text}, cites ${cited.get(reference)}`),
      ]),
    coveredBy(report),
  )

  for (const [name, to] of [
    ['diff to the end of the cases', pointAt(toMicros)],
    ['diff to now', undefined],
  ] as const) {
    const { changes } = await must(replayDiff(data, pointAt(fromMicros), to))
    const lines = changes
      .filter(({ kind, id, within = id }) => kind !== 'hsm' && isOwn(within))
      .flatMap(({ change, kind, id, name: label = id, fields }) =>
        fields
          .filter((field) => kind !== 'cluster' || field.name !== 'state')
          .map((field) => `${change} ${kind} ${label}: ${JSON.stringify(field)}`),
      )
    // Another HSM always has the state, so no gap excuses a difference.
    verdicts[name] = verdict(lines)
  }
  return verdicts
}

const without = (lines: ReadonlyArray<string>, others: ReadonlyArray<string>): ReadonlyArray<string> => {
  const left = [...others]
  return lines.filter((line) => {
    const at = left.indexOf(line)
    if (at >= 0) left.splice(at, 1)
    return at < 0
  })
}

/** The lines that stand for a lost record, or that refer to such a line. */
const OF_LOST_RECORD = /its creation cannot be read|at an unknown time|^stored before |cites stored$/

/** A view may never invent a line. It may lack one only if records can be lost and the view states a gap. */
export const differences = (calm: Verdicts, found: Verdicts, mayLose: boolean): ReadonlyArray<string> =>
  Object.entries(found).flatMap(([view, { lines, mayLack }]) => {
    const expected = calm[view]?.lines ?? []
    const isCovered = (line: string): boolean => mayLose && mayLack?.test(line) === true
    const invented = without(lines, expected).filter((line) => !(isCovered(line) && OF_LOST_RECORD.test(line)))
    const lacking = without(expected, lines).filter((line) => !isCovered(line))
    return [...invented.map((line) => `${view} invents ${line}`), ...lacking.map((line) => `${view} lacks ${line}`)]
  })
