import {
  incompleteTexts,
  clockNotes,
  type Evidence,
  type Finding,
  type FindingGroup,
  findingGroups,
  type FindingsReport,
  groupTexts,
  listText,
  secondText,
  SEVERITIES,
  subjectNamer,
  unlessBackup,
} from '@hsmlab/audit'
import { countText, visible } from '@hsmlab/base'
import { type Colour, verbatim } from '../colour.ts'
import { COMMAND_MARK } from '../layout/wrap-line.ts'
import { textTable } from '../table.ts'

type NameOf = (finding: Finding) => string

/** Of a larger group, only some examples are printed. */
const GROUP_MAX = 10
const EXAMPLES = 3

const evidenceText = ({ text, atMicros, reference }: Evidence): string =>
  [atMicros === undefined ? [] : secondText(atMicros), reference ?? [], text].flat().join('  ')

const headed = (heading: string, lines: ReadonlyArray<string>): ReadonlyArray<string> =>
  lines.filter((line) => line !== '').map((line, index) => `${(index === 0 ? heading : '').padEnd(10)}${line}`)

const indented = (indent: string, lines: ReadonlyArray<string>): ReadonlyArray<string> =>
  lines.filter((line) => line !== '').map((line) => indent + visible(line))

const severityText = ({ severity }: Finding, { bad, strong }: Colour): string =>
  (severity === 'high' ? bad : strong)(severity.toUpperCase())

const overviewRow = (group: FindingGroup, nameOf: NameOf, colour: Colour): ReadonlyArray<string> => [
  severityText(group[0], colour),
  group[0].rule,
  String(group.length),
  listText(group.map(nameOf)),
]

/** Prints the text that all findings of a group share once, and then the rest of each finding. */
const groupText = (group: FindingGroup, nameOf: NameOf, colour: Colour, isWhole: boolean): string => {
  const shown = isWhole || group.length <= GROUP_MAX ? group : group.slice(0, EXAMPLES)
  const [first] = group
  const { shared, ownOf } = groupTexts(group)
  const findingLines = (each: Finding): ReadonlyArray<string> => {
    const { id, evidence, mend } = each
    const own = ownOf(each)
    return [
      verbatim(`  ${colour.strong(visible(nameOf(each)))}  ${colour.faint(visible(id))}`),
      ...indented('    ', [
        verbatim(own.message),
        ...headed('Who', [own.who]),
        ...headed('Evidence', evidence.map(evidenceText).map(verbatim)),
        ...headed('Fix', [own.fix]),
        ...headed(
          'Run',
          [...mend.commands, ...(mend.typed ?? []).map((line) => `aws-cloudhsm > ${line}`)].map(
            (line) => COMMAND_MARK + line,
          ),
        ),
      ]),
    ]
  }
  return [
    `${severityText(first, colour)}  ${first.rule}: ${first.title}`,
    ...indented('  ', [verbatim(shared.message), ...headed('Who', [shared.who]), ...headed('Fix', [shared.fix])]),
    ...shown.flatMap(findingLines),
    ...(shown === group ? [] : [`  And ${group.length - EXAMPLES} more. To list them, add --all.`]),
  ].join('\n')
}

const summaryText = ({ findings, accepted, atMicros, undecided }: FindingsReport, isEarlier: boolean): string => {
  const counts = SEVERITIES.flatMap((severity) => {
    const { length } = findings.filter((each) => each.severity === severity)
    return length === 0 ? [] : [`${length} ${severity}`]
  })
  const when = isEarlier ? ` at ${secondText(atMicros)}` : ''
  const open =
    findings.length === 0
      ? `No findings${when}${undecided === undefined ? '' : ', but evidence is missing'}.`
      : `${countText(findings.length, 'finding')}${when}: ${counts.join(', ')}.`
  return accepted.length === 0 ? open : `${open} ${accepted.length} accepted.`
}

const hintsOf = ({ findings }: FindingsReport): ReadonlyArray<string> =>
  findings.some(({ mend }) => mend.commands.length > 0)
    ? [
        `${unlessBackup('Before a command: eval "$(hsmlab env)"', 'Run the commands on the instance of this backup')}, and set PASSWORD for the user that it logs in, NEW_PASSWORD for a new one.`,
      ]
    : []

/** Formats an overview, and then the findings by rule, the most severe first. The last line repeats the totals. */
export const findingsText = (
  report: FindingsReport,
  { at, accepted = '', all = false }: Readonly<{ at?: string; accepted?: string; all?: boolean }>,
  colour: Colour,
): string => {
  const [groups, nameOf] = [findingGroups(report.findings), subjectNamer(report)]
  const summary = summaryText(report, at !== undefined)
  const closing = [
    ...incompleteTexts(report.broken),
    ...report.stale.map(({ line, pattern }) => `${accepted}:${line}: ${pattern} matches no finding. Remove the line.`),
    ...report.notes,
    ...hintsOf(report),
    summary,
  ]
  if (groups.length === 0) return [...clockNotes(report), ...closing].map(visible).join('\n')
  const incomplete =
    report.broken.length === 0
      ? []
      : ['Some logs cannot be read, so findings may be missing. The last lines name them.']
  const rows = groups.map((group) => overviewRow(group, nameOf, colour))
  return [
    [summary, textTable(rows, '  '), ...incomplete, ...clockNotes(report)].join('\n'),
    ...groups.map((group) => groupText(group, nameOf, colour, all)),
    closing.map(visible).join('\n'),
  ].join('\n\n')
}
