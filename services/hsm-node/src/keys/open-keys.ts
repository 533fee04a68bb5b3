import * as E from 'fp-ts/lib/Either.js'
import type { CryptoEngine, OpenKey } from '@hsmlab/crypto'
import {
  type FixedAttributes,
  type HsmState,
  type KeyRecord,
  type MutableAttributes,
  NO_KEY_TO_USE,
  type Shares,
} from '@hsmlab/domain/hsm'
import type { KeyHandle, Username } from '@hsmlab/domain'
import { type Rejection, rejection } from '@hsmlab/pkcs11'
import { wipe } from './key-material.ts'
import type { MaskingKey } from './masking-key.ts'
import type { Session } from '../channel/session-table.ts'

/** An opened key with the attributes that decide who may use it. */
export type UsableKey = Readonly<{
  handle?: KeyHandle
  owner: Username
  shares: Shares
  fixed: FixedAttributes
  mutable: MutableAttributes
  open: OpenKey
}>

/** The maximum number of cached unsealed keys. Beyond this number, the oldest key is closed. */
const OPEN_KEYS_MAX = 20_000

export interface OpenKeys {
  /** Looks in the session's own keys first, then in the HSM's token keys. A key is unsealed only at its first use. */
  readonly find: (session: Session, handle: number) => E.Either<Rejection, UsableKey>
  readonly closeAll: () => void
}

const UNKNOWN = E.left(NO_KEY_TO_USE)
const UNUSABLE = E.left(rejection('CKR_FUNCTION_FAILED', 'The key cannot be opened on this HSM.'))

/** A changed key has a new `record` object and is opened again. */
type CachedKey = Readonly<{ record: KeyRecord; usable: E.Either<Rejection, UsableKey> }>

export const openKeys = (state: HsmState, engine: CryptoEngine, maskingKey: () => MaskingKey | undefined): OpenKeys => {
  const opened = new Map<number, CachedKey>()

  const unseal = (record: KeyRecord): E.Either<Rejection, UsableKey> => {
    const material = maskingKey()?.unmask(record)
    if (material === undefined) return UNUSABLE
    const open = engine.open(material)
    wipe(material)
    if (E.isLeft(open)) return UNUSABLE
    const { handle, owner, shares, fixed, mutable } = record
    return E.right({ handle, owner, shares, fixed, mutable, open: open.right })
  }

  const close = ({ usable }: CachedKey): void => {
    if (E.isRight(usable)) usable.right.open.close()
  }

  const makeRoom = (): void => {
    if (opened.size < OPEN_KEYS_MAX) return
    for (const [handle, oldest] of opened) {
      close(oldest)
      opened.delete(handle)
      return
    }
  }

  const tokenKey = (handle: number): E.Either<Rejection, UsableKey> => {
    const record = state.keys.get(handle as KeyHandle)
    const known = opened.get(handle)
    if (known !== undefined && known.record === record) return known.usable
    if (known !== undefined) {
      close(known)
      opened.delete(handle)
    }
    if (record === undefined) return UNKNOWN
    makeRoom()
    const usable = unseal(record)
    opened.set(handle, { record, usable })
    return usable
  }

  return {
    find: (session, handle) => {
      const sessionKey = session.keys.get(handle as KeyHandle)
      return sessionKey === undefined ? tokenKey(handle) : E.right(sessionKey)
    },
    closeAll: () => {
      for (const each of opened.values()) close(each)
      opened.clear()
    },
  }
}
