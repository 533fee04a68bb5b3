import { commandText } from '../file/own-programs.ts'
import { many } from '../evaluate/format.ts'
import type { Report, ReportedFinding } from './report.ts'

export const verdictText = ({ findings }: Report): string =>
  findings.length === 0 ? 'No findings' : many(findings.length, 'finding')

export const repeatCommand = ({ scenario }: ReportedFinding): string => `hsmlab chaos run ${commandText([scenario])}`

export const NOT_REPEATED = 'It did not fail in the same way when it was run again, so its scenario may pass.'

/** Summarizes how many plans were tried and how many were skipped. */
export const coverageText = ({ calls, runs, millis, notTried, unrecorded, isInterrupted }: Report): string =>
  [
    `${many(runs, 'run')} in ${(millis / 1000).toFixed(1)} s, for ${many(calls.length, 'call')} of the clean run.`,
    notTried === 0 ? 'Every planned fault was tried.' : `Not tried: ${many(notTried, 'plan')} of faults.`,
    ...(notTried > 0 ? [isInterrupted ? 'The search was interrupted.' : 'Raise --seconds to try them.'] : []),
    ...(unrecorded > 0 ? [`${many(unrecorded, 'later call')} did not fit the recording, and got no faults.`] : []),
  ].join(' ')

const findingText = (finding: ReportedFinding, index: number): string =>
  [
    `${index + 1}. ${finding.sentence}`,
    ...(finding.said === undefined ? [] : [`It said: ${finding.said}`]),
    `Fix:     ${finding.cure}`,
    `Repeat:  ${repeatCommand(finding)}`,
    ...(finding.plans > 1 ? [`The same cause fails ${many(finding.plans - 1, 'other run')}.`] : []),
    ...(finding.repeats ? [] : [NOT_REPEATED]),
  ].join('\n   ')

export const reportText = (report: Report): string =>
  [...report.findings.map(findingText), `${verdictText(report)}. ${coverageText(report)}\nPage: ${report.page}`].join(
    '\n\n',
  )
