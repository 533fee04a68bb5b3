import type { ClusterClient, ClusterKey, Application, KeyFunction, NeedsWatch } from '@hsmlab/client'
import type { CallResult } from '../call-result.ts'
import type {
  CipherOperation,
  DigestOperation,
  EncryptOperation,
  SignOperation,
  VerifyOperation,
} from '../operations/operation.ts'
import type { CryptokiSettings } from '../settings.ts'
import type { KeyObject, KnownObject, ObjectTable } from './object-table.ts'

/**
 * An active search: the matches of the HSMs, and the number already returned. An object gets its handle when it is
 * returned.
 */
export type Find = {
  readonly keys: ReadonlyArray<ClusterKey>
  readonly finds: (object: KnownObject) => boolean
  next: number
  /** The search has reported a lost login. A new search may replace it, because bindings skip C_FindObjectsFinal after an error. */
  hasFailed?: true
}

/** The operations that a session can have active, one of each kind. */
export type Operations = {
  find: Find | undefined
  digest: DigestOperation | undefined
  sign: SignOperation | undefined
  verify: VerifyOperation | undefined
  encrypt: EncryptOperation | undefined
  decrypt: CipherOperation | undefined
}

export const noOperations = (): Operations => ({
  find: undefined,
  digest: undefined,
  sign: undefined,
  verify: undefined,
  encrypt: undefined,
  decrypt: undefined,
})

/** Receives each result of an operation with a key, to count the use. `isPart` is true for an Update call. */
export type KeyUse = (answer: CallResult<unknown>, isPart?: boolean) => void

export type Session = {
  readonly handle: number
  readonly token: Token
  readonly readWrite: boolean
  operations: Operations
  /** The use counter of the most recently started operation of each kind. */
  readonly uses: Partial<Record<keyof Operations, KeyUse>>
  /** The key of the most recently started operation of each kind. */
  readonly keys: Partial<Record<KeyFunction, KeyObject | undefined>>
  /** The same for its mechanism. */
  readonly mechanisms: Partial<Record<string, number>>
  /** The next operation continues a message whose use is counted already. */
  isLaterPart: boolean
  madeSessionKeys: boolean
  /** True while a call runs. The session's other calls wait in FIFO order. */
  running: boolean
  readonly waiting: Array<() => void>
}

/** One program's view of a slot: its application on the cluster, its sessions and its handles. */
export type Token = {
  readonly slotId: number
  readonly client: ClusterClient
  /** The settings for this cluster. */
  readonly settings: CryptokiSettings
  readonly application: Application
  readonly needs: NeedsWatch | undefined
  readonly objects: ObjectTable
  readonly sessions: Map<number, Session>
  /** The queue that serializes the logins and logouts of all the token's sessions. */
  loginTurn: Promise<unknown>
  /** A fault has ended the login, and the program has not logged in or out since. Its keys must not seem to be missing. */
  hasLostLogin: boolean
}
