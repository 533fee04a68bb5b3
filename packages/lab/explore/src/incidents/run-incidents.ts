/**
 * The scenario engine stages an incident, and the rules of `chaos explore` evaluate it, so that the two cannot disagree about a program.
 * No verdict may depend on the machine's speed: budgets are counted in runs, and a server is down only after a long wait, because counts
 * cannot tell an open circuit breaker from a broken connection.
 *
 * An incident must also run on an instance without resets, so its clean runs are the last runs before the fault. Under Compose, a run
 * restores the HSMs' addresses instead, because an image with a fixed address must start before each incident.
 */

import * as E from 'fp-ts/lib/Either.js'
import { countText } from '@hsmlab/base'
import type { AsyncResult } from '@hsmlab/operator-api'
import { rulesOffText } from '@hsmlab/ports'
import type { Recipe, Report, RunIo, ScenarioOptions } from '@hsmlab/scenario'
import {
  type ClientRun,
  commandsOn,
  firstSentence,
  type IncidentResult,
  NEEDS_SERVER,
  openShippedScenarios,
  prepareReports,
  runOpened,
  runsOf,
  type ScenarioFile,
  withSetup,
  writeReport,
} from '@hsmlab/scenario/engine'
import { recipeProblem } from '../host/container-command.ts'
import { timersText } from '../report/text.ts'
import { commandsText } from '../search/recipe.ts'
import { FULL_WAIT_MILLIS } from '../trial/recovery.ts'
import { incidentReports } from './incident-reports.ts'
import { incidentsJunit } from './junit.ts'
import { incidentsPage } from './page.ts'
import { FILES_NOT_CHECKED } from './result.ts'
import { type IncidentRow, type IncidentTable, tableVerdict } from './table.ts'

/** The table, and the paths of its files. */
export type RanIncidents = IncidentTable & Readonly<{ html: string; json: string; junit: string }>

export type IncidentOptions = ScenarioOptions & Readonly<{ recipe: Recipe; skip: ReadonlyArray<string> }>

/** Receives each result as soon as it is known. */
export type OnIncident = (row: IncidentRow, done: number, all: number) => void

/** The usual fix of these incidents is in the deployment, so they end the table. */
const LAST = ['stale-addresses', 'start-without-an-hsm']

/** The shipped incidents, without those that `skip` names. Left: it names an unknown one, or all. */
const incidentsWithout = async (skip: ReadonlyArray<string>): AsyncResult<ReadonlyArray<ScenarioFile>> => {
  const shipped = await openShippedScenarios()
  if (E.isLeft(shipped)) return shipped
  const all = shipped.right
    .filter(({ scenario }) => scenario.incident !== undefined)
    .toSorted((a, b) => LAST.indexOf(a.scenario.name) - LAST.indexOf(b.scenario.name))
  const names = all.map(({ scenario }) => scenario.name)
  const unknown = skip.find((name) => !names.includes(name))
  const kept = all.filter(({ scenario }) => !skip.includes(scenario.name))
  if (unknown === undefined && kept.length > 0) return E.right(kept)
  const message =
    unknown === undefined
      ? '--skip leaves no incident to run.'
      : `--skip does not know '${unknown}'. The incidents are: ${names.join(', ')}`
  return E.left({ code: 'InvalidArgument', message })
}

const rowOf = ({ file: { scenario }, client }: ClientRun, result: IncidentResult, report?: Report): IncidentRow => ({
  name: scenario.name,
  ...(client !== undefined && { client }),
  title: firstSentence(scenario.description ?? '').replace(/\.$/, '') + (client === undefined ? '' : `, for ${client}`),
  source: scenario.incident?.source.trim() ?? '',
  ...result,
  ...(report !== undefined && { report }),
})

const rulesOffIn = (rows: ReadonlyArray<IncidentRow>): ReadonlyArray<string> => [
  ...new Set(rows.flatMap(({ report }) => report?.rulesOff ?? [])),
]

