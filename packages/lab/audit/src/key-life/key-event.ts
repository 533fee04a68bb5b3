import type { Tagged } from '@hsmlab/base'
import type { KeyHandle } from '@hsmlab/domain'
import {
  type HsmFact,
  type KeyOrigin,
  type KeyRecord,
  type KeySource,
  latestStamp,
  readSuperseded,
} from '@hsmlab/domain/hsm'
import { hexOf, labelText } from '../keys/hsm-key.ts'

/** The attributes and shares that one change set, and its stamp. */
export type StampedKeyChange = Readonly<{
  stamp: string
  attributes: ReadonlyArray<string>
  /** The new value of each attribute, as text. */
  values: ReadonlyArray<string>
  shares: ReadonlyArray<Readonly<{ username: string; isShared: boolean }>>
}>

type KeyChange = Readonly<{
  /** `undefined` if the change turned a session key into a token key. */
  change: StampedKeyChange | undefined
  /** Attributes and shares of concurrent changes that this change overrode. */
  superseded: ReadonlyArray<string>
}>

/** An event of a key on one HSM, without the sealed bytes. */
export type KeyEvent =
  | Tagged<'Generated', { owner: string; otherHalf?: KeyHandle }>
  | Tagged<'Created', { owner: string; origin: KeyOrigin }>
  | Tagged<'SessionKeyGenerated', { isHalfOfPair: boolean }>
  | Tagged<'SessionKeyCreated', { origin: KeyOrigin }>
  | Tagged<'SessionKeyDestroyed'>
  | Tagged<'Wrapped', { under: KeyHandle }>
  /** A client read the masked object, to insert it into other HSMs. */
  | Tagged<'CopiedOut'>
  | Tagged<'Inserted', { source: KeySource; generation: number; superseded: ReadonlyArray<string> }>
  | Tagged<'AttributesChanged', KeyChange>
  | Tagged<'SharesChanged', KeyChange>
  | Tagged<'Deleted', { source: KeySource; generation: number }>
  | Tagged<'CertificateStored', { source: KeySource; changed: string }>
  | Tagged<'CertificateDeleted', { source: KeySource }>
  | Tagged<'HsmZeroized'>

const valueText = ({ mutable }: KeyRecord, name: string): string => {
  if (name === 'CKA_LABEL') return `"${labelText(mutable.CKA_LABEL)}"`
  return name === 'CKA_ID' ? `0x${hexOf(mutable.CKA_ID)}` : String(mutable[name as keyof typeof mutable])
}

const latestChange = (record: KeyRecord): StampedKeyChange | undefined => {
  const stamp = latestStamp(record)
  if (stamp === undefined) return undefined
  const attributes = Object.keys(record.stamps).filter((name) => record.stamps[name] === stamp)
  return {
    stamp,
    attributes,
    values: attributes.map((name) => valueText(record, name)),
    shares: Object.entries(record.shares)
      .filter(([, share]) => share.stamp === stamp)
      .map(([username, { shared }]) => ({ username, isShared: shared })),
  }
}

/** Converts a record of an HSM's log to an event of the key `handle`. `undefined` if the record is not about that key. */
export const keyEventOf = ({ event }: Pick<HsmFact, 'event'>, handle: KeyHandle): KeyEvent | undefined => {
  switch (event.type) {
    case 'KeyGenerated':
      return event.record.handle === handle ? { _tag: 'Generated', owner: event.record.owner } : undefined
    case 'KeyPairGenerated': {
      const { publicRecord, privateRecord } = event
      if (publicRecord.handle !== handle && privateRecord.handle !== handle) return undefined
      const otherHalf = publicRecord.handle === handle ? privateRecord.handle : publicRecord.handle
      return { _tag: 'Generated', owner: publicRecord.owner, otherHalf }
    }
    case 'KeyCreated':
      if (event.record.handle !== handle) return undefined
      return { _tag: 'Created', owner: event.record.owner, origin: event.origin }
    case 'SessionKeyGenerated':
      return event.handle === handle ? { _tag: 'SessionKeyGenerated', isHalfOfPair: false } : undefined
    case 'SessionKeyPairGenerated':
      if (event.publicHandle !== handle && event.privateHandle !== handle) return undefined
      return { _tag: 'SessionKeyGenerated', isHalfOfPair: true }
    case 'SessionKeyCreated':
      return event.handle === handle ? { _tag: 'SessionKeyCreated', origin: event.origin } : undefined
    case 'SessionKeyDestroyed':
      return event.handle === handle ? { _tag: 'SessionKeyDestroyed' } : undefined
    case 'KeyWrapped':
      return event.handle === handle ? { _tag: 'Wrapped', under: event.through } : undefined
    case 'KeyExtracted':
      return event.handle === handle ? { _tag: 'CopiedOut' } : undefined
    case 'KeyInserted': {
      const { record, source, superseded } = event
      return record.handle === handle
        ? { _tag: 'Inserted', source, generation: record.generation, superseded: superseded.map(readSuperseded) }
        : undefined
    }
    case 'KeyChanged': {
      if (event.record.handle !== handle) return undefined
      const _tag = event.what === 'share' ? 'SharesChanged' : 'AttributesChanged'
      return { _tag, change: latestChange(event.record), superseded: event.superseded.map(readSuperseded) }
    }
    case 'KeyDeleted': {
      const { tombstone, source } = event
      return tombstone.handle === handle ? { _tag: 'Deleted', source, generation: tombstone.generation } : undefined
    }
    case 'CertificateStored': {
      const { record, source } = event
      return record.handle === handle ? { _tag: 'CertificateStored', source, changed: record.changed } : undefined
    }
    case 'CertificateDeleted':
      return event.tombstone.handle === handle ? { _tag: 'CertificateDeleted', source: event.source } : undefined
    case 'HsmZeroized':
      return { _tag: 'HsmZeroized' }
    default:
      return undefined
  }
}
