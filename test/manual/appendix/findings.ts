import { RULES } from '../../../packages/lab/audit/src/findings/rules.ts'
import { markdownOf, markdownTable } from '../markdown.ts'

const INTRODUCTION = `# Rules of findings

[\`hsmlab audit findings\`](../audit/findings.md) applies these rules. Each heading is the source of the rules below it.`

/** The rules of one paper share a section, in which each has its number. */
const NUMBERED = /^(Rule \d+) of /

export default (): string => {
  const bySource = Map.groupBy(Object.entries(RULES), ([, { source }]) => source.replace(NUMBERED, ''))
  const sections = [...bySource].flatMap(([heading, rules]) => [
    `## ${heading}`,
    markdownTable(
      ['Rule', 'Severity', 'Finds'],
      rules.map(([name, { severity, finds, source }]) => [
        [`\`${name}\``, ...(NUMBERED.exec(source)?.slice(1) ?? [])].join(', '),
        severity,
        markdownOf(finds),
      ]),
    ),
  ])
  return [INTRODUCTION, ...sections].join('\n\n')
}
