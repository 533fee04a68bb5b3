import { KEPT_RUNS_MAX, type Report, type ScenarioOptions, type ScenarioResult } from '@hsmlab/scenario'
import { composeCommand, shellWord } from '@hsmlab/user-files'
import { verbatim } from '../colour.ts'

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

/** The commands that repeat a run with random faults, and that read the logs of a failed run. `args`: those of the command line. */
export const followUpLines = (
  { report, expanded }: ScenarioResult,
  options: ScenarioOptions,
  args: ReadonlyArray<string>,
): ReadonlyArray<string> => {
  if (report === undefined) return []
  return [
    ...(expanded === undefined ? [] : [`  faults: ${expanded}`, repeatLine(args, report, options)]),
    ...(report.verdict === 'failed' ? eventsLines(report) : []),
  ]
}
