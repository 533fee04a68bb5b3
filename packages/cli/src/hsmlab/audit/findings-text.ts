import {
  brokenText,
  countText,
  type Evidence,
  type Finding,
  type FindingsReport,
  secondText,
  SEVERITIES,
  visible,
} from '@hsmlab/inspect'
import type { Colour } from '../colour.ts'

const evidenceText = ({ text, atMicros, reference }: Evidence): string =>
  [atMicros === undefined ? [] : secondText(atMicros), reference ?? [], text].flat().join('  ')

const headed = (heading: string, lines: ReadonlyArray<string>): ReadonlyArray<string> =>
  lines.map((line, index) => `  ${(index === 0 ? heading : '').padEnd(10)}${visible(line)}`)

const findingText = ({ id, severity, message, who, evidence, mend }: Finding, { bad, strong }: Colour): string =>
  [
    `${(severity === 'high' ? bad : strong)(severity.toUpperCase())}  ${id}`,
    `  ${visible(message)}`,
    ...headed('Who', [who]),
    ...headed('Evidence', evidence.map(evidenceText)),
    ...headed('Fix', [mend.text, ...mend.commands, ...(mend.typed ?? []).map((line) => `aws-cloudhsm > ${line}`)]),
  ].join('\n')

const summaryText = ({ findings, accepted, atMicros }: FindingsReport, isEarlier: boolean): string => {
  const counts = SEVERITIES.flatMap((severity) => {
    const { length } = findings.filter((each) => each.severity === severity)
    return length === 0 ? [] : [`${length} ${severity}`]
  })
  const when = isEarlier ? ` at ${secondText(atMicros)}` : ''
  const open =
    findings.length === 0
      ? `No findings${when}.`
      : `${countText(findings.length, 'finding')}${when}: ${counts.join(', ')}.`
  return accepted.length === 0 ? open : `${open} ${accepted.length} accepted.`
}

const hintsOf = ({ findings }: FindingsReport): ReadonlyArray<string> =>
  findings.some(({ mend }) => mend.commands.length > 0)
    ? [
        'Before a command: eval "$(hsmlab env)", and set PASSWORD for the user that it logs in, NEW_PASSWORD for a new one.',
      ]
    : []

/** Formats the findings as text, the most severe first. The last line has the totals. */
export const findingsText = (
  report: FindingsReport,
  { at, accepted = '' }: Readonly<{ at?: string; accepted?: string }>,
  colour: Colour,
): string => {
  const closing = [
    ...report.broken.map(brokenText),
    ...report.stale.map(({ line, pattern }) => `${accepted}:${line}: ${pattern} matches no finding. Remove the line.`),
    ...report.notes,
    ...hintsOf(report),
    summaryText(report, at !== undefined),
  ]
  return [...report.findings.map((each) => findingText(each, colour)), closing.map(visible).join('\n')].join('\n\n')
}
