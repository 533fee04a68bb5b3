import { countText } from '@hsmlab/event-sourcing'
import { seconds } from '@hsmlab/html-report'
import { clientName, codeText, errorsText, missedText, percent, timesText, unitOf } from '../evaluate/format.ts'
import { historyOf } from './history.ts'
import { fixLine, incidentLines } from './incident.ts'
import type { ClientReport, Failure, Report } from './report.ts'

/** The success rate from 0 to 1. Calls that were due during a failure and never sent count as failed. */
export const succeeded = (clients: ReadonlyArray<ClientReport>): number => {
  const sum = (of: (client: ClientReport) => number): number => clients.reduce((all, client) => all + of(client), 0)
  return sum(({ calls, failed }) => calls - failed) / sum(({ calls, missed }) => calls + missed.whileFailing)
}

const clientTitle = (name: string): string => clientName(name).replace(/^./, (first) => first.toUpperCase())

const clientText = (client: ClientReport): string => {
  const { name, kind, calls, p50, p99, max, longestPauseMillis, errors } = client
  const title = `${clientTitle(name)}${name === kind ? '' : ` (${kind})`}`
  if (calls === 0) return `  ${title}: no ${unitOf(kind)}s`
  const ending = Object.keys(errors).length === 0 ? '' : `; errors: ${errorsText(errors)}`
  const times = `p50 ${seconds(p50 ?? 0)}, p99 ${seconds(p99 ?? 0)}, max ${seconds(max ?? 0)}`
  const pause = `longest pause ${seconds(longestPauseMillis)}`
  return `  ${title}: ${countText(calls, unitOf(kind))}, ${percent(succeeded([client]))} succeeded, ${times}, ${pause}${ending}${missedText(client.missed)}`
}

/** Describes when a kind of failure first occurred, and which faults were active. */
export const whenText = ({ count, firstAt, during, after }: Failure): string => {
  const without = after === undefined ? 'with no fault active' : `after ${after}`
  return `${count === 1 ? '' : 'first '}at ${seconds(firstAt)}, ${during.length === 0 ? without : `during ${during.join(' and ')}`}`
}

/** The verdict, with its warning if the run tested less than it seems. */
export const verdictText = ({ verdict, warning }: Report): string =>
  warning === undefined ? verdict : `${verdict}, but ${warning}`

/** The report without the checks of hsmlab that did not fail, if its subject is the user's program. */
export const aboutSubject = (report: Report): Report =>
  report.subject === 'hsmlab'
    ? report
    : {
        ...report,
        assertions: report.assertions.filter(({ holds, isAboutHsmlab }) => !holds || isAboutHsmlab !== true),
        promises: report.promises.filter(({ verdict }) => verdict === 'broken'),
      }

export const quoted = (output: ReadonlyArray<string> = []): ReadonlyArray<string> => output.map((line) => `  | ${line}`)

/** One line for each kind of failure, followed by its reasons. */
export const failureLines = ({ failures }: Report): ReadonlyArray<string> =>
  failures.flatMap((failure) => {
    const { of, count, code, why, cause, fix, output } = failure
    return [
      `${clientTitle(of)} failed ${timesText(count)} with ${codeText(code)}, ${whenText(failure)}`,
      ...(why === undefined ? [] : [`  Error: ${why}`]),
      ...(cause === undefined ? [] : [`  Cause: ${cause}`]),
      ...(fix === undefined ? [] : [`  ${fixLine(fix)}`]),
      ...(output === undefined ? [] : ['  Output:', ...quoted(output)]),
    ]
  })

/** One line if the calls could not be recorded, and otherwise none. */
export const recordingFailureLines = ({ calls: { recordingFailure } }: Report): ReadonlyArray<string> =>
  recordingFailure === undefined ? [] : [`The PKCS#11 and AWS calls could not be recorded: ${recordingFailure}`]

export const historyLines = (report: Report): ReadonlyArray<string> => [
  ...historyOf(report).map(({ at, kind, text }) => `${seconds(at).padStart(9)}  ${kind}: ${text}`),
  ...recordingFailureLines(report),
]

/** The report for a terminal: the verdict, what broke and why, then each client, and the assertions and promises that held. */
export const reportText = (report: Report): string => {
  const { scenario, incident, hits, seed, isStrict, assertions, promises, clients, events } = aboutSubject(report)
  const unexpected = events.filter(({ isUnexpected }) => isUnexpected === true)
  const asserted = (holding: boolean): ReadonlyArray<string> =>
    assertions
      .filter(({ holds }) => holds === holding)
      .map(({ text, found }) => `  Assertion ${holding ? 'passed' : 'FAILED'}: ${text}\n    Result: ${found}`)
  const promised = (holding: boolean): ReadonlyArray<string> =>
    promises
      .filter(({ verdict: each }) => (each !== 'broken') === holding)
      .map(({ id, text, verdict: each, found }) =>
        each === 'not checked'
          ? `  Promise ${id} not checked: ${found}`
          : `  Promise ${id} ${holding ? 'held' : 'BROKEN'}: ${text}\n    Result: ${found}`,
      )
  return [
    `${scenario.name}: ${verdictText(report).toUpperCase()} (seed ${seed}${isStrict ? ', strict' : ''})`,
    ...unexpected.flatMap(({ at, text, output }) => [
      `  Unexpected result at ${seconds(at)}: ${text}`,
      ...quoted(output).map((line) => `  ${line}`),
    ]),
    ...asserted(false),
    ...promised(false),
    ...[...failureLines(report), ...recordingFailureLines(report)].map((line) => `  ${line}`),
    ...(incident === undefined
      ? [hits?.text ?? []].flat()
      : incidentLines(incident).filter((line) => !failureLines(report).includes(`  ${line}`))
    ).map((line) => `  ${line}`),
    ...clients.map(clientText),
    ...asserted(true),
    ...promised(true),
  ].join('\n')
}
