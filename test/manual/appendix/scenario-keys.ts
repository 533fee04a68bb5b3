import { markdownOf, markdownTable } from '../markdown.ts'
import { SCENARIO, type Schema, schemaAt, STEP, stepSchema } from '../scenario-schema.ts'

const LISTED_VALUES_MAX = 8

const codes = (words: ReadonlyArray<string>): string => words.map((word) => `\`${word}\``).join(', ')

const keysOf = ({ properties = {}, required = [] }: Schema) =>
  Object.entries(properties).map(([key, schema]) => ({
    key,
    schema,
    label: required.includes(key) ? `**\`${key}\`**` : `\`${key}\``,
  }))

/** Lists an object's keys, without those that every step has. */
const keyList = (schema: Schema): string =>
  keysOf(schema)
    .flatMap(({ key, schema: own, label }) => (own === true && key !== 'expect' ? [] : [label]))
    .join(', ')

const valueOf = (schema: Schema): string => {
  if (schema.items !== undefined) return ['a list', keyList(schema.items)].filter(Boolean).join(' of ')
  if (schema.enum !== undefined && schema.enum.length <= LISTED_VALUES_MAX) return codes(schema.enum)
  return keyList(schema) || markdownOf(schema.title ?? '')
}

const keyTable = (parent: Schema): string =>
  markdownTable(
    ['Key', 'Meaning', 'Value'],
    keysOf(parent).flatMap(({ label, schema }) =>
      schema === true ? [] : [[label, markdownOf(schema.description ?? ''), valueOf(schema)]],
    ),
  )

const choicesOf = ({ anyOf = [] }: Schema) =>
  anyOf.map(({ const: word = '', description = '' }) => ({ word, cells: [codes([word]), markdownOf(description)] }))

export default (): string =>
  [
    '# Scenario keys',
    'These are the keys of `hsmlab chaos schema`. Required keys are bold. [Write a scenario](../chaos/write-scenarios.md) has examples.',
    keyTable(SCENARIO),
    ...[['setup'], ['setup', 'keys'], ['program'], ['program', 'ready'], ['incident'], ['load']].flatMap((path) => [
      `## \`${path.join('.')}\``,
      keyTable(schemaAt(SCENARIO, ...path)),
    ]),
    '### Kinds of clients',
    markdownTable(
      ['Kind', 'One call'],
      choicesOf(schemaAt(SCENARIO, 'load', 'kind')).map(({ cells }) => cells),
    ),
    '## `timeline`',
    'The [catalogue](faults.md) has the keys of each fault.',
    keyTable(STEP),
    '### Actions',
    markdownTable(
      ['`do`', 'Effect', 'Keys'],
      choicesOf(schemaAt(STEP, 'do')).map(({ word, cells }) => [...cells, keyList(stepSchema('do', word))]),
    ),
    '### Random steps',
    keyTable(stepSchema('random')),
    '## `assertions`',
    'Each entry has one of these keys. `of` names a client, and `from` and `to` select the calls in progress during that time.',
    keyTable(schemaAt(SCENARIO, 'assertions')),
  ].join('\n\n')
