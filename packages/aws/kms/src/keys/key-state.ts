import * as E from 'fp-ts/lib/Either.js'
import { failedByRule, type Outcome, type Refusal } from '@hsmlab/aws-front'
import type { Kms } from '../kms.ts'
import { disabled, invalidState, wrongUsage } from '../refusals.ts'
import type { KeyUsage } from '../state/specs.ts'
import { isPrimary, isReplica, type KeptMaterial, type KmsKey, type KmsState } from '../state/state.ts'
import { unavailable } from '../stores/why-unavailable.ts'

export type KeyState =
  'Enabled' | 'Disabled' | 'PendingDeletion' | 'PendingReplicaDeletion' | 'PendingImport' | 'Unavailable'

/** The material that new ciphertexts use. */
export const currentMaterial = ({ materials }: KmsKey): KeptMaterial | undefined => materials.at(-1)

/** A key with imported material needs every material that was ever current ("ImportKeyMaterial", API Reference). */
export const lacksMaterial = ({ origin, materials }: KmsKey): boolean =>
  origin === 'EXTERNAL' && (materials.length === 0 || materials.some(({ sealed }) => sealed === undefined))

/**
 * See "Key states of AWS KMS keys". The state of a key in a key store depends on the store's connection, unless the key is pending
 * deletion.
 */
export const keyStateOf = ({ stores }: KmsState, key: KmsKey): KeyState => {
  const { deletion, backing, isEnabled, isLost = false } = key
  if (deletion !== undefined) {
    return deletion.at === undefined && isPrimary(key) ? 'PendingReplicaDeletion' : 'PendingDeletion'
  }
  if (backing !== undefined && (isLost || stores.get(backing.storeId)?.connection !== 'CONNECTED')) return 'Unavailable'
  if (lacksMaterial(key)) return 'PendingImport'
  return isEnabled ? 'Enabled' : 'Disabled'
}

const STATE_TEXTS: Readonly<Record<Exclude<KeyState, 'Enabled' | 'Disabled' | 'Unavailable'>, string>> = {
  PendingDeletion: 'pending deletion',
  PendingReplicaDeletion: 'pending replica deletion',
  PendingImport: 'pending import',
}

/** Refuses a key whose state is not in `allowed`. */
export const inState = (
  state: KmsState,
  key: KmsKey,
  allowed: ReadonlyArray<KeyState> = ['Enabled'],
): Outcome<KmsKey> => {
  const current = keyStateOf(state, key)
  if (allowed.includes(current)) return E.right(key)
  if (current === 'Disabled') return disabled(key.arn)
  if (current === 'Unavailable') return unavailable(key.arn, key.backing && state.stores.get(key.backing.storeId))
  return invalidState(key.arn, current === 'Enabled' ? 'enabled' : STATE_TEXTS[current])
}

/** All states except the pending-deletion states. */
export const LIVING: ReadonlyArray<KeyState> = ['Enabled', 'Disabled', 'PendingImport', 'Unavailable']

type StateContext = Pick<Kms, 'log' | 'now' | 'strictness'>

/** How long a new replica is `Creating`. AWS documents "a few seconds" ("ReplicateKey", API Reference). */
const CREATING_MICROS = 5_000_000

/** `Creating` ends after a fixed time and has no event, so `keyStateOf` never returns it. */
const isCreatingOnAws = ({ now }: StateContext, key: KmsKey): boolean =>
  isReplica(key) && key.deletion === undefined && now() < key.createdAt + CREATING_MICROS

/** Whether DescribeKey shows the state `Creating`. */
export const isCreating = (kms: StateContext, key: KmsKey): boolean =>
  kms.strictness.enforces('new-replica') && isCreatingOnAws(kms, key)

/** Whether the use of a key is refused because it is still `Creating`. */
export const isTooNew = (kms: StateContext, key: KmsKey): boolean =>
  isCreatingOnAws(kms, key) && kms.strictness.refuses('new-replica')

export const refuseNewReplica = ({ arn }: KmsKey): Refusal =>
  failedByRule('new-replica', invalidState(arn, 'creating'), 'Wait until the replica is Enabled.')

/** Refuses a key that is not `Enabled`. */
export const whenEnabled = (kms: StateContext, key: KmsKey): Outcome<KmsKey> =>
  isTooNew(kms, key) ? refuseNewReplica(key) : inState(kms.log.state(), key)

/** Refuses a key that has another key usage, or is not usable in its current state. AWS checks in this order. */
export const forUse = (kms: StateContext, key: KmsKey, usage: KeyUsage, operation: string): Outcome<KmsKey> =>
  key.usage === usage ? whenEnabled(kms, key) : wrongUsage(key.arn, key.usage, operation)
