import type { Base64 } from '@hsmlab/base'
import type { HsmEvent, KeyRecord } from '@hsmlab/domain/hsm'

const NOTHING = '' as Base64

/** Returns the same object for equal key records, regardless of which HSM recorded them. */
export type ShareRecord = (record: KeyRecord) => KeyRecord

/** Sealed bytes are dropped, because readers of the log cannot decrypt them. */
export const shareRecords = (): ShareRecord => {
  const known = new Map<string, KeyRecord>()
  return (record) => {
    // The MAC covers all other fields.
    const name = `${record.handle} ${record.mac}`
    return known.getOrInsertComputed(name, () => ({ ...record, sealed: NOTHING, mac: NOTHING }))
  }
}

/** The event with shared key records. */
export const withSharedRecords = (event: HsmEvent, share: ShareRecord): HsmEvent => {
  switch (event.type) {
    case 'KeyGenerated':
    case 'KeyCreated':
    case 'KeyInserted':
    case 'KeyChanged':
      return { ...event, record: share(event.record) }
    case 'KeyPairGenerated':
      return { ...event, publicRecord: share(event.publicRecord), privateRecord: share(event.privateRecord) }
    default:
      return event
  }
}
