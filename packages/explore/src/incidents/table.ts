import { countText } from '@hsmlab/event-sourcing'
import { isWaived, type Report } from '@hsmlab/scenario'
import { firstSentence, type IncidentResult } from '@hsmlab/scenario/engine'

/** One incident of the table. `name` is its scenario, and `report` is missing if that did not run. */
export type IncidentRow = IncidentResult & Readonly<{ name: string; title: string; source: string; report?: Report }>

/** The result of `hsmlab chaos run incidents`. `deployment` describes the cluster and the client's settings in one sentence. */
export type IncidentTable = Readonly<{
  command: string
  deployment: string
  incidents: ReadonlyArray<IncidentRow>
  /** The names of the incidents that `--skip` has left out. */
  skipped: ReadonlyArray<string>
}>

export const TABLE_HEAD = ['Incident', 'Result', 'Effect', 'Fix'] as const

/** A failure that does not fail the command is shown as `allowed`. */
export const resultText = (row: IncidentRow): IncidentRow['outcome'] | 'allowed' =>
  isWaived(row) ? 'allowed' : row.outcome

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
export const countsText = ({ incidents, skipped }: IncidentTable): string => {
  const counts = (['survived', 'failed', 'allowed', 'not hit', 'not run'] as const).flatMap((wanted) => {
    const count = incidents.filter((row) => resultText(row) === wanted).length
    return count === 0 && (wanted === 'not run' || wanted === 'allowed') ? [] : [`${count} ${wanted}`]
  })
  return `${countText(incidents.length, 'incident')}: ${counts.join(', ')}.${skipped.length === 0 ? '' : ` Left out by --skip: ${skipped.join(', ')}.`}`
}
