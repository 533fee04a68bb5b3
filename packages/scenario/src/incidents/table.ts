import { firstSentence } from '../evaluate/format.ts'
import type { IncidentResult } from '../evaluate/incident.ts'
import type { Report } from '../report/report.ts'
import { fixLines } from '../report/text.ts'

/** One incident of the table. `name` is its scenario, and `report` is missing if that did not run. */
export type IncidentRow = IncidentResult & Readonly<{ name: string; title: string; source: string; report?: Report }>

/** The result of `hsmlab chaos run incidents`. `deployment` describes the cluster and the client's settings in one sentence. */
export type IncidentTable = Readonly<{
  command: string
  deployment: string
  incidents: ReadonlyArray<IncidentRow>
}>

export const TABLE_HEAD = ['Incident', 'Result', 'Fix'] as const

/** The place of a fix and its first sentence, or an empty text. */
export const shortFix = ({ fix }: IncidentRow): string =>
  fix === undefined ? '' : `${fix.in}: ${firstSentence(fix.text).replace(/\.$/, '')}`

/** For example, `10 incidents: 6 survived, 3 failed, 1 not hit.` */
export const countsText = ({ incidents }: IncidentTable): string => {
  const counts = (['survived', 'failed', 'not hit', 'not run'] as const).flatMap((wanted) => {
    const count = incidents.filter(({ outcome }) => outcome === wanted).length
    return count === 0 && wanted === 'not run' ? [] : [`${count} ${wanted}`]
  })
  return `${incidents.length} incidents: ${counts.join(', ')}.`
}

/** What happened in an incident, the failed call, and the whole fix. */
export const detailLines = (row: IncidentRow): ReadonlyArray<string> => [
  row.found,
  ...(row.cause === undefined ? [] : [`Cause: ${row.cause}`]),
  ...fixLines(row),
]
