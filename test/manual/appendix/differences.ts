import { BY_SUBJECT, comparisonTable, markOf, MARKS } from '../differences.ts'

const INTRODUCTION = `# Differences that can change a result

Each row describes one behaviour of AWS, and how hsmlab compares. [Another page](same-behaviour.md) has the rows that do not change a result.

| Sign | Meaning |
| --- | --- |
| = | hsmlab behaves the same, as far as the source describes it |
| ≈ | a program normally sees the same behaviour, but hsmlab implements it differently or in part |
| ≠ | hsmlab behaves differently |
| ? | AWS does not document the behaviour, and the row gives hsmlab's choice |

| Mark | Meaning |
| --- | --- |
| Uncaught: cause | a program can pass in strict mode and fail on AWS. [The list of causes](../differences/rules.md#what-strict-mode-cannot-catch) says what to do |
| Rule: \`name\` | hsmlab follows AWS by default. With this rule off, it accepts the call, and the profile reports this name |
| Lenient: \`name\` | hsmlab follows AWS only in strict mode. Otherwise it accepts the call, and the profile reports this name |
| Stricter | hsmlab refuses or lacks something that AWS has |
| Neutral | the same calls succeed and fail |

Sources are page titles in AWS's guide for the service, unless the row names another document. "Measured" means
[a published measurement](../differences/README.md#measured-answers), on hsm2m.medium with Client SDK 5.18 unless the row says otherwise.
"AWS: unknown" marks a detail, such as an error code, that hsmlab had to choose.`

export default (): string =>
  [
    INTRODUCTION,
    ...Object.entries(BY_SUBJECT).flatMap(([subject, rows]) => [
      `## ${subject}`,
      ...Object.entries(MARKS).flatMap(([mark, heading]) => {
        const marked = rows
          .filter((row) => markOf(row) === mark)
          .map((row) => (row.topic === undefined ? row : { ...row, aws: `**${row.topic}:** ${row.aws}` }))
        return marked.length === 0 ? [] : [`### ${heading}`, comparisonTable(marked)]
      }),
    ]),
  ].join('\n\n')