const deploymentText = (rows: ReadonlyArray<IncidentRow>, { recipe }: IncidentOptions): string => {
  const { configure, reconfigure, request, watch } = recipe.subject
  const hsms = rows.find(({ report }) => report !== undefined)?.report?.hsmsAtStart
  const when = reconfigure === true ? 'before each start' : 'once'
  const client = configure === undefined ? "hsmlab's own client settings" : `a client that is configured ${when}`
  const program =
    recipe.service === undefined ? `${client}.` : `the container of the service ${recipe.service}. ${FILES_NOT_CHECKED}`
  const notes = [rulesOffText(rulesOffIn(rows)) ?? [], request === undefined ? [] : timersText(watch)].flat()
  return [`The deployment has ${hsms === undefined ? '' : `${countText(hsms, 'HSM')}, and `}${program}`, ...notes].join(
    ' ',
  )
}

const runAll = async (
  files: ReadonlyArray<ScenarioFile>,
  options: ScenarioOptions,
  io: RunIo,
  onIncident: OnIncident,
  signal: AbortSignal,
): AsyncResult<ReadonlyArray<IncidentRow>> => {
  const rows: IncidentRow[] = []
  const run = async (own: ClientRun): AsyncResult<IncidentRow> => {
    const result = signal.aborted ? undefined : await runOpened(own.opened, own.options, io, signal)
    if (result !== undefined && E.isRight(result) && result.right.incident !== undefined)
      return E.right(rowOf(own, result.right.incident, result.right))
    if (result === undefined || E.isRight(result) || signal.aborted)
      return E.right(rowOf(own, { outcome: 'not run', found: 'The run was interrupted.' }))
    const { code, message: found } = result.left
    if (code === NEEDS_SERVER) return E.right(rowOf(own, { outcome: 'not hit', found }))
    // A client that does not work without faults would fail in the same way before every incident.
    if (rows.some(({ client, report }) => client === own.client && report !== undefined))
      return E.right(rowOf(own, { outcome: 'not run', found }))
    return own.client === undefined ? result : E.left({ code, message: `The client ${own.client}: ${found}` })
  }
  const runs = runsOf(files, options)
  for (const own of runs) {
    const row = await run(own)
    if (E.isLeft(row)) return row
    rows.push(row.right)
    if (!signal.aborted) onIncident(row.right, rows.length, runs.length)
  }
  return E.right(rows)
}

/**
 * `hsmlab chaos run incidents`: runs the user's program through each shipped incident, and writes the table as HTML, JSON
 * and JUnit. Left: why no incident could run, or why a file cannot be written.
 */
export const runIncidents = async (
  options: IncidentOptions,
  io: RunIo,
  onIncident: OnIncident,
  signal: AbortSignal,
): AsyncResult<RanIncidents> => {
  const unusable = options.docker === undefined ? recipeProblem(options.recipe) : undefined
  if (unusable !== undefined) return E.left(unusable)
  const shipped = await incidentsWithout(options.skip)
  if (E.isLeft(shipped)) return shipped
  const [html, json, junit] = incidentReports(options)
  const writable = await prepareReports([html, json, junit])
  if (E.isLeft(writable)) return writable
  io.log(
    `Running the incidents one after the other, each ${options.docker === undefined ? 'on a new instance' : 'with a new start of the container'}.`,
  )
  if (options.recipe.subject.request !== undefined)
    io.log(
      `A server that stops serving gets at least ${FULL_WAIT_MILLIS / 1000} s to recover, so such an incident takes longer.`,
    )
  const rows = await withSetup(options, io, signal, (prepared) =>
    runAll(shipped.right, prepared, io, onIncident, signal),
  )
  if (E.isLeft(rows)) return rows
  const table = {
    verdict: tableVerdict(rows.right),
    command: commandsOn(io.environment, options.recipe, signal).masked(commandsText(options.recipe)),
    rulesOff: rulesOffIn(rows.right),
    deployment: deploymentText(rows.right, options),
    incidents: rows.right,
    skipped: [...new Set(options.skip)],
  }
  const texts = [
    [html, incidentsPage(table)],
    [json, `${JSON.stringify(table, undefined, 2)}\n`],
    [junit, incidentsJunit(table)],
  ] as const
  for (const [report, text] of texts) {
    const written = await writeReport(report, text)
    if (E.isLeft(written)) return written
  }
  return E.right({ ...table, html: html[0], json: json[0], junit: junit[0] })
}
