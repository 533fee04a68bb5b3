import {
  incompleteTexts,
  type Change,
  type Diff,
  type FieldChange,
  gapNotes,
  isoTimeText,
  type StatementChange,
} from '@hsmlab/audit'
import { visible } from '@hsmlab/base'
import { verbatim } from '../colour.ts'
import { futureNotes } from './moment-text.ts'

const SIGNS: Readonly<Record<Change['change'], string>> = { added: '+', removed: '-', changed: '~' }

const TITLES: Readonly<Record<Change['kind'], string>> = {
  cluster: 'Clusters',
  hsm: 'HSMs',
  user: 'Users',
  key: 'Keys',
  'key-store': 'Key stores',
  'kms-key': 'KMS keys',
  alias: 'Aliases',
  grant: 'Grants',
  bucket: 'Buckets',
}

export const valueText = (value: FieldChange['to']): string => {
  if (value === '') return '""'
  if (value === undefined) return 'none'
  return typeof value === 'object' ? `[${value.join(', ')}]` : String(value)
}

export const fieldText = ({ name, from, to }: FieldChange): string =>
  from === undefined && to === undefined ? `${name}: changed` : `${name}: ${valueText(from)} → ${valueText(to)}`

/** Lists the fields of an added or removed item. Empty fields, and values that the heading already shows, are omitted. */
export const summaryLines = ({ fields, name: known }: Pick<Change, 'fields' | 'name'>): ReadonlyArray<string> => {
  const flags = fields.filter(({ from, to }) => (to ?? from) === true).map(({ name }) => name)
  const values = fields.flatMap(({ name, from, to }) => {
    const value = to ?? from
    const isSilent = typeof value === 'boolean' || ['""', '[]', '0'].includes(valueText(value))
    return isSilent || name === 'policy-version' || (value === known && ['label', 'name'].includes(name))
      ? []
      : [`${name}: ${valueText(value)}`]
  })
  return [values, flags].filter(({ length }) => length > 0).map((parts) => parts.join(', '))
}

/** JSON on one line, with the spaces at which a terminal's layout can break it. */
const jsonText = (value: unknown): string =>
  value === undefined
    ? 'none'
    : JSON.stringify(value, undefined, 1).replaceAll(/(,?)\n */g, (_, comma: string) => comma && ', ')

const statementLines = ({ change, sid, members = [], from, to }: StatementChange): ReadonlyArray<string> => {
  const title = `${SIGNS[change]} statement${sid === undefined ? '' : ` ${jsonText(sid)}`}`
  if (change !== 'changed') return [`${title}: ${jsonText({ ...(to ?? from), Sid: undefined })}`]
  return [title, ...members.map((name) => `    ${name}: ${jsonText(from?.[name])} → ${jsonText(to?.[name])}`)]
}

/** A cluster without HSMs has no settings, which is no change of a setting that was empty. */
const isVisible = ({ name, from, to }: FieldChange): boolean =>
  !name.startsWith('mtls-') || ![from, to].every((value) => ['none', '[]'].includes(valueText(value)))

const changeLines = (each: Change): ReadonlyArray<string> => {
  const { change, id, name, fields, statements } = each
  const details = change === 'changed' ? fields.filter(isVisible).map(fieldText) : summaryLines(each)
  return [
    `  ${SIGNS[change]} ${id}${name === undefined ? '' : `  ${name}`}`,
    ...[...details, ...statements.flatMap(statementLines)].map((line) => `      ${line}`),
  ]
}

const titleOf = ({ kind, within }: Change): string =>
  within === undefined ? TITLES[kind] : `${TITLES[kind]} of ${within}`

/** Formats the changes grouped by kind and cluster, followed by their count. */
export const diffText = (
  { fromMicros, toMicros, changes, broken, gaps, uncompared = [] }: Diff,
  aheadMicros?: number,
): string => {
  const lines = changes.flatMap((each, index) => {
    const before = changes[index - 1]
    const isFirst = before === undefined || titleOf(before) !== titleOf(each)
    return [...(isFirst ? ['', titleOf(each)] : []), ...changeLines(each)]
  })
  const counts = Object.keys(SIGNS).map((kind) => `${changes.filter(({ change }) => change === kind).length} ${kind}`)
  const nothing = broken.length === 0 ? 'Nothing is different.' : 'Nothing is different in the logs that can be read.'
  return [
    `From ${fromMicros === 0 ? 'the beginning' : isoTimeText(fromMicros)} to ${isoTimeText(toMicros)}`,
    ...futureNotes({ atMicros: toMicros, aheadMicros }),
    ...lines.map((line) => verbatim(visible(line))),
    '',
    changes.length === 0 ? nothing : `${counts.join(', ')}.`,
    ...gapNotes({ gaps }),
    ...uncompared.map(
      (clusterId) =>
        `${clusterId}  NOT COMPARED: Its users and keys at FROM or TO are only in logs that cannot be read. Choose another time.`,
    ),
    ...incompleteTexts(broken),
  ].join('\n')
}
