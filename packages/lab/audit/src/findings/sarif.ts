import { createHash } from 'node:crypto'
import { clockNotes } from '../format.ts'
import type { Finding, FindingsReport } from './finding.ts'
import { RULE_NAMES, RULES, type Severity } from './rules.ts'

/** GitHub ranks a rule by `security-severity`: from 7.0 as high, from 4.0 as medium. */
const RANKS: Readonly<Record<Severity, Readonly<{ level: string; score: string }>>> = {
  high: { level: 'error', score: '8.0' },
  medium: { level: 'warning', score: '5.0' },
  low: { level: 'note', score: '2.0' },
}

/** In a message, brackets denote a link and braces a placeholder (SARIF 2.1.0 §3.11.5, §3.11.6). */
const messageOf = (text: string) => ({ text: text.replaceAll(/[\\[\]]/g, '\\$&').replaceAll(/[{}]/g, '$&$&') })

type RuleAndSeverity = Pick<Finding, 'rule' | 'severity'>

/** GitHub gives each result the rank of its rule. So a finding with another severity than its rule gets a variant of that rule. */
const ruleIdOf = ({ rule, severity }: RuleAndSeverity): string =>
  severity === RULES[rule].severity ? rule : `${rule}.${severity}`

const ruleOf = ({ rule, severity }: RuleAndSeverity) => {
  const { title, source } = RULES[rule]
  const id = ruleIdOf({ rule, severity })
  return {
    id,
    name: id.replaceAll(/(?:^|[-.])(.)/g, (_, letter: string) => letter.toUpperCase()),
    shortDescription: { text: title },
    fullDescription: { text: `${title}. Source: ${source}.` },
    help: { text: `Each result says how to fix it. docs/appendix/findings.md of hsmlab explains the rule ${rule}.` },
    defaultConfiguration: { level: RANKS[severity].level },
    properties: { tags: ['security'], 'security-severity': RANKS[severity].score },
  }
}

const textOf = ({ message, who, evidence, mend: fix }: Finding): string =>
  [
    message,
    `Who: ${who}`,
    ...evidence.map(({ text, reference }) => `Evidence: ${text}${reference === undefined ? '' : ` (${reference})`}`),
    `Fix: ${fix.text}`,
    ...fix.commands,
    ...(fix.typed ?? []),
  ].join('\n')

/** Each CI run has new clusters, handles and ARNs, so the fingerprint of a finding uses its rule and name. */
const fingerprints = (): ((finding: Finding) => string) => {
  const seen = new Map<string, number>()
  return ({ rule, subject }) => {
    const name = `${rule}/${subject.kind === 'cluster' ? '' : subject.name}`
    const count = (seen.get(name) ?? 0) + 1
    seen.set(name, count)
    return `${createHash('sha256').update(name).digest('hex').slice(0, 16)}:${count}`
  }
}

/** `uri` is the file to which a code host attaches the findings. Code hosts do not show findings without a file. */
export type SarifOptions = Readonly<{ version: string; uri: string }>

/** The findings that are not accepted, as a log of SARIF 2.1.0. */
export const findingsSarif = (report: FindingsReport, { version, uri }: SarifOptions): object => {
  const { findings, notes, broken } = report
  const ranked = [...RULE_NAMES.map((rule) => ({ rule, severity: RULES[rule].severity })), ...findings]
  const rules = [...new Map(ranked.map((each) => [ruleIdOf(each), each])).values()].map(ruleOf)
  const fingerprintOf = fingerprints()
  const resultOf = (each: Finding) => ({
    ruleId: ruleIdOf(each),
    ruleIndex: rules.findIndex(({ id }) => id === ruleIdOf(each)),
    level: RANKS[each.severity].level,
    message: messageOf(textOf(each)),
    locations: [
      {
        physicalLocation: { artifactLocation: { uri }, region: { startLine: 1 } },
        logicalLocations: [{ name: each.subject.name, fullyQualifiedName: each.subject.id, kind: 'resource' }],
      },
    ],
    partialFingerprints: { primaryLocationLineHash: fingerprintOf(each) },
    properties: {
      id: each.id,
      references: each.evidence.flatMap(({ reference }) => reference ?? []),
      mend: each.mend,
      ...(each.discarded && { discarded: each.discarded }),
    },
  })
  const toolExecutionNotifications = [
    ...broken.map(({ log, message }) => ({ level: 'error', message: messageOf(`${log}: ${message}`) })),
    ...[...clockNotes(report), ...notes].map((note) => ({ level: 'note', message: messageOf(note) })),
  ]
  return {
    $schema: 'https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json',
    version: '2.1.0',
    runs: [
      {
        tool: { driver: { name: 'hsmlab', semanticVersion: version, rules } },
        invocations: [
          {
            executionSuccessful: broken.length === 0 && report.isIncomplete !== true && report.undecided === undefined,
            toolExecutionNotifications,
          },
        ],
        results: findings.map(resultOf),
      },
    ],
  }
}
