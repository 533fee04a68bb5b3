import { decodeKeyMaterial, type KeyMaterial } from '@hsmlab/crypto'
import type { KeyHandle } from '@hsmlab/domain'
import type { HsmCore } from '../device/hsm-core.ts'
import type { Session } from '../channel/session-table.ts'

/** Wipes the secret bytes. Opened and sealed copies of the key are not affected. */
export const wipe = (material: KeyMaterial): void => {
  if (material._tag.endsWith('-public')) return
  for (const member of Object.values(material)) if (member instanceof Uint8Array) member.fill(0)
}

/** The plaintext value of a key, for wrapping, copying or revealing. The caller must wipe it. `undefined` if it cannot be unsealed. */
export const materialOfKey = (core: HsmCore, session: Session, handle: KeyHandle): KeyMaterial | undefined => {
  const sessionKey = session.keys.get(handle)
  if (sessionKey !== undefined) return decodeKeyMaterial(sessionKey.value)
  const record = core.log.state.keys.get(handle)
  return record && core.maskingKey()?.unmask(record)
}
