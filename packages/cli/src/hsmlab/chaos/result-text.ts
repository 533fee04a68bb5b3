import { composeCommand, shellWord } from '@hsmlab/base'
import {
  briefParagraphs,
  clientRows,
  headline,
  KEPT_RUNS_MAX,
  type Report,
  reportText,
  type ScenarioOptions,
  type ScenarioResult,
} from '@hsmlab/scenario'
import { verbatim } from '../colour.ts'
import { titledTable } from '../table.ts'

const repeatLine = (args: ReadonlyArray<string>, { seed }: Report, options: ScenarioOptions): string => {
  const end = args.includes('--') ? args.indexOf('--') : args.length
  const seeded = options.seed === undefined ? args.toSpliced(end, 0, '--seed', String(seed)) : args
  return `  Repeat:  ${verbatim(['hsmlab', ...seeded.map(shellWord)].join(' '))}`
}

const eventsLines = ({ keptLogs, startedAt, isFresh, composeProject }: Report): ReadonlyArray<string> => {
  if (keptLogs !== undefined) {
    return [
      `  Events:  hsmlab events --data ${shellWord(keptLogs)}`,
      `  That folder holds the run's keys. Only the last ${KEPT_RUNS_MAX} failed runs are kept.`,
    ]
  }
  if (isFresh) return []
  const command = `hsmlab events --from ${startedAt.replace(/\.\d+Z$/, 'Z')}`
  return [
    `  Events:  ${composeProject === undefined ? command : verbatim(composeCommand(composeProject, `exec operator ${command}`))}`,
  ]
}

/**
 * The text of a run, with the commands that repeat random faults and that read the logs of a failed run. `args`: those of the command line.
 * `isBrief`: the text ends with its verdict, and the checks of a passed run are counted.
 */
export const resultText = (
  { report, html = '', expanded }: ScenarioResult & Readonly<{ report: Report }>,
  options: ScenarioOptions,
  args: ReadonlyArray<string>,
  isBrief: boolean,
): string => {
  const commands = [
    ...(expanded === undefined ? [] : [repeatLine(args, report, options)]),
    ...(report.verdict === 'failed' ? eventsLines(report) : []),
  ]
  const files = [`  report: ${html}`, ...(expanded === undefined ? [] : [`  faults: ${expanded}`])]
  if (!isBrief) return [reportText(report), ...files, ...commands].join('\n')
  if (report.verdict !== 'passed') return [reportText(report), '', headline(report), ...files, ...commands].join('\n')
  const [ofCalls = [], ...others] = briefParagraphs(report)
  const table = titledTable(clientRows(report))
  return [
    [...(table === '' ? [] : [table]), ...ofCalls],
    ...others,
    [headline(report), `  Report:  ${html}`, ...commands],
  ]
    .flatMap((lines) => (lines.length === 0 ? [] : lines.join('\n')))
    .join('\n\n')
}
