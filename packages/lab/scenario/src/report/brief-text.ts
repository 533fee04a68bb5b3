import { countText } from '@hsmlab/base'
import { seconds } from '@hsmlab/html-report'
import { codeText, listText, missedText } from '../evaluate/format.ts'
import type { PromiseResult } from '../evaluate/promises.ts'
import type { Failure, Report } from './report.ts'
import {
  aboutSubject,
  failureLines,
  outsideLines,
  programLines,
  recordingLines,
  uncheckedGapLines,
  untriedLines,
} from './text.ts'

/** The promises about data. If one was not checked, the user must know why. */
const OF_DATA: Readonly<Partial<Record<PromiseResult['id'], string>>> = {
  P1: 'no key or user of this run was lost',
  P3: 'the HSMs hold the same keys',
  P4: 'replaying the logs gives the live state',
}

/** The titles and rows of the table of clients. The list is empty if the scenario has no client. */
export const clientRows = ({ clients }: Report): ReadonlyArray<ReadonlyArray<string>> => {
  const rows = clients.map(({ name, kind, calls, retried, failed, p50, p99, longestPauseMillis }) => [
    name,
    kind === 'command' ? 'runs of a command' : kind,
    String(calls),
    String(retried),
    String(failed),
    ...[p50, p99, longestPauseMillis].map((millis) => (millis === undefined || calls === 0 ? '-' : seconds(millis))),
  ])
  return rows.length === 0
    ? []
    : [['CLIENT', 'LOAD', 'COUNT', 'RETRIED', 'FAILED', 'MEDIAN', 'P99', 'LONGEST PAUSE'], ...rows]
}

const faultsOf = ({ during, after }: Failure): ReadonlyArray<string> =>
  during.length > 0 ? during : [after ?? []].flat()

/** The failures of hsmlab's own clients are summed up. Those of the user's program, and those without a fault, keep their lines. */
const briefFailureLines = (report: Report): ReadonlyArray<string> => {
  const summed = report.subject === 'hsmlab' ? report.failures.filter((each) => faultsOf(each).length > 0) : []
  const calls = countText(
    summed.reduce((sum, { count }) => sum + count, 0),
    'call',
  )
  const codes = listText([...new Set(summed.map(({ code }) => codeText(code)))])
  const when = summed.every(({ during }) => during.length > 0) ? 'Faults at that time' : 'Faults at or before that time'
  const retried = report.clients.reduce((sum, client) => sum + client.retried, 0)
  const retriedCodes = listText([...new Set(report.clients.flatMap(({ retriedErrors }) => Object.keys(retriedErrors)))])
  return [
    ...(retried === 0 ? [] : [`${countText(retried, 'call')} got ${retriedCodes}, and succeeded after a retry.`]),
    ...(summed.length === 0
      ? []
      : [
          `${calls} failed with ${codes}, as the scenario allows. ${when}: ${listText([...new Set(summed.flatMap(faultsOf))])}`,
        ]),
    ...failureLines({ ...report, failures: report.failures.filter((each) => !summed.includes(each)) }),
    ...report.clients.flatMap(
      ({ name, missed }) => missedText(missed).replace(/^;/, `Planned calls of ${name}:`) || [],
    ),
  ]
}

const checkLines = ({ assertions, promises }: Report): ReadonlyArray<string> => {
  const held = promises.filter(({ verdict }) => verdict === 'held')
  const facts = held.flatMap(({ id }) => OF_DATA[id] ?? [])
  const open = promises.filter(
    ({ id, verdict, isBlocked }) => verdict === 'not checked' && (isBlocked === true || id in OF_DATA),
  )
  return [
    ...(assertions.length > 1
      ? [`All ${assertions.length} assertions passed; --all lists them.`]
      : assertions.map(({ text }) => `Passed: ${text}.`)),
    ...(facts.length === 0 ? [] : [`Checked: ${facts.join('; ')}.`]),
    ...open.map(({ text, found }) => `Not checked: "${text}". Reason: ${found}`),
  ]
}

const gapLines = ({ gaps: { notes, subjects = [] } }: Report): ReadonlyArray<string> =>
  notes.length === 0
    ? []
    : [`The run left ${countText(notes.length, 'gap')} in the logs, where ${subjects.join(' and ')} may be missing.`]

/** The paragraphs about a passed run, between its table of clients and its verdict. */
export const briefParagraphs = (whole: Report): ReadonlyArray<ReadonlyArray<string>> => {
  const report = aboutSubject(whole)
  // The report on hsmlab itself does not depend on the recording.
  const recording = report.subject === 'program' ? recordingLines(report.calls) : []
  return [
    [...outsideLines(report), ...briefFailureLines(report), ...programLines(report), ...recording],
    [...checkLines(report), ...gapLines(report), ...uncheckedGapLines(report), ...untriedLines(report)],
  ]
}
