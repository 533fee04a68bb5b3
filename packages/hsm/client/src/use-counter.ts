import type { Rejection } from '@hsmlab/pkcs11'
import type { ProgramIdentity } from '@hsmlab/ports'
import type { AuditedOperation, KeyFilter } from '@hsmlab/protocol'

/** The operations that count as a use of a key. An HMAC counts as a signature. */
export type KeyFunction = 'sign' | 'verify' | 'encrypt' | 'decrypt' | 'wrap' | 'unwrap' | 'derive'

/** The handle under which the uses of all session keys are counted together. No key has it. */
export const SESSION_KEYS = 0

/** The user and program that use keys. `user` is empty if nobody is logged in. */
export type KeyUser = ProgramIdentity & Readonly<{ clusterId: string; user: string }>

/** Counts one use, as failed if `refusal` is given. */
export type CountUse = (operation: KeyFunction, handle: number, refusal: Rejection | undefined) => void

/** Counts the use that `beginUse` started, as failed if `refusal` is given. */
export type EndUse = (refusal?: Rejection) => void

/** Counts an attempt that found no key: a search, or an operation with an unknown handle. */
export type CountMiss = (operation: KeyFunction | 'find', filter: KeyFilter) => void

/** A change or a disclosure. `handle` is the key that it concerns. `subject` adds to the operation, as `with eve` does to `share`. */
export type AuditedRequest = Readonly<{
  operation: AuditedOperation
  handle?: number
  wrappingHandle?: number
  subject?: string
}>

/** Counts key uses. CloudHSM has no such counter. */
export interface UseCounter {
  readonly of: (user: KeyUser) => CountUse
  readonly missesOf: (user: KeyUser) => CountMiss
  /** Records a refused request, which the HSMs' logs lack. */
  readonly record: (user: KeyUser, request: AuditedRequest, refusal: Rejection) => void
  /** Stores a read in the clear durably. If it resolves to a failure, the key's value must not be returned. */
  readonly disclose: (user: KeyUser, handle: number) => Promise<Rejection | undefined>
}
