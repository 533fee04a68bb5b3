import { type Base64, canonicalJson, equalBytes, fromBase64, invariant, toBase64, utf8Bytes } from '@hsmlab/base'
import {
  type CryptoEngine,
  encodeKeyMaterial,
  type KeyMaterial,
  openMaskedObject,
  sealMaskedObject,
} from '@hsmlab/crypto'
import {
  type FixedAttributes,
  isKey,
  isTombstone,
  type KeyEntry,
  type KeyRecord,
  type Lineage,
  lineage,
  macHolds,
  type MutableAttributes,
  newKeyRecord,
  peerHmac,
  type Shares,
  signed,
  type Tombstone,
} from '@hsmlab/domain/hsm'
import type { KeyHandle, Stamp, Username } from '@hsmlab/domain'
import type { Random } from '@hsmlab/ports'
import { type Sealer, sealerUnder } from './sealer.ts'

const NONCE_SIZE = 12
const NOTHING = new Uint8Array(0)

/** A new key before it is sealed. */
export type UnsealedKey = Readonly<{
  handle: KeyHandle
  owner: Username
  shares: Shares
  fixed: FixedAttributes
  mutable: MutableAttributes
  material: KeyMaterial
}>

/** The masking key of the cluster, opened in one HSM. */
export type MaskingKey = Readonly<{
  lineage: Lineage
  /** MACs the messages between the HSMs of the lineage. */
  peerHmac: ReturnType<typeof peerHmac>
  mask: (key: UnsealedKey) => KeyRecord
  /** `undefined`: another masking key sealed the record, or the record was altered. */
  unmask: (record: KeyRecord) => KeyMaterial | undefined
  /**
   * A key of a clone cluster, with a generation that is valid in this cluster. If the handle was deleted or replaced
   * here, the key gets a newer generation. `undefined`: another masking key sealed it.
   */
  adopted: (record: KeyRecord, standing: KeyEntry | undefined) => KeyRecord | undefined
  /** Seals accounts for transport from a cluster to its clone. */
  accounts: Sealer
  tombstone: (of: Readonly<{ handle: KeyHandle; generation: number; stamp: Stamp }>) => Tombstone
  /** True if a tombstone has a valid MAC of this lineage. */
  holds: (tombstone: Tombstone) => boolean
  /** Wipes the masking key. It cannot be used afterwards. */
  wipe: () => void
}>

/** The generation of a new key. `key replicate` creates higher generations. */
const FIRST_GENERATION = 1

const bindingOf = ({ handle, generation, fixed }: Pick<KeyRecord, 'handle' | 'generation' | 'fixed'>) => ({
  handle,
  generation,
  attributes: utf8Bytes(canonicalJson(fixed)),
})

/** The lowest generation that is valid given the existing entry. A tombstone also covers its own generation. */
const generationAfter = (standing: KeyEntry | undefined): number => {
  if (standing === undefined) return FIRST_GENERATION
  return isTombstone(standing) ? standing.generation + 1 : standing.generation
}

const isSameMaterial = (a: KeyMaterial, b: KeyMaterial | undefined): boolean =>
  b !== undefined && equalBytes(encodeKeyMaterial(a), encodeKeyMaterial(b))

export const maskingKey = (engine: CryptoEngine, random: Random, id: string, key: Uint8Array): MaskingKey => {
  const ours = lineage(id, key, engine)
  const accounts = sealerUnder(engine, random, engine.hkdfSha256(key, NOTHING, utf8Bytes('hsmlab accounts 1'), 32))
  let isWiped = false
  const seal = (binding: Pick<KeyRecord, 'handle' | 'generation' | 'fixed'>, material: KeyMaterial): Base64 => {
    invariant(!isWiped, 'a destroyed masking key seals nothing')
    return toBase64(sealMaskedObject(engine, { id, key }, bindingOf(binding), random.bytes(NONCE_SIZE), material))
  }
  const unmask: MaskingKey['unmask'] = (record) =>
    openMaskedObject(engine, { id, key }, bindingOf(record), fromBase64(record.sealed))
  return {
    lineage: ours,
    peerHmac: peerHmac(key, engine),
    mask: ({ handle, owner, shares, fixed, mutable, material }) => {
      const generation = FIRST_GENERATION
      const sealed = seal({ handle, generation, fixed }, material)
      return newKeyRecord(ours.hmac, { handle, generation, maskingKeyId: id, owner, fixed, sealed, mutable }, shares)
    },
    unmask,
    adopted: (record, standing) => {
      const material = macHolds(ours.hmac, record) ? unmask(record) : undefined
      if (material === undefined) return undefined
      const generation = generationAfter(standing)
      if (generation <= record.generation) return record
      const isSame = standing !== undefined && isKey(standing) && isSameMaterial(material, unmask(standing))
      const sealed = isSame ? standing.sealed : seal({ ...record, generation }, material)
      return signed<KeyRecord>(ours.hmac, { ...record, generation, sealed })
    },
    accounts,
    tombstone: (of) => signed<Tombstone>(ours.hmac, { ...of, maskingKeyId: id }),
    holds: (tombstone) => tombstone.maskingKeyId === id && macHolds(ours.hmac, tombstone),
    wipe: () => {
      isWiped = true
      accounts.destroy()
      key.fill(0)
    },
  }
}
