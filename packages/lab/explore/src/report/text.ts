import { andList, countText, visible } from '@hsmlab/base'
import { rulesOffText } from '@hsmlab/ports'
import { commandText, plainLine } from '@hsmlab/scenario/engine'
import { RANKS } from '../trial/symptom.ts'
import type { Check } from '../trial/verdict.ts'
import { missedText, omittedText } from './coverage.ts'
import type { Report, ReportedFinding } from './report.ts'

export const verdictText = ({ verdict, findings, accepted, possibleLosses: { length: possible } }: Report): string => {
  const harmless = findings.length > 0 && verdict !== 'failed' ? ' below --fail-on' : ''
  const count = `${findings.length === 0 ? 'no findings' : countText(findings.length, 'finding')}${harmless}`
  const doubtful = possible === 0 ? '' : `, ${findings.length === 0 ? 'but' : 'and'} possible data loss`
  const text = (accepted.length === 0 ? count : `${count} (${accepted.length} accepted)`) + doubtful
  return verdict === 'inconclusive' ? `The result is inconclusive: ${text} so far` : text.replace(/^n/, 'N')
}

/** For example `data loss`. Rank 3 covers several symptoms. */
export const harmOf = ({ rank, symptom }: Pick<ReportedFinding, 'rank' | 'symptom'>): string =>
  ({ hangs: 'hang', crashes: 'crash', 'retry-storm': 'retry storm' })[symptom as string] ?? RANKS[rank]

export const rankText: typeof harmOf = (finding) => `rank ${finding.rank}, ${harmOf(finding)}`

export const repeatCommand = ({ scenario }: ReportedFinding): string => `hsmlab chaos run ${commandText([scenario])}`

export const debugCommand = ({ scenario }: ReportedFinding): string =>
  `hsmlab chaos explore --foreground ${commandText([scenario])}`

export const NOT_CHECKED = "Not checked: whether the program's output and responses are right. Add a --check for that."

/** `millis` is missing for incidents of their usual length. */
export const timersText = (millis: number | undefined): string =>
  `The server was watched for ${millis === undefined ? 'a few seconds' : `${millis / 1000} s`}, so slower timers and caches were not tested. To test them, raise --watch.`

export const NOT_REPEATED = 'It did not fail in the same way when it was run again, so its scenario may pass.'

/** Says how many runs the search made, and which faults it left out or could not apply, one line for each reason. */
export const coverageText = (report: Report): string => {
  const { calls, runs, millis, unrecorded, leftOut, notHit, isInterrupted } = report
  const gaps = [
    ...leftOut.map((each) => omittedText(each, isInterrupted)),
    ...(unrecorded > 0 ? [`Left out: ${countText(unrecorded, 'later call')}, because the recording was full.`] : []),
    ...notHit.map(missedText),
  ]
  const count = `${countText(runs, 'run')} in ${(millis / 1000).toFixed(1)} s, for ${countText(calls.length, 'call')} of the clean run.`
  const lines = gaps.length === 0 ? [`${count} Every planned fault was tried.`] : [count, ...gaps]
  const timers = report.watchMillis === undefined ? [] : [timersText(report.watchMillis)]
  const unchecked = report.hasCheck || report.verdict === 'failed' ? [] : [NOT_CHECKED]
  return [...lines, ...timers, ...unchecked, rulesOffText(report.rulesOff) ?? []].flat().join('\n')
}

const LABEL_WIDTH = 9
const labelled = (label: string, lines: ReadonlyArray<string>): ReadonlyArray<string> =>
  lines.map((line, index) => (index === 0 ? label : '').padEnd(LABEL_WIDTH) + line)

const outputLines = ({ said, lastOutput = [] }: ReportedFinding): ReadonlyArray<string> =>
  said === undefined || lastOutput.includes(said) ? lastOutput : [said, ...lastOutput]

/** The details of a finding, below its sentence. */
export const findingLines = (finding: ReportedFinding): ReadonlyArray<string> => [
  `Harm:    ${rankText(finding)} (${finding.id})`,
  ...labelled('Check:', finding.checkOutput?.length === 0 ? ['It printed nothing.'] : (finding.checkOutput ?? [])),
  ...labelled('Output:', finding.checkOutput === undefined ? outputLines(finding) : []),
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

const CHECKED: Readonly<Record<Check, string>> = {
  resources: 'hsmlab found no loss',
  'some resources': 'hsmlab found no loss in the data that it could read',
  check: 'the check passed',
  recovery: 'the program worked again',
}

/** Says what was examined after a fault, as a sentence. */
export const checksText = (checks: ReadonlyArray<Check>): string =>
  checks.length === 0 ? '' : `Afterwards, ${andList(checks.map((check) => CHECKED[check]))}.`

/** Lists the failures that are no findings. Only the user's check can tell that there is no damage. */
export const allowedLines = ({ allowedFailures }: Report): ReadonlyArray<string> =>
  allowedFailures.map(({ test, checks, faults: [first, ...more] }) => {
    const others = more.length === 0 ? '' : `, and under ${countText(more.length, 'other fault')}`
    const how = checks.includes('check') && checks.includes('resources') ? 'fails without damage' : 'fails'
    return `${test === undefined ? 'The program' : plainLine(test)} ${how} when ${first}${others}. ${checksText(checks)}`
  })

export const POSSIBLE_TITLE =
  'Data loss is possible here. hsmlab cannot know whether the data was still needed, so let a --check decide:'

export const ALLOWED_TITLE = 'These failures are not findings, because a program may fail under such faults:'

export const reportText = (report: Report): string => {
  const numbered = report.findings.map((finding, index) => ({ finding, number: index + 1 }))
  const titled = (title: string, lines: ReadonlyArray<string>): ReadonlyArray<string> =>
    lines.length === 0 ? [] : [[title, ...lines].map(visible).join('\n   ')]
  return [
    ...[...Map.groupBy(numbered, ({ finding }) => finding.prefix).values()].flatMap(relatedText),
    ...titled(POSSIBLE_TITLE, report.possibleLosses),
    ...titled(ALLOWED_TITLE, allowedLines(report)),
    ...report.notes.map((note) => `Note: ${visible(note)}`),
    ...report.warnings.map((warning) => `Warning: ${warning}`),
    `${verdictText(report)}. ${coverageText(report)}\nPage: ${report.page}`,
  ].join('\n\n')
}
