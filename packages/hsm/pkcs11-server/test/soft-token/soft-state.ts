import * as E from 'fp-ts/lib/Either.js'
import type { ClusterMode, CryptoEngine } from '@hsmlab/crypto'
import type { KeyHandle, Username } from '@hsmlab/domain'
import type { Rejection } from '@hsmlab/pkcs11'
import type { KeyView } from '@hsmlab/protocol'
import { type NewSoftKey, type SoftKey, softKey } from './soft-key.ts'

/** The common state of all applications of a soft token. */
export type SoftState = {
  readonly engine: CryptoEngine
  readonly mode: ClusterMode
  readonly randomBytes: (count: number) => Uint8Array
  readonly keys: Map<KeyHandle, SoftKey>
  readonly certificates: Map<KeyHandle, KeyView>
  readonly calls: Map<string, number>
  nextHandle: number
  failing: SoftResult<never> | undefined
}

export type SoftResult<A> = E.Either<Rejection, A>

/** Reserves two handles, because a pair uses H for the public key and H + 1 for the private key. */
export const takeHandle = (state: SoftState): KeyHandle => {
  state.nextHandle += 2
  return (state.nextHandle - 2) as KeyHandle
}

/** Fails with CKR_ATTRIBUTE_VALUE_INVALID if the key material does not match the attributes. */
export const addKey = (state: SoftState, key: NewSoftKey): SoftResult<KeyView> => {
  const opened = state.engine.open(key.material)
  if (E.isLeft(opened)) return opened
  const added = softKey(state.engine, opened.right, key)
  state.keys.set(key.handle, added)
  return E.right(added.view)
}

export const dropKeys = ({ keys }: SoftState, shouldDrop: (key: SoftKey) => boolean): void => {
  for (const [handle, key] of keys) {
    if (!shouldDrop(key)) continue
    key.open.close()
    keys.delete(handle)
  }
}

/** The user of one application, and the access checks. */
export interface SoftAccess {
  readonly state: SoftState
  /** Counts the call, applies `failWith`, and requires a login. */
  readonly asUser: <A>(
    name: string,
    run: (owner: Username) => SoftResult<A> | Promise<SoftResult<A>>,
  ) => Promise<E.Either<Rejection, A>>
  /** Like `asUser`, but also looks up one of the user's keys. */
  readonly withKey: <A>(
    name: string,
    handle: KeyHandle,
    run: (key: SoftKey) => SoftResult<A> | Promise<SoftResult<A>>,
  ) => Promise<E.Either<Rejection, A>>
}
