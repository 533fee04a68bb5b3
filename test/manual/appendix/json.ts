import { read } from '../../support/repository.ts'

const INTRODUCTION = `# JSON members and CSV columns

These members were recorded from the \`--json\` output and the files of sample commands. Other situations can add members, and an absent value is
left out. \`[]\` stands for each item of an array. Members whose names end in \`Micros\` are in microseconds, and times count from 1970.
[Events](events.md) have their own page.`

type Fact = Readonly<{ subject: string; detail: ReadonlyArray<string> }>

const factsOf = (kind: string): ReadonlyArray<Fact> =>
  read('test/released/offered.txt')
    .split('\n')
    .map((line) => line.split('\t'))
    .flatMap(([first, subject = '', ...detail]) => (first === kind ? { subject, detail } : []))

/** Lists each object with its members. */
const membersText = (facts: ReadonlyArray<Fact>): string => {
  const members = facts.flatMap(({ detail: [path = '', type] }) => {
    const [, parent, name] = /^(.*)\.([^.]*[^.\]])$/.exec(path) ?? []
    return name === undefined ? [] : { parent: parent || '.', text: `\`${name}\` ${type}` }
  })
  return [...Map.groupBy(members, ({ parent }) => parent)]
    .map(([parent, own]) => `- **\`${parent}\`**: ${own.map(({ text }) => text).join(', ')}`)
    .join('\n')
}

const jsonSections = (): ReadonlyArray<string> =>
  [...Map.groupBy(factsOf('json'), ({ subject }) => subject)]
    .map(([subject, facts]) => [subject, membersText(facts)] as const)
    .filter(([subject, members]) => members !== '' && !/^(?:hsmlab events|cloudhsm-cli)/.test(subject))
    .map(([subject, members]) => `## ${subject}\n\n${members}`)

const csvSections = (): ReadonlyArray<string> => {
  const columns = factsOf('csv').toSorted((a, b) => a.subject.localeCompare(b.subject, 'en', { numeric: true }))
  return [...Map.groupBy(columns, ({ subject }) => subject.replace(/ column \d+$/, ''))].map(
    ([file, facts]) => `## ${file}\n\nColumns: ${facts.map(({ detail }) => detail.join(' ')).join(', ')}.`,
  )
}

export default (): string => [INTRODUCTION, ...jsonSections(), ...csvSections()].join('\n\n')
