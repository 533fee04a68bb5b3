import * as E from 'fp-ts/lib/Either.js'
import {
  cellsOf,
  countsText,
  type IncidentRow,
  NOT_CHECKED,
  type RanIncidents,
  resultText,
  runIncidents,
  TABLE_HEAD,
} from '@hsmlab/explore'
import { incidentLines, type RunIo } from '@hsmlab/scenario'
import { commandResult, EXIT, type ExitCode, type Outcome } from '../outcome.ts'
import { titledTable } from '../table.ts'

type Options = Parameters<typeof runIncidents>[0]

const detailText = (row: IncidentRow): string =>
  [`${row.title} (${row.name}): ${resultText(row)}`, ...incidentLines(row)].join('\n').replaceAll('\n', '\n  ')

/** The table comes last, so that it stays on the screen. */
const textOf = (table: RanIncidents): string => {
  const { incidents, deployment, html } = table
  const rows = incidents.map(cellsOf)
  const closing = [
    `${countsText(table)} ${deployment}`,
    ...(incidents.some(({ checks }) => checks?.includes('check') === false) ? [NOT_CHECKED] : []),
    'To repeat one incident, put its name in the place of "incidents".',
    `Report: ${html}`,
  ]
  return [
    ...incidents
      .filter(({ outcome, effect, notes }) => outcome !== 'survived' || (effect ?? notes) !== undefined)
      .map(detailText),
    titledTable([TABLE_HEAD, ...rows]),
    closing.join('\n'),
  ].join('\n\n')
}

const EXIT_CODES: Readonly<Record<RanIncidents['verdict'], ExitCode>> = {
  passed: EXIT.done,
  failed: EXIT.failed,
  inconclusive: EXIT.inconclusive,
  'not run': EXIT.usage,
}

/** `chaos run incidents`. Its progress is one line for each incident. Left: why no incident could run. */
export const incidentsResult = async (options: Options, io: RunIo, signal: AbortSignal): Promise<Outcome> => {
  const result = await runIncidents(
    options,
    { ...io, progressOf: () => ({ onEvent: () => undefined, stop: () => undefined }) },
    (row, done, all) =>
      io.log(
        `${String(done).padStart(2)}/${all} ${[row.name, row.client ?? []].flat().join(', for ')}: ${resultText(row)}`,
      ),
    signal,
  )
  if (E.isLeft(result)) return result
  const exit = signal.aborted ? EXIT.interrupted : EXIT_CODES[result.right.verdict]
  return E.right(commandResult(result.right, textOf(result.right), exit))
}
