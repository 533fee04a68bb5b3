import * as E from 'fp-ts/lib/Either.js'
import {
  type AesGcm,
  decodeKeyMaterial,
  encodeKeyMaterial,
  type KeyMaterial,
  type OpenKey,
  publicForm,
} from '@hsmlab/crypto'
import { mlKemPublicKey } from '@hsmlab/crypto/ml-kem'
import type { HasCryptoEngine } from '@hsmlab/ports'
import type { Material } from '../state/events.ts'
import { factsOf, type KeySpec } from '../state/specs.ts'
import type { KeptMaterial, KmsKey } from '../state/state.ts'
import type { Vault } from './vault.ts'

/** Decrypted key material. Each member is computed on first use. */
export interface OpenedMaterial {
  readonly material: KeyMaterial
  readonly aes: () => AesGcm
  readonly secretKey: () => OpenKey
  readonly publicKey: () => OpenKey
  /** SubjectPublicKeyInfo (RFC 5280 §4.1). */
  readonly publicInfo: () => Uint8Array
}

type Owner = Pick<KmsKey, 'account' | 'keyId'>

/** Related multi-Region keys have the same material, so its name has no Region. */
const nameOf = ({ account, keyId }: Owner, materialId: string): string => `key ${account} ${keyId} ${materialId}`

/** The number of keys whose decrypted material is cached. */
const OPEN_MAX = 1000

const once = <A>(make: () => A): (() => A) => {
  let created: Readonly<{ value: A }> | undefined
  return () => (created ??= { value: make() }).value
}

export interface Materials {
  readonly seal: (owner: Owner, material: KeyMaterial) => Material
  /** Returns `undefined` for imported material that was deleted or has expired. */
  readonly open: (key: KmsKey, material: KeptMaterial | undefined) => OpenedMaterial | undefined
}

export const materialsIn = ({ engine }: HasCryptoEngine, vault: Vault): Materials => {
  const opened = new Map<string, OpenedMaterial>()

  const openKey = (material: KeyMaterial): OpenKey => {
    const key = engine.open(material)
    if (E.isLeft(key)) throw new Error(`key material of KMS cannot be opened: ${key.left._tag}`)
    return key.right
  }

  const prepare = (spec: KeySpec, material: KeyMaterial): OpenedMaterial => {
    const facts = factsOf(spec)
    const publicHalf = once(() => {
      const half = engine.publicHalf(material)
      if (half === undefined) throw new Error(`a key of the spec ${spec} has no public half`)
      return half
    })
    const valueOf = (): Uint8Array => (material._tag === 'secret' ? material.value : new Uint8Array(0))
    return {
      material,
      aes: once(() => engine.aesGcm(valueOf())),
      secretKey: once(() => openKey(material)),
      publicKey: once(() => openKey(publicHalf())),
      publicInfo: once(() =>
        facts.kind === 'ml-kem'
          ? mlKemPublicKey(facts.parameterSet, valueOf())
          : (publicForm(publicHalf()) ?? new Uint8Array(0)),
      ),
    }
  }

  return {
    seal: (owner, material) => {
      const bytes = encodeKeyMaterial(material)
      const materialId = vault.idOf(`key ${owner.account} ${owner.keyId}`, bytes)
      return { materialId, sealed: vault.seal(nameOf(owner, materialId), bytes) }
    },
    open: (key, kept) => {
      if (kept?.sealed === undefined) return undefined
      const before = opened.get(kept.sealed)
      if (before !== undefined) return before
      const material = decodeKeyMaterial(vault.open(nameOf(key, kept.materialId), kept.sealed))
      if (material === undefined) throw new Error(`the material of ${key.arn} cannot be read`)
      const ready = prepare(key.spec, material)
      const [oldest] = opened.keys()
      if (opened.size >= OPEN_MAX && oldest !== undefined) opened.delete(oldest)
      opened.set(kept.sealed, ready)
      return ready
    },
  }
}
