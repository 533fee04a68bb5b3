import { isUsesLog } from '../logs/log-names.ts'
import type {
  KeyHistory,
  HistoryDependant,
  HistoryHsmKey,
  HistoryKmsKey,
  HistoryLine,
  HistoryTotal,
} from '../key-history/history.ts'
import { timeText } from './format.ts'

/** One section of a key history as a table of text, for the terminal and for the report. */

export type Table = Readonly<{
  title: string
  /** The text to show if there are no rows. */
  empty?: string
  columns: ReadonlyArray<string>
  rows: ReadonlyArray<ReadonlyArray<string>>
}>

const NAMESAKES_MAX = 5

const deletedText = (micros: number | undefined): string => (micros === undefined ? '' : `deleted ${timeText(micros)}`)

/** If records are missing, an empty table does not mean that nothing happened. */
const emptyText = (history: KeyHistory): string => {
  const isUncounted =
    history.keys[0]?.kind === 'hsm' && (history.usesCountedSinceMicros === null || isSessionKey(history))
  return isUncounted || lackTexts(history).length > 0 ? 'nothing in the records that there are' : 'nothing'
}

const isPublic = (key: HistoryHsmKey | HistoryKmsKey): boolean =>
  key.kind === 'hsm' && key.algorithm.endsWith('public key')

const isSessionKey = ({ keys: [key] }: KeyHistory): boolean => key?.kind === 'hsm' && key.algorithm === 'session key'

const listed = (...parts: ReadonlyArray<string>): string => parts.filter((part) => part !== '').join(', ')

const hsmKeySummary = (key: HistoryHsmKey): readonly [string, string] => {
  const { name, label, id, clusterId, algorithm, owner, sharedWith, attributes, hsms, deletedAtMicros } = key
  const nowhere = deletedAtMicros === undefined ? 'on no HSM' : ''
  return [
    `HSM key ${name}${label === '' ? '' : ` ${JSON.stringify(label)}`} in ${clusterId}`,
    listed(
      algorithm,
      id === '' ? '' : `id ${id}`,
      `owner ${owner}`,
      sharedWith.length === 0 ? '' : `shared with ${sharedWith.join(' and ')}`,
      attributes['CKA_EXTRACTABLE'] === true && !isPublic(key) ? 'extractable' : '',
      deletedText(deletedAtMicros),
      hsms.length === 0 ? nowhere : `on ${hsms.join(' ')}`,
    ),
  ]
}

const kmsKeySummary = ({
  name,
  aliases,
  spec,
  origin,
  state,
  grants,
  deletedAtMicros,
}: HistoryKmsKey): readonly [string, string] => [
  `KMS key ${name}`,
  listed(
    ...aliases,
    spec,
    `origin ${origin}`,
    deletedText(deletedAtMicros) || state,
    grants.length === 0 ? '' : `grants: ${grants.length}`,
  ),
]

/** The name of a key and a summary of its current state. */
export const keySummary = (key: HistoryHsmKey | HistoryKmsKey): readonly [string, string] =>
  key.kind === 'hsm' ? hsmKeySummary(key) : kmsKeySummary(key)

/** Shortens `arn:aws:sts::111122223333:assumed-role/billing/carol` to `111122223333:assumed-role/billing/carol`. */
const whoText = (by: string): string => by.replace(/^arn:[^:]*:(iam|sts)::/, '') || '-'

/** For a key pair, adds which of the two keys a line refers to. */
const whatOf = ({ keys }: KeyHistory): ((line: Pick<HistoryLine, 'key' | 'what'>) => string) => {
  const publicKeys = keys.filter(isPublic).map(({ name }) => name)
  const hasOthers = publicKeys.length < keys.length
  return ({ key, what }) => (hasOthers && publicKeys.includes(key) ? `${what} (public key)` : what)
}

export const lineTable = (history: KeyHistory, title: string, lines: ReadonlyArray<HistoryLine>): Table => {
  const what = whatOf(history)
  const rows = lines.map((line) => {
    const { atMicros, reference, by, through, count, detail } = line
    return [
      timeText(atMicros),
      reference,
      whoText(by),
      through,
      `${what(line)}${count > 1 ? ` ×${count}` : ''}`,
      detail,
    ]
  })
  return {
    title,
    empty: emptyText(history),
    columns: ['Time (UTC)', 'Reference', 'Who', 'Through', 'What', 'Detail'],
    rows,
  }
}

