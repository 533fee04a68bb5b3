import type { Json } from '@hsmlab/base'
import type { AuditRecord } from '@hsmlab/domain/hsm'
import type { KeyHistory } from '../key-history/history.ts'

/** The result of checking one file or folder. */
export type CheckResult = Readonly<{
  path: string
  sound: boolean
  /** Completes a sentence whose subject is the path. */
  message: string
  /** The number of resets before the checkpoint was signed. Missing if there was none. */
  resets?: number
  /** The proven record, for a proof from an HSM's log. */
  record?: AuditRecord
  /** The proven entry, for a proof from any other log. */
  entry?: Json
  /** The proven history, for a valid bundle. */
  history?: KeyHistory | undefined
  /** Set if a key history was checked with the key from its own file. That key could be forged together with the history. */
  ownKey?: string
}>
