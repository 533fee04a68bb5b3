import type { ClusterClient, Application } from '@hsmlab/client'
import type { Answer } from '../answer.ts'
import type {
  CipherOperation,
  DigestOperation,
  EncryptOperation,
  SignOperation,
  VerifyOperation,
} from '../operations/operation.ts'
import type { KeyView } from '@hsmlab/protocol'
import type { CryptokiSettings } from '../settings.ts'
import type { KnownObject, ObjectTable } from './object-table.ts'

/**
 * An active search: the matches of the HSMs, and the number already returned. An object gets its handle when it is
 * returned.
 */
export type Find = {
  readonly keys: ReadonlyArray<KeyView>
  readonly finds: (object: KnownObject) => boolean
  next: number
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

/** Gets each answer of an operation with a key, to count its use. `isPart`: the answer to an Update call. */
export type KeyUse = (answer: Answer<unknown>, isPart?: boolean) => void

export type Session = {
  readonly handle: number
  readonly token: Token
  readonly readWrite: boolean
  operations: Operations
  /** Of the operations that were begun last. */
  readonly uses: Partial<Record<keyof Operations, KeyUse>>
  /** The next operation continues a message whose use is counted already. */
  isLaterPart: boolean
  madeSessionKeys: boolean
  /** One call of a session runs at a time; the others wait in their order. */
  running: boolean
  readonly waiting: Array<() => void>
}

/** One program's view of a slot: its application on the cluster, its sessions and its handles. */
export type Token = {
  readonly slotId: number
  readonly client: ClusterClient
  /** As this cluster is configured. */
  readonly settings: CryptokiSettings
  readonly application: Application
  readonly objects: ObjectTable
  readonly sessions: Map<number, Session>
  /** Logins and logouts of all its sessions, one after the other. */
  loginTurn: Promise<unknown>
}
