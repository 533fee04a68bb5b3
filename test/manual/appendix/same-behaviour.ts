import { BY_SUBJECT, comparisonTable, markOf } from '../differences.ts'

const INTRODUCTION = `# Same or undocumented behaviour

In these rows, hsmlab follows AWS, differs harmlessly, or had to choose. [The list of differences](differences.md) explains the signs.`

export default (): string =>
  [
    INTRODUCTION,
    ...Object.entries(BY_SUBJECT).flatMap(([subject, rows]) => {
      const unmarked = rows.filter((row) => markOf(row) === undefined)
      return [
        `## ${subject}`,
        ...[...Map.groupBy(unmarked, ({ topic }) => topic)].flatMap(([topic = subject, group]) => [
          ...(topic === subject ? [] : [`### ${topic}`]),
          comparisonTable(group),
        ]),
      ]
    }),
  ].join('\n\n')
