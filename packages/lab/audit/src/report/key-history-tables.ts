import type { Action } from '../actions/action.ts'
import { timeText } from '../format.ts'
import type { KeyHistory, HistoryDependant, HistoryHsmKey, HistoryKmsKey } from '../key-history/history.ts'
import { extractableText, quorumText } from '../key-history/protection.ts'
import { settingFailureOf } from '../keys/settings.ts'
import { clusterColumns, countedText, emptyText, lackTexts, type Table, timeNotes, type View } from './action-tables.ts'

/** The parts of a key history as text, for the terminal and for the report. */

const NAMESAKES_MAX = 5

const deletedText = (micros: number | undefined): string => (micros === undefined ? '' : `deleted ${timeText(micros)}`)

const emptyTextOf = (history: KeyHistory): string =>
  emptyText(
    history,
    history.keys[0]?.kind === 'hsm' && (history.usesCountedSinceMicros === null || isSessionKey(history)),
  )

const isPublic = (key: HistoryHsmKey | HistoryKmsKey): boolean =>
  key.kind === 'hsm' && key.algorithm.endsWith('public key')

const isSessionKey = ({ keys: [key] }: KeyHistory): boolean => key?.kind === 'hsm' && key.algorithm === 'session key'

const listed = (...parts: ReadonlyArray<string>): string => parts.filter((part) => part !== '').join(', ')

const hsmKeySummary = (key: HistoryHsmKey): readonly [string, string] => {
  const { name, label, id, clusterId, algorithm, owner, sharedWith, hsms, deletedAtMicros } = key
  const nowhere = deletedAtMicros === undefined ? 'on no HSM' : ''
  return [
    `HSM key ${name}${label === '' ? '' : ` ${JSON.stringify(label)}`} in ${clusterId}`,
    listed(
      algorithm,
      id === '' ? '' : `id ${id}`,
      `owner ${owner}`,
      sharedWith.length === 0 ? '' : `shared with ${sharedWith.join(' and ')}`,
      extractableText(key),
      quorumText(key),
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

/** For a key pair, adds which of the two keys an action refers to. */
export const whatOf = (keys: KeyHistory['keys']): ((action: Pick<Action, 'key' | 'what'>) => string) => {
  const publicKeys = keys.filter(isPublic).map(({ name }) => name)
  const hasOthers = publicKeys.length < keys.length
  return ({ key, what }) => (hasOthers && publicKeys.includes(key) ? `${what} (public key)` : what)
}

/** How the tables of a key's history are laid out. */
export const keyView = (history: KeyHistory): View<Omit<Action, 'atMicros'>> => ({
  empty: emptyTextOf(history),
  what: whatOf(history.keys),
  columns: clusterColumns(history.lines),
})

/** If there is a KMS key, its state overrides that of its HSM key. Public keys are ignored, because they protect no data. */
export const isGone = ({ keys }: Pick<KeyHistory, 'keys'>): boolean =>
  (keys[0]?.kind === 'kms' ? keys.slice(0, 1) : keys).every(
    (key) => key.deletedAtMicros !== undefined || (keys.length > 1 && isPublic(key)),
  )

export const dependantTable = (history: KeyHistory, dependants: ReadonlyArray<HistoryDependant>): Table => ({
  empty: history.broken.length === 0 ? 'nothing' : emptyTextOf(history),
  title: 'Depends on it',
  columns: ['What', 'Name', 'Without the key', 'Reference'],
  rows: dependants.map(({ kind, name, reference = '' }) => [
    kind,
    name,
    settingFailureOf({ kind }) ??
      `${kind === 'wrapped key' ? 'its wrapped copy ' : ''}${isGone(history) ? 'is lost' : 'would be lost'}`,
    reference,
  ]),
})

export const notesOf = (history: KeyHistory): ReadonlyArray<string> => {
  const { keys, namesakes, askedDependant } = history
  const more = namesakes.length > NAMESAKES_MAX ? ` and ${namesakes.length - NAMESAKES_MAX} more` : ''
  return [
    ...(askedDependant === undefined ? [] : [`${askedDependant} depends on this key.`]),
    ...timeNotes(history, history.lines),
    ...(keys.some(({ kind }) => kind === 'hsm') ? [countedText(history)] : []),
    ...(namesakes.length === 0
      ? []
      : [`Other keys have or had this name: ${namesakes.slice(0, NAMESAKES_MAX).join(', ')}${more}`]),
    ...(isSessionKey(history) ? ['The uses of all session keys are counted together. See: hsmlab audit report'] : []),
    ...lackTexts(history),
  ]
}
