import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { countText } from '@hsmlab/event-sourcing'
import type { AsyncResult } from '@hsmlab/protocol/local'
import type { Recipe, Report, RunIo, ScenarioOptions } from '@hsmlab/scenario'
import {
  commandsOn,
  commandText,
  firstSentence,
  type IncidentResult,
  NEEDS_SERVER,
  openShippedScenarios,
  prepareReports,
  runOpened,
  type ScenarioFile,
  withSetup,
  writeReport,
} from '@hsmlab/scenario/engine'
import { containerProblem } from '../host/container-command.ts'
import { timersText } from '../report/text.ts'
import { FULL_WAIT_MILLIS } from '../trial/recovery.ts'
import { incidentsJunit } from './junit.ts'
import { incidentsPage } from './page.ts'
import { FILES_NOT_CHECKED } from './result.ts'
import type { IncidentRow, IncidentTable } from './table.ts'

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

const rowOf = ({ scenario }: ScenarioFile, result: IncidentResult, report?: Report): IncidentRow => ({
  name: scenario.name,
  title: firstSentence(scenario.description ?? '').replace(/\.$/, ''),
  source: scenario.incident?.source.trim() ?? '',
  ...result,
  ...(report !== undefined && { report }),
})

const deploymentText = (rows: ReadonlyArray<IncidentRow>, { recipe, strict }: IncidentOptions): string => {
  const { configure, reconfigure, request, watch } = recipe.subject
  const hsms = rows.find(({ report }) => report !== undefined)?.report?.hsmsAtStart
  const when = reconfigure === true ? 'before each start' : 'once'
  const client = configure === undefined ? "hsmlab's own client settings" : `a client that is configured ${when}`
  const program =
    recipe.service === undefined ? `${client}.` : `the container of the service ${recipe.service}. ${FILES_NOT_CHECKED}`
  const lenient = strict === false ? ' Strict mode was off, so a program that survived may still fail on AWS.' : ''
  return `The deployment has ${hsms === undefined ? '' : `${countText(hsms, 'HSM')}, and `}${program}${lenient}${request === undefined ? '' : ` ${timersText(watch)}`}`
}

const runAll = async (
  files: ReadonlyArray<ScenarioFile>,
  options: ScenarioOptions,
  io: RunIo,
  onIncident: OnIncident,
  signal: AbortSignal,
): AsyncResult<ReadonlyArray<IncidentRow>> => {
  const rows: IncidentRow[] = []
  const run = async (file: ScenarioFile): AsyncResult<IncidentRow> => {
    const result = signal.aborted ? undefined : await runOpened(file, options, io, signal)
    if (result !== undefined && E.isRight(result) && result.right.incident !== undefined)
      return E.right(rowOf(file, result.right.incident, result.right))
    if (result === undefined || E.isRight(result) || signal.aborted)
      return E.right(rowOf(file, { outcome: 'not run', found: 'The run was interrupted.' }))
    const { code, message: found } = result.left
    if (code === NEEDS_SERVER) return E.right(rowOf(file, { outcome: 'not hit', found }))
    // A program that does not work without faults would fail in the same way before every incident.
    return rows.some(({ report }) => report !== undefined)
      ? E.right(rowOf(file, { outcome: 'not run', found }))
      : result
  }
  for (const file of files) {
    const row = await run(file)
    if (E.isLeft(row)) return row
    rows.push(row.right)
    if (!signal.aborted) onIncident(row.right, rows.length, files.length)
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
  const unusable = options.docker === undefined ? containerProblem(options.recipe.subject.command) : undefined
  if (unusable !== undefined) return E.left(unusable)
  const shipped = await incidentsWithout(options.skip)
  if (E.isLeft(shipped)) return shipped
  const inFolder = (ending: string): string => join(options.reportFolder, `incidents.${ending}`)
  const { html = inFolder('html'), jsonReport: json = inFolder('json'), junit = inFolder('xml') } = options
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
    command: commandsOn(io.environment, signal).masked(commandText(options.recipe.subject.command)),
    deployment: deploymentText(rows.right, options),
    incidents: rows.right,
    skipped: [...new Set(options.skip)],
  }
  const texts = [
    [html, incidentsPage(table)],
    [json, `${JSON.stringify(table, undefined, 2)}\n`],
    [junit, incidentsJunit(table)],
  ] as const
  for (const [path, text] of texts) {
    const written = await writeReport(path, text)
    if (E.isLeft(written)) return written
  }
  return E.right({ ...table, html, json, junit })
}
