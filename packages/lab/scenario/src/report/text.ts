import { countText } from '@hsmlab/base'
import { seconds } from '@hsmlab/html-report'
import { rulesOffText } from '@hsmlab/ports'
import { clientName, codeText, errorsText, listText, missedText, timesText, unitOf } from '../evaluate/format.ts'
import { historyOf } from './history.ts'
import { fixLine, incidentLines } from './incident.ts'
import type { ClientReport, Failure, Report } from './report.ts'

/** The success rate from 0 to 1. Calls that were due during a failure and never sent count as failed. */
export const succeeded = (clients: ReadonlyArray<ClientReport>): number => {
  const sum = (of: (client: ClientReport) => number): number => clients.reduce((all, client) => all + of(client), 0)
  return sum(({ calls, failed }) => calls - failed) / sum(({ calls, missed }) => calls + missed.whileFailing)
}

const clientTitle = (name: string): string => clientName(name).replace(/^./, (first) => first.toUpperCase())

/** The numbers of a client's calls by result, such as `125 calls: 120 succeeded at once, 5 after a retry, 0 failed`. */
export const countsText = ({ kind, calls, failed, retried, missed }: ClientReport): string => {
  const ofSuccess =
    retried === 0
      ? `${calls - failed} succeeded`
      : `${calls - failed - retried} succeeded at once, ${retried} after a retry`
  return `${countText(calls, unitOf(kind))}: ${ofSuccess}, ${failed} failed${missedText(missed)}`
}

/** The result of a client, with its times and errors on further lines. */
export const clientLines = (client: ClientReport): ReadonlyArray<string> => {
  const { name, kind, calls, p50 = 0, p99 = 0, max = 0, longestPauseMillis, errors, retriedErrors } = client
  const title = `${clientTitle(name)}${name === kind ? '' : ` (${kind})`}`
  if (calls === 0) return [`${title} made no ${unitOf(kind)}s`]
  return [
    `${title} made ${countsText(client)}`,
    `  Times: p50 ${seconds(p50)}, p99 ${seconds(p99)}, max ${seconds(max)}, longest pause ${seconds(longestPauseMillis)}`,
    ...(client.retried === 0 ? [] : [`  Retried after: ${errorsText(retriedErrors)}`]),
    ...(client.failed === 0 ? [] : [`  Failed with: ${errorsText(errors)}`]),
  ]
}

/** Describes when a kind of failure first occurred, and which faults were active. */
export const whenText = ({ count, firstAt, during, after }: Failure): string => {
  const without = after === undefined ? 'with no known fault or outage' : `after ${after}`
  const when = `${count === 1 ? '' : 'first '}at ${seconds(firstAt)}`
  if (during.length > 2)
    return `${when}. ${count === 1 ? 'It' : 'They'} failed during these faults: ${listText(during)}`
  return `${when}, ${during.length === 0 ? without : `during ${during.join(' and ')}`}`
}

/** What belongs next to the verdict: why the run is inconclusive, its warning, and the default rules that were off. */
export const verdictLines = ({ unchecked = [], warning, rulesOff }: Report): ReadonlyArray<string> => [
  ...unchecked.map((reason) => `Reason: ${reason}`),
  ...(warning === undefined ? [] : [`Warning: ${warning}`]),
  ...[rulesOffText(rulesOff) ?? []].flat(),
]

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

/** One line if the calls could not be recorded or some may be lost, and otherwise none. */
export const recordingLines = ({ recordingFailure, recordingLoss }: Report['calls']): ReadonlyArray<string> =>
  recordingFailure === undefined
    ? [recordingLoss ?? []].flat()
    : [`The PKCS#11 and AWS calls could not be recorded: ${recordingFailure}`]

export const untriedLines = ({ untried }: Report): ReadonlyArray<string> => [
  ...(untried === undefined ? [] : [`Services and zones without a fault: ${untried.leftAlone.join(', ')}`]),
  ...(untried?.neverStopped[0] === undefined
    ? []
    : [`Services with a fault, but no kill or restart: ${untried.neverStopped.join(', ')}`]),
]

