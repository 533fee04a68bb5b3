import { incidentLines } from '@hsmlab/scenario'
import { type JunitCase, junitDocument } from '@hsmlab/scenario/engine'
import { countsText, type IncidentTable, resultText } from './table.ts'

const OUTCOMES: Readonly<Record<ReturnType<typeof resultText>, Pick<JunitCase, 'outcome'>>> = {
  survived: {},
  failed: { outcome: 'failure' },
  allowed: { outcome: 'skipped' },
  'not hit': { outcome: 'skipped' },
  'not run': { outcome: 'error' },
}

/** One suite with a test for each incident. */
export const incidentsJunit = (table: IncidentTable): string => {
  const cases = table.incidents.map((row): JunitCase => {
    const [message = '', ...details] = incidentLines(row)
    return { name: `${row.name}: ${row.title}`, message, details: details.join('\n'), ...OUTCOMES[resultText(row)] }
  })
  const unproven: ReadonlyArray<JunitCase> =
    table.verdict === 'inconclusive'
      ? [{ name: 'the incidents reach a verdict', outcome: 'error', message: countsText(table) }]
      : []
  const millis = table.incidents.reduce((sum, { report }) => sum + (report?.loadMillis ?? 0), 0)
  const output = `${table.deployment} ${countsText(table)}`
  return junitDocument([{ name: 'incidents', cases: [...cases, ...unproven], millis, output }])
}
