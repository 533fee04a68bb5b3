import { RANKS, SYMPTOMS } from '@hsmlab/explore'
import { EXTENSION_TEXTS, WARNING_CONDITIONS } from '@hsmlab/profile'
import { markdownOf, markdownTable } from '../markdown.ts'
import { schemaAt, stepSchema } from '../scenario-schema.ts'

type Entry = readonly [name: string, ...texts: ReadonlyArray<string>]

const tableOf = (headings: ReadonlyArray<string>, entries: ReadonlyArray<Entry>): string =>
  markdownTable(
    headings,
    entries.map(([name, ...texts]) => [`\`${name}\``, ...texts.map(markdownOf)]),
  )

const faultEntries = (): ReadonlyArray<Entry> => {
  const fault = schemaAt(stepSchema('do', 'explore'), 'faults')
  const modes = [...(schemaAt(fault, 'mode').anyOf ?? []), { ...schemaAt(fault, 'outage'), const: 'outage' }]
  return modes.map(({ const: name = '', description = '' }) => [name, description])
}

export default (): string =>
  [
    '# Faults, ranks and warnings',
    'These tables belong to [`hsmlab chaos explore`](../explore/README.md) and [`hsmlab run --profile`](../explore/profile.md).',
    '## Faults',
    tableOf(['Name', 'Effect'], faultEntries()),
    '## Ranks',
    tableOf(
      ['Id begins with', 'Rank', 'Symptom'],
      Object.entries(SYMPTOMS).map(([kind, { ranks, meaning }]) => [
        kind,
        ranks.map((rank) => `${rank}, ${RANKS[rank]}`).join('; '),
        meaning,
      ]),
    ),
    '## Warnings of the profile',
    tableOf(['Rule', 'Condition'], Object.entries(WARNING_CONDITIONS)),
    '## Calls that work only in hsmlab',
    'Each subject has its own `not-on-aws` warning.',
    tableOf(
      ['Subject', 'Cause', 'On AWS'],
      Object.entries(EXTENSION_TEXTS).map(([name, texts]) => [name, ...texts]),
    ),
  ].join('\n\n')