export const uncheckedGapLines = ({ gaps }: Report): ReadonlyArray<string> =>
  gaps.unread === undefined ? [] : [`The logs could not be checked for gaps. ${gaps.unread}`]

/** What the verdict does not cover. */
export const limitLines = (report: Report): ReadonlyArray<string> => [
  ...untriedLines(report),
  ...recordingLines(report.calls),
  ...report.gaps.notes,
  ...uncheckedGapLines(report),
]

export const periodText = ({ from, to }: Readonly<{ from: number; to?: number }>): string =>
  `${seconds(from)} to ${to === undefined ? 'the end' : seconds(to)}`

const OUTSIDE_LINES_MAX = 10

/** One line for each outage and fault that the run has not caused. */
export const outsideLines = ({ outages }: Report): ReadonlyArray<string> => {
  if (outages === undefined) return ["The operator's log could not be read, so outages are unknown."]
  const all = outages
    .filter(({ isOutside }) => isOutside)
    .map(
      (each) =>
        `${each.fault === undefined ? 'Outage' : 'Fault'} from outside the scenario, seen from ${periodText(each)}: ${each.text}`,
    )
  const more = all.length - OUTSIDE_LINES_MAX
  return more > 0 ? [...all.slice(0, OUTSIDE_LINES_MAX), `The report has ${more} more.`] : all
}

export const assertionVerdict = ({ holds, isUnchecked }: Report['assertions'][number]): string => {
  if (isUnchecked === true) return 'not checked'
  return holds ? 'passed' : 'failed'
}

const indented = (text: string): string => text.replaceAll('\n', '\n      ')

export const historyLines = (report: Report): ReadonlyArray<string> => [
  ...historyOf(report).map(({ at, kind, text }) => `${seconds(at).padStart(9)}  ${kind}: ${text}`),
  ...limitLines(report),
]

/** The verdict, followed by its `verdictLines`. */
export const headline = (report: Report): string => {
  const { scenario, verdict, seed, isStrict } = report
  const first = `${scenario.name}: ${verdict.toUpperCase()} (seed ${seed}${isStrict ? ', strict' : ''})`
  return [first, ...verdictLines(report).map((line) => `  ${indented(line)}`)].join('\n')
}

/** What the faults did to the user's program. */
export const programLines = (report: Report): ReadonlyArray<string> =>
  report.incident === undefined
    ? [report.hits?.text ?? []].flat()
    : incidentLines(report.incident).filter((line) => !failureLines(report).includes(`  ${line}`))

/** The report for a terminal: the verdict, what broke and why, then each client, and the assertions and promises that held. */
export const reportText = (report: Report): string => {
  const { assertions, promises, clients, events } = aboutSubject(report)
  const unexpected = events.filter(({ isUnexpected }) => isUnexpected === true)
  const asserted = (holding: boolean): ReadonlyArray<string> =>
    assertions
      .filter(({ holds }) => holds === holding)
      .map(
        (each) =>
          `  Assertion ${holding ? 'passed' : assertionVerdict(each).toUpperCase()}: ${each.text}\n    Result: ${indented(each.found)}`,
      )
  const promised = (holding: boolean): ReadonlyArray<string> =>
    promises
      .filter(({ verdict: each }) => (each !== 'broken') === holding)
      .map(({ id, text, verdict: each, found }) =>
        each === 'not checked'
          ? `  Promise ${id} not checked: ${indented(found)}`
          : `  Promise ${id} ${holding ? 'held' : 'BROKEN'}: ${text}\n    Result: ${indented(found)}`,
      )
  return [
    headline(report),
    ...unexpected.flatMap(({ at, text, output }) => [
      `  Unexpected result at ${seconds(at)}: ${indented(text)}`,
      ...quoted(output).map((line) => `  ${line}`),
    ]),
    ...asserted(false),
    ...promised(false),
    ...[...outsideLines(report), ...failureLines(report), ...programLines(report), ...limitLines(report)].map(
      (line) => `  ${line}`,
    ),
    ...clients.flatMap(clientLines).map((line) => `  ${line}`),
    ...asserted(true),
    ...promised(true),
  ].join('\n')
}
