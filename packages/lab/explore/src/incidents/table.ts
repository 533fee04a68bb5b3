import { countText } from '@hsmlab/base'
import { isWaived, type Report } from '@hsmlab/scenario'
import { firstSentence, type IncidentResult } from '@hsmlab/scenario/engine'

/** One incident of the table. `name` is its scenario, and `report` is missing if that did not run. Each of several clients has its own row. */
export type IncidentRow = IncidentResult &
  Readonly<{ name: string; client?: string; title: string; source: string; report?: Report }>

/** The result of `hsmlab chaos run incidents`. `deployment` describes the cluster and the client's settings in one sentence. */
export type IncidentTable = Readonly<{
  verdict: 'passed' | 'failed' | 'inconclusive' | 'not run'
  command: string
  deployment: string
  /** The rules that hold by default, and were off. */
  rulesOff: ReadonlyArray<string>
  incidents: ReadonlyArray<IncidentRow>
  /** The names of the incidents that `--skip` has left out. */
  skipped: ReadonlyArray<string>
}>

export const TABLE_HEAD = ['Incident', 'Result', 'Effect', 'Fix'] as const

/** A failure that does not fail the command is shown as `allowed`. */
export const resultText = (row: IncidentRow): IncidentRow['outcome'] | 'allowed' =>
  isWaived(row) ? 'allowed' : row.outcome

/** Explains why incidents without a failure allow no pass. `undefined`: they allow it. */
const whyInconclusive = (rows: ReadonlyArray<IncidentRow>): string | undefined => {
  if (rows.every(({ outcome }) => outcome === 'not hit')) return 'No incident hit a call of the program.'
  const missed = new Set(rows.filter(({ isMissed }) => isMissed === true).map(({ name }) => name))
  return missed.size === 0
    ? undefined
    : `The fault of ${[...missed].join(', ')} found no call in flight. Run the incidents again, or use --skip.`
}

export const tableVerdict = (rows: ReadonlyArray<IncidentRow>): IncidentTable['verdict'] => {
  const results = rows.map(resultText)
  if (results.includes('not run')) return 'not run'
  if (results.includes('failed')) return 'failed'
  return whyInconclusive(rows) === undefined ? 'passed' : 'inconclusive'
}

/** The last cell has the place of the fix and its first sentence. */
export const cellsOf = (row: IncidentRow): readonly [string, string, string, string] => {
  const { title, effect = '', fix } = row
  return [
    title,
    resultText(row),
    effect,
    fix === undefined ? '' : `${fix.in}: ${firstSentence(fix.text).replace(/\.$/, '')}`,
  ]
}

/** For example, `10 incidents: 6 survived, 3 failed, 1 not hit.` */
export const countsText = ({ verdict, incidents, skipped }: IncidentTable): string => {
  const counts = (['survived', 'failed', 'allowed', 'not hit', 'not run'] as const).flatMap((wanted) => {
    const count = incidents.filter((row) => resultText(row) === wanted).length
    return count === 0 && (wanted === 'not run' || wanted === 'allowed') ? [] : [`${count} ${wanted}`]
  })
  const lead = verdict === 'inconclusive' ? `INCONCLUSIVE: ${whyInconclusive(incidents)} ` : ''
  return `${lead}${countText(incidents.length, 'incident')}: ${counts.join(', ')}.${skipped.length === 0 ? '' : ` Left out by --skip: ${skipped.join(', ')}.`}`
}
