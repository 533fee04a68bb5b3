import {
  type AttributeChange,
  handleText,
  hexOf,
  type HsmKey,
  type HsmKeyEvent,
  labelOf,
  labelText,
} from '../keys/hsm-key.ts'
import type { Base64 } from '@hsmlab/event-sourcing'
import type { KeyIndex } from '../keys/key-index.ts'
import type { HistoryLine } from './history.ts'

type Description = Pick<HistoryLine, 'what' | 'detail'> & Partial<Pick<HistoryLine, 'kind'>>

const MADE = {
  generate: 'generated',
  import: 'imported',
  unwrap: 'unwrapped',
  derive: 'derived',
  copy: 'copied',
} as const

/** The handle of a key with its label. */
export const keyText = ({ hsmKey }: KeyIndex, clusterId: string, handle: number): string => {
  const key = hsmKey(clusterId, handle)
  const label = key === undefined ? '' : labelOf(key)
  if (label !== '') return `${handleText(handle)} ${JSON.stringify(label)}`
  return `${handleText(handle)}${key !== undefined && key.record === undefined ? ' (session key)' : ''}`
}

const valueText = (name: AttributeChange['name'], value: AttributeChange['to']): string => {
  if (typeof value !== 'string') return String(value ?? 'none')
  if (name === 'CKA_LABEL') return JSON.stringify(labelText(value as Base64))
  return name === 'CKA_ID' ? `0x${hexOf(value as Base64)}` : value
}

const changeText = ({ name, from, to }: AttributeChange): string =>
  `${name} from ${valueText(name, from)} to ${valueText(name, to)}`

const describe = (event: HsmKeyEvent, other: (handle: number) => string): Description => {
  switch (event._tag) {
    case 'Made': {
      const { how, through, record } = event
      const source = through === undefined ? [] : [`${how === 'unwrap' ? 'under' : 'from'} ${other(through)}`]
      const isExtractable = record?.mutable.CKA_EXTRACTABLE === true && record.fixed.CKA_CLASS !== 'CKO_PUBLIC_KEY'
      const as = record === undefined ? 'a session key' : JSON.stringify(labelText(record.mutable.CKA_LABEL))
      return { what: MADE[how], detail: [`as ${as}`, ...source, ...(isExtractable ? ['extractable'] : [])].join(', ') }
    }
    case 'Kept':
      return { what: 'changed', detail: 'from a session key to a token key' }
    case 'Replicated':
      return { what: 'replicated', detail: '' }
    case 'Restored':
      return { what: 'restored', detail: `from ${event.backupId}` }
    case 'Changed':
      return { what: 'changed', detail: event.changes.map(changeText).join(', ') || 'to the values that it had' }
    case 'Shared': {
      const what = event.shares.some(({ isShared }) => isShared) ? 'shared' : 'unshared'
      return { what, detail: `with ${event.shares.map(({ username }) => username).join(', ')}` }
    }
    case 'Wrapped':
      return { kind: 'export', what: 'exported', detail: `wrapped under ${other(event.under)}` }
    case 'WrappedOther':
      return { kind: 'export', what: 'wrapped another key', detail: other(event.handle) }
    case 'Copied':
      return { what: 'copied', detail: `to ${other(event.handle)}` }
    case 'Deleted':
      return { what: 'deleted', detail: '' }
    case 'Zeroized':
      return { what: 'erased', detail: 'the HSM was zeroized' }
  }
}

/** The history lines of these keys from the HSM logs. A record about both halves of a pair becomes one line. */
export const hsmLines = (index: KeyIndex, keys: ReadonlyArray<HsmKey>): ReadonlyArray<HistoryLine> => {
  const lines = new Map<string, HistoryLine>()
  for (const { clusterId, handle, steps } of keys) {
    for (const { atMicros, reference, hsmId: through, by = '', event } of steps) {
      const description = describe(event, (each) => keyText(index, clusterId, each))
      const line = {
        atMicros,
        reference,
        kind: 'change',
        key: handleText(handle),
        by,
        through,
        ...description,
      } as const
      if (!lines.has(`${reference} ${description.what}`))
        lines.set(`${reference} ${description.what}`, { ...line, count: 1 })
    }
  }
  return [...lines.values()]
}
