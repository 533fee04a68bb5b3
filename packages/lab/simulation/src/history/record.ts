import type { HsmId } from '@hsmlab/domain'
import type { KeyView } from '@hsmlab/protocol'
import type { WorkStep } from './steps.ts'

export type Outcome =
  | Readonly<{ _tag: 'pending' }>
  | Readonly<{ _tag: 'ok' }>
  | Readonly<{ _tag: 'failed'; ckr: string; message: string; reasonCode?: string | undefined }>
  /** The step could not run: its key did not exist, or its program did not run. */
  | Readonly<{ _tag: 'skipped' }>
  /** The proxy died before it replied. */
  | Readonly<{ _tag: 'abandoned' }>

/** An operation, as its program saw it. Times are in milliseconds after the cluster was ready. */
export type WorkRecord = {
  readonly step: WorkStep
  /** Identifies the start of the proxy that handled the operation. */
  readonly incarnation: number
  /** The process of the program, which differs after each start. `undefined` if the program did not run. */
  readonly process: string | undefined
  readonly invokedAt: number
  /** All HSMs had the same keys when the operation began. Determined only for operations that test access to a key. */
  readonly isConverged: boolean
  returnedAt: number | undefined
  outcome: Outcome
  /** Durable length of each HSM's log at the time of the acknowledgement. */
  durableHeads: ReadonlyMap<string, number> | undefined
}

/** An acknowledged token key: its handle, or the handles of its public and private key. */
export type CreatedKey = Readonly<{ views: ReadonlyArray<KeyView> }>

/** An error that a program detected, such as a wrong signature or a handle that refers to the wrong key. */
export type Wrong = Readonly<{ step: number; what: string }>

/** A successful call with a key. Times are in milliseconds after the cluster was ready. */
export type KeyUse = Readonly<{
  step: WorkStep
  key: number
  invokedAt: number
  call: 'sign' | 'encrypt' | 'decrypt' | 'get' | 'wrap'
}>

/** The HSMs that an acknowledged change of a user has reached, according to its client. HSMs never replicate users. */
export type Reach = Readonly<{
  hsmIds: ReadonlyArray<HsmId>
  /** No other HSM existed, not even one that was still being created. Every later HSM must therefore have the change too. */
  isComplete: boolean
}>

/** All actions and results of the programs in one history. */
export type Journal = Readonly<{
  records: WorkRecord[]
  /** Indexed by the id of the step that created the key. */
  keys: Map<number, CreatedKey>
  /** The handles that each search found, indexed by its step id. */
  found: Map<number, ReadonlyArray<number>>
  /** Indexed by the id of the step that changed a user. A change with a warning has no entry. */
  reaches: Map<number, Reach>
  uses: KeyUse[]
  wrong: Wrong[]
}>

export const newJournal = (): Journal => ({
  records: [],
  keys: new Map(),
  found: new Map(),
  reaches: new Map(),
  uses: [],
  wrong: [],
})
