import type { KeyEntry } from '../sync/entry.ts'
import type { HsmEvent } from './messages.ts'

/** The entries that an event stores for the handles that it affects. */
export const entriesIn = (event: HsmEvent): ReadonlyArray<KeyEntry> => {
  if ('record' in event) return [event.record]
  if ('tombstone' in event) return [event.tombstone]
  return 'publicRecord' in event ? [event.publicRecord, event.privateRecord] : []
}