export const TOTAL_COLUMNS = ['Who', 'Through', 'What', 'Times', 'First', 'Last', 'Last reference'] as const

export const totalCells = (total: HistoryTotal, what = total.what): ReadonlyArray<string> => {
  const { by, through, count, firstMicros, lastMicros, reference, kind, detail } = total
  const why = kind === 'refusal' ? [detail] : []
  return [whoText(by), through, what, String(count), timeText(firstMicros), timeText(lastMicros), reference, ...why]
}

export const totalTable = (history: KeyHistory, kind: 'use' | 'refusal'): Table => {
  const what = whatOf(history)
  const rows = history.totals.filter((total) => total.kind === kind).map((total) => totalCells(total, what(total)))
  return kind === 'use'
    ? { title: 'Used', empty: emptyText(history), columns: TOTAL_COLUMNS, rows }
    : { title: 'Refused', empty: emptyText(history), columns: [...TOTAL_COLUMNS, 'Why'], rows }
}

export const changesOf = ({ lines }: KeyHistory): ReadonlyArray<HistoryLine> =>
  lines.filter(({ kind }) => kind === 'change' || kind === 'export')

/** If there is a KMS key, its state overrides that of its HSM key. Public keys are ignored, because they protect no data. */
const isGone = ({ keys }: KeyHistory): boolean =>
  (keys[0]?.kind === 'kms' ? keys.slice(0, 1) : keys).every(
    (key) => key.deletedAtMicros !== undefined || (keys.length > 1 && isPublic(key)),
  )

export const dependantTable = (history: KeyHistory, dependants: ReadonlyArray<HistoryDependant>): Table => ({
  empty: history.broken.length === 0 ? 'nothing' : emptyText(history),
  title: isGone(history) ? 'Lost with it' : 'Would be lost with it',
  columns: ['What', 'Name', 'Reference'],
  rows: dependants.map(({ kind, name, reference = '' }) => [kind, name, reference]),
})

export const periodText = ({ fromMicros, toMicros }: Pick<KeyHistory, 'fromMicros' | 'toMicros'>): string =>
  `From ${fromMicros === undefined || fromMicros === 0 ? 'the first record' : timeText(fromMicros)} until ${toMicros === undefined ? 'now' : timeText(toMicros)} (UTC)`

type Limits = Pick<KeyHistory, 'usesCountedSinceMicros' | 'gaps' | 'broken'>

export const countedText = ({ usesCountedSinceMicros: since, broken }: Limits): string => {
  if (broken.some(({ log }) => isUsesLog(log))) return 'Uses by PKCS#11 are not all known: their log cannot be read.'
  return since === null
    ? 'Uses by PKCS#11 are not on record in this data folder. They are counted from the first start of 0.3.0 or later.'
    : `Uses by PKCS#11 are counted since ${timeText(since)}, by the minute. This is beyond AWS: CloudHSM logs none.`
}

/** Warnings about gaps and unreadable logs. */
export const lackTexts = ({ gaps, broken }: Limits): ReadonlyArray<string> => [
  ...gaps.map(({ log, why, ...span }) => `INCOMPLETE: ${log} has lost records. ${periodText(span)}. ${why}`),
  ...broken.map(({ message }) => `INCOMPLETE: ${message}`),
]

export const notesOf = (history: KeyHistory): ReadonlyArray<string> => {
  const { keys, namesakes } = history
  const more = namesakes.length > NAMESAKES_MAX ? ` and ${namesakes.length - NAMESAKES_MAX} more` : ''
  return [
    ...(keys.some(({ kind }) => kind === 'hsm') ? [countedText(history)] : []),
    ...(namesakes.length === 0
      ? []
      : [`Other keys have or had this name: ${namesakes.slice(0, NAMESAKES_MAX).join(', ')}${more}`]),
    ...(isSessionKey(history) ? ['The uses of all session keys are counted together. See: hsmlab audit report'] : []),
    ...lackTexts(history),
  ]
}
