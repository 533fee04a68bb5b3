import { fromBase64, toBase64 } from '@hsmlab/base'
import { sealedSecrets } from '@hsmlab/event-store'
import type { Seal } from '../state/events.ts'

/**
 * The key hierarchy below Redshift's cluster key (CEK): the CEK encrypts the database key (DEK), and the DEK encrypts the block key
 * ("Amazon Redshift database encryption").
 */

export type TiersEnv = Parameters<typeof sealedSecrets>[0]
export type Tiers = NonNullable<Seal['tiers']>
type SealedKey = Tiers['blockKey']

/** Cluster keys and database keys are AES-256 keys. */
export const TIER_KEY_BYTES = 32

const PURPOSE = 'hsmlab redshift'
const wrap = (env: TiersEnv, upper: Uint8Array, name: string, key: Uint8Array): SealedKey =>
  toBase64(sealedSecrets(env, upper, PURPOSE).seal(name, key))
const unwrap = (env: TiersEnv, upper: Uint8Array, name: string, sealed: SealedKey): Uint8Array | undefined =>
  sealedSecrets(env, upper, PURPOSE).open(name, fromBase64(sealed))

/** Generates a database key, encrypts the block key with it, and encrypts it with the cluster key. */
export const sealTiers = (env: TiersEnv, clusterKey: Uint8Array, blockKey: Uint8Array): Tiers => {
  const databaseKey = env.random.bytes(TIER_KEY_BYTES)
  return {
    databaseKey: wrap(env, clusterKey, 'database key', databaseKey),
    blockKey: wrap(env, databaseKey, 'block key', blockKey),
  }
}

/** Decrypts the block key. Returns `undefined` if the tiers were sealed under a different cluster key. */
export const openTiers = (env: TiersEnv, clusterKey: Uint8Array, tiers: Tiers): Uint8Array | undefined => {
  const databaseKey = unwrap(env, clusterKey, 'database key', tiers.databaseKey)
  return databaseKey && unwrap(env, databaseKey, 'block key', tiers.blockKey)
}

/** Re-encrypts the database key under another cluster key. Returns `undefined` if the tiers were not sealed under `from`. */
export const moveTiers = (env: TiersEnv, from: Uint8Array, to: Uint8Array, tiers: Tiers): Tiers | undefined => {
  const databaseKey = unwrap(env, from, 'database key', tiers.databaseKey)
  return databaseKey && { ...tiers, databaseKey: wrap(env, to, 'database key', databaseKey) }
}
