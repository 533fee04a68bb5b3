import type { Rejection } from '@hsmlab/pkcs11'

/** What a key can be used for. An HMAC is a signature. */
export type KeyFunction = 'sign' | 'verify' | 'encrypt' | 'decrypt' | 'wrap' | 'unwrap' | 'derive'

/** The handle under which the uses of all session keys are counted together. No key has it. */
export const SESSION_KEYS = 0

/** Who uses keys. `user` is empty if nobody is logged in. */
export type KeyUser = Readonly<{ clusterId: string; user: string; program: string }>

/** Counts one use. With `refusal` it has failed. */
export type CountUse = (operation: KeyFunction, handle: number, refusal: Rejection | undefined) => void

/** Counts the use that was begun. With `refusal` it has failed. */
export type EndUse = (refusal?: Rejection) => void

/** Counts the uses of keys, which CloudHSM does not. */
export interface UseCounter {
  readonly of: (user: KeyUser) => CountUse
}
