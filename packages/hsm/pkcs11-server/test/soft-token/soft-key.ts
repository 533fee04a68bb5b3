import type { CryptoEngine, KeyMaterial, OpenKey } from '@hsmlab/crypto'
import type { KeyHandle, Username } from '@hsmlab/domain'
import { type NewKey, withValue } from '@hsmlab/domain/hsm'
import type { KeyView } from '@hsmlab/protocol'

/** A key of the soft token: its view for programs, and its usable key material. `tag` is 0 for a token key. */
export type SoftKey = Readonly<{ view: KeyView; made: NewKey; material: KeyMaterial; open: OpenKey; tag: number }>

/** `made` has the attributes that the HSM's rules derive from the template. */
export type NewSoftKey = Readonly<{
  made: NewKey
  material: KeyMaterial
  handle: KeyHandle
  owner: Username
  tag: number
}>

export const softKey = (engine: CryptoEngine, open: OpenKey, key: NewSoftKey): SoftKey => {
  const { made, material, handle, owner, tag } = key
  const complete = withValue(made, engine, material)
  const attributes = { ...complete.fixed, ...complete.mutable }
  const view: KeyView = { handle, generation: 0, owner, sharedWith: [], attributes }
  return { view, made, material, open, tag: made.fixed.CKA_TOKEN ? 0 : tag }
}
