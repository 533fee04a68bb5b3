import { countText } from '@hsmlab/event-sourcing'
import { commandText, plainLine } from '@hsmlab/scenario/engine'
import { visible } from '@hsmlab/user-files'
import { groupedBy } from '../compare/changes.ts'
import { RANKS } from '../trial/symptom.ts'
import type { Report, ReportedFinding } from './report.ts'

export const verdictText = ({ verdict, findings, accepted }: Report): string => {
  const harmless = findings.length > 0 && verdict !== 'failed' ? ' below --fail-on' : ''
  const count = `${findings.length === 0 ? 'no findings' : countText(findings.length, 'finding')}${harmless}`
  const text = accepted.length === 0 ? count : `${count} (${accepted.length} accepted)`
  return verdict === 'inconclusive' ? `The search is inconclusive: ${text} so far` : text.replace(/^n/, 'N')
}

/** For example `rank 1, data loss`. Rank 3 covers several symptoms. */
export const rankText = ({ rank, symptom }: Pick<ReportedFinding, 'rank' | 'symptom'>): string =>
  `rank ${rank}, ${{ hangs: 'hang', crashes: 'crash', 'retry-storm': 'retry storm' }[symptom as string] ?? RANKS[rank]}`

export const repeatCommand = ({ scenario }: ReportedFinding): string => `hsmlab chaos run ${commandText([scenario])}`

export const debugCommand = ({ scenario }: ReportedFinding): string =>
  `hsmlab chaos explore --foreground ${commandText([scenario])}`

export const NOT_REPEATED = 'It did not fail in the same way when it was run again, so its scenario may pass.'

const untriedText = ({ verdict, calls, notTried, isInterrupted, testsLeftOut }: Report): string => {
  if (testsLeftOut.length > 0)
    return `Not tried: ${countText(notTried, 'further run')}, including all for ${countText(testsLeftOut.length, 'test')} that cannot run alone.`
  const outcomes = calls.flatMap(({ ways }) => Object.values(ways).map(({ outcome }) => outcome))
  const skipped = outcomes.filter((outcome) => outcome === 'skipped').length
  if (notTried === 0 && verdict === 'inconclusive')
    return 'No fault hit a call, because the program makes different calls in each run.'
  if (notTried === 0)
    return skipped === 0
      ? 'Every planned fault was tried.'
      : `The search skipped ${countText(skipped, 'fault')} because of its options or an earlier long wait, and tried all others.`
  const hint =
    verdict === 'inconclusive' ? 'Omit --seconds, so that the first round completes.' : 'Raise --seconds to try them.'
  return `Not tried: ${countText(notTried, 'further run')}. ${isInterrupted ? 'The search was interrupted.' : hint}`
}

/** Summarizes how many plans were tried and how many were left out. */
export const coverageText = (report: Report): string => {
  const { calls, runs, millis, unrecorded } = report
  return [
    `${countText(runs, 'run')} in ${(millis / 1000).toFixed(1)} s, for ${countText(calls.length, 'call')} of the clean run.`,
    untriedText(report),
    ...(unrecorded > 0 ? [`${countText(unrecorded, 'later call')} did not fit the recording, and got no faults.`] : []),
  ].join(' ')
}

const LABEL_WIDTH = 9
const labelled = (label: string, lines: ReadonlyArray<string>): ReadonlyArray<string> =>
  lines.map((line, index) => (index === 0 ? label : '').padEnd(LABEL_WIDTH) + line)

/** The details of a finding, below its sentence. */
export const findingLines = (finding: ReportedFinding): ReadonlyArray<string> => [
  `Harm:    ${rankText(finding)} (${finding.id})`,
  ...labelled('Check:', finding.checkOutput?.length === 0 ? ['It printed nothing.'] : (finding.checkOutput ?? [])),
  ...labelled('Output:', finding.checkOutput === undefined ? [finding.said ?? []].flat() : []),
  ...labelled('Fix:', finding.cure === '' ? [] : [finding.cure]),
  `Repeat:  ${repeatCommand(finding)}`,
  `Debug:   ${debugCommand(finding)}`,
  ...(finding.plans > 1 ? [`This finding also appears in ${countText(finding.plans - 1, 'other run')}.`] : []),
  ...(finding.repeats ? [] : [NOT_REPEATED]),
]

/** The first finding of a prefix has all details. Later ones with the same fix are short, and those without harm are only listed. */
const relatedText = (
  related: ReadonlyArray<Readonly<{ finding: ReportedFinding; number: number }>>,
): ReadonlyArray<string> => {
  const [first, ...others] = related
  if (first === undefined) return []
  const whole = ({ finding, number }: typeof first): string =>
    [`${number}. ${finding.sentence}`, ...findingLines(finding)].map(visible).join('\n   ')
  if (first.finding.rank === 5 && others.length > 1) {
    const title = `${first.number + 1} to ${first.number + others.length}. The same happens at other calls:`
    return [whole(first), [title, ...others.map(({ finding }) => finding.id)].join('\n   ')]
  }
  const short = ({ finding, number }: typeof first): string =>
    whole({
      number,
      finding: {
        ...finding,
        cure:
          finding.cure !== '' && finding.cure === first.finding.cure ? `See finding ${first.number}.` : finding.cure,
      },
    })
  return [whole(first), ...others.map(short)]
}

/** Lists the failures that are no findings. */
export const allowedLines = ({ allowedFailures }: Report): ReadonlyArray<string> =>
  allowedFailures.map(({ test, faults: [first, ...more] }) => {
    const others = more.length === 0 ? '' : `, and under ${countText(more.length, 'other fault')}`
    return `${test === undefined ? 'The program' : plainLine(test)} fails without damage when ${first}${others}.`
  })

export const ALLOWED_TITLE = 'These failures are no findings, because the faults allow them:'

export const reportText = (report: Report): string => {
  const numbered = report.findings.map((finding, index) => ({ finding, number: index + 1 }))
  const allowed = allowedLines(report)
  return [
    ...[...groupedBy(numbered, ({ finding }) => finding.prefix).values()].flatMap(relatedText),
    ...(allowed.length === 0 ? [] : [[ALLOWED_TITLE, ...allowed].map(visible).join('\n   ')]),
    ...report.warnings.map((warning) => `Warning: ${warning}`),
    `${verdictText(report)}. ${coverageText(report)}\nPage: ${report.page}`,
  ].join('\n\n')
}
