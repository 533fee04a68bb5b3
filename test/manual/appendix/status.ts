import { ComponentState, WARNING_KINDS } from '@hsmlab/operator-api'
import { markdownOf, markdownTable } from '../markdown.ts'

const tableOf = (heading: string, meanings: Readonly<Record<string, string>>): string =>
  markdownTable(
    [heading, 'Meaning'],
    Object.entries(meanings).map(([name, meaning]) => [`\`${name}\``, markdownOf(meaning)]),
  )

export default (): string =>
  [
    '# States and warnings of hsmlab status',
    'These are the names in the JSON of [`hsmlab status`](../chaos/status.md).',
    '## States',
    tableOf('State', ComponentState.keys),
    '## Warnings',
    tableOf('Kind', WARNING_KINDS),
  ].join('\n\n')
