/**
 * Finds the HSM keys that have the same value. The logs contain no values, so three kinds of link join the keys:
 *
 * 1. A key that was restored or replicated to another cluster has the same `identity` there.
 * 2. The record of a copy names its original. Either one may be a session key.
 * 3. An unwrapped key has the public key or the check value of a key that was wrapped. A check value has only three bytes, so it is not
 *    compared between other keys.
 */

import { disjointSets } from '../disjoint-sets.ts'
import type { HsmKey } from './hsm-key.ts'

/** All keys with one value, including deleted ones. Each of them has the same array, so it can be the key of a map. */
export type Material = ReadonlyArray<HsmKey>

/** Empty for a session key and for a generic secret. */
const fingerprintOf = ({ record }: HsmKey): string => {
  if (record === undefined) return ''
  const { CKA_CLASS, CKA_KEY_TYPE, CKA_VALUE_LEN, CKA_MODULUS, CKA_EC_POINT, CKA_CHECK_VALUE } = record.fixed
  const value = CKA_MODULUS ?? CKA_EC_POINT ?? CKA_CHECK_VALUE
  return value === undefined ? '' : `${CKA_CLASS} ${CKA_KEY_TYPE} ${CKA_VALUE_LEN} ${value}`
}

export const materialsOf = (
  keys: ReadonlyArray<HsmKey>,
  hsmKey: (clusterId: string, handle: number) => HsmKey | undefined,
): ((key: HsmKey) => Material) => {
  const sets = disjointSets()
  const rootOf = ({ identity }: HsmKey): string => sets.rootOf(identity)
  const wrapped = keys.filter(({ steps }) => steps.some(({ event }) => event._tag === 'Wrapped'))
  const unjoined = Map.groupBy(wrapped, fingerprintOf)
  unjoined.delete('')
  const join = (key: HsmKey, source: HsmKey | undefined): void => {
    if (source !== undefined) sets.join(key.identity, source.identity)
  }
  for (const key of keys) {
    const { how, through = 0 } = key.made?.event ?? {}
    if (how === 'copy') join(key, hsmKey(key.clusterId, through))
    const sources = how === 'unwrap' ? unjoined.get(fingerprintOf(key)) : undefined
    if (sources === undefined) continue
    for (const source of sources) join(key, source)
    unjoined.set(fingerprintOf(key), [key])
  }
  const materials = Map.groupBy(keys, rootOf)
  return (key) => materials.get(rootOf(key)) ?? [key]
}

/** When the value came into the HSMs. 0 if that is unknown. */
export const firstMicrosOf = (material: Material): number =>
  material.reduce((first, { made }) => Math.min(first, made?.atMicros ?? 0), Infinity)
