import type { AuditRecord } from '@hsmlab/domain/hsm'
import type { Json } from '@hsmlab/event-sourcing'

/** What came of one file or folder. */
export type Checked = Readonly<{
  path: string
  sound: boolean
  /** Ends the sentence that the path begins. */
  message: string
  /** What a proof of an HSM's log proves. */
  record?: AuditRecord
  /** What a proof of another log proves. */
  entry?: Json
  /** A story was checked with this key from its own file. The key may be forged together with the story. */
  ownKey?: string
}>
