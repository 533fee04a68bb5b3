import type { IncidentOutcome } from '../evaluate/incident.ts'
import { type JunitCase, junitDocument } from '../report/junit.ts'
import { countsText, detailLines, type IncidentTable } from './table.ts'

const OUTCOMES: Readonly<Record<IncidentOutcome, Pick<JunitCase, 'outcome'>>> = {
  survived: {},
  failed: { outcome: 'failure' },
  'not hit': { outcome: 'skipped' },
  'not run': { outcome: 'error' },
}

/** One suite with a test for each incident. */
export const incidentsJunit = (table: IncidentTable): string => {
  const cases = table.incidents.map((row): JunitCase => {
    const [message = '', ...details] = detailLines(row)
    return { name: `${row.name}: ${row.title}`, message, details: details.join('\n'), ...OUTCOMES[row.outcome] }
  })
  const millis = table.incidents.reduce((sum, { report }) => sum + (report?.loadMillis ?? 0), 0)
  return junitDocument([{ name: 'incidents', cases, millis, output: `${table.deployment} ${countsText(table)}` }])
}
