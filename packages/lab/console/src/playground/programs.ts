import * as E from 'fp-ts/lib/Either.js'
import { toBase64, utf8Bytes } from '@hsmlab/base'
import type { Application } from '@hsmlab/client'
import { ecParams } from '@hsmlab/crypto'
import type { KeyHandle } from '@hsmlab/domain'
import { CKM, NO_PARAMETER } from '@hsmlab/pkcs11'
import { type Clock, sleep } from '@hsmlab/ports'

const SIGN_MILLIS = 40
const KEY_MILLIS = 6000
const KEYS_MAX = 6

const labelled = (label: string) => ({ CKA_TOKEN: true, CKA_LABEL: toBase64(utf8Bytes(label)) })

/** A failed call may have generated the key, so a repeated attempt searches first. */
const ensureKey = async (
  application: Application,
  label: string,
  isRepeated: boolean,
): Promise<KeyHandle | undefined> => {
  const attributes = { ...labelled(label), CKA_SIGN: true }
  if (isRepeated) {
    const found = await application.findKeys({ attributes })
    if (E.isLeft(found)) return undefined
    if (found.right[0] !== undefined) return found.right[0].key.handle
  }
  const created = await application.generateKeyPair(
    { ...labelled(label), CKA_VERIFY: true, CKA_EC_PARAMS: toBase64(ecParams('secp256r1')) },
    attributes,
    { mechanism: CKM.CKM_EC_KEY_PAIR_GEN, tag: 0 },
  )
  return E.isRight(created) ? created.right.privateKey.handle : undefined
}

/** Generates a key, and then signs about 25 times per second. */
export const signForever = async (application: Application, clock: Clock, label: string): Promise<never> => {
  let key: KeyHandle | undefined
  for (let count = 0; ; count += 1) {
    if (key === undefined) {
      key = await ensureKey(application, label, count > 0)
    } else {
      const mechanism = { type: CKM.CKM_ECDSA_SHA256, parameter: NO_PARAMETER }
      // A call on a lost HSM fails. The client counts it for the charts, and the program's next call goes to another HSM.
      void (await application.sign(key, mechanism, utf8Bytes(`${label} ${count}`)))
    }
    await sleep(clock, SIGN_MILLIS)
  }
}

/** Periodically generates a key and deletes the oldest key. */
export const renewKeysForever = async (application: Application, clock: Clock, label: string): Promise<never> => {
  const keys: KeyHandle[] = []
  for (let count = 1; ; count += 1) {
    await sleep(clock, KEY_MILLIS)
    const template = { ...labelled(`${label}-${count}`), CKA_ENCRYPT: true, CKA_DECRYPT: true, CKA_VALUE_LEN: 32 }
    const created = await application.generateKey(template, { mechanism: CKM.CKM_AES_KEY_GEN, tag: 0 })
    if (E.isRight(created)) keys.push(created.right.handle)
    const [oldest] = keys
    if (keys.length <= KEYS_MAX || oldest === undefined) continue
    if (E.isRight(await application.destroyKey(oldest))) keys.shift()
  }
}
