import { createCipheriv, createDecipheriv, createMac, createSecretKey, type KeyObject } from 'node:crypto'
import { unlessThrown } from '@hsmlab/base'
import type { AesKey, BlockCipherKey, Direction } from '@hsmlab/crypto'
import { joined, plain } from './bytes.ts'
import { opensslHmac } from './hash.ts'

// @types/node lacks this function.
declare module 'node:crypto' {
  type Mac = Readonly<{ update: (bytes: Uint8Array) => Mac; final: () => Buffer }>
  function createMac(algorithm: 'cmac', key: KeyObject, options: Readonly<{ cipher: string }>): Mac
}

type Gcm = Required<Pick<AesKey, 'gcmSeal' | 'gcmSealInPieces' | 'gcmOpen'>>
type GcmAlgorithm = 'aes-128-gcm' | 'aes-192-gcm' | 'aes-256-gcm'

/** AES-GCM with a reused key object. Importing the key for each message would double the cost. */
export const opensslGcm = (key: KeyObject, keyBytes: number): Gcm => {
  const algorithm = `aes-${keyBytes * 8}-gcm` as GcmAlgorithm
  const gcmSealInPieces = (iv: Uint8Array, aad: Uint8Array, tagBytes: number, plaintext: Uint8Array) => {
    const cipher = createCipheriv(algorithm, key, iv, { authTagLength: tagBytes })
    if (aad.length > 0) cipher.setAAD(aad)
    const body = cipher.update(plaintext)
    cipher.final()
    return [plain(body), plain(cipher.getAuthTag())] as const
  }
  return {
    gcmSealInPieces,
    gcmSeal: (iv, aad, tagBytes, plaintext) => {
      const [body, tag] = gcmSealInPieces(iv, aad, tagBytes, plaintext)
      // Uses Node's shared buffer pool: ciphertext is not secret, and a separate allocation costs more than the encryption.
      const sealed = Buffer.allocUnsafe(body.length + tagBytes)
      sealed.set(body)
      sealed.set(tag, body.length)
      return plain(sealed)
    },
    gcmOpen: (iv, aad, tagBytes, ciphertext) => {
      const end = ciphertext.length - tagBytes
      const decipher = createDecipheriv(algorithm, key, iv, { authTagLength: tagBytes })
      decipher.setAuthTag(ciphertext.subarray(end))
      if (aad.length > 0) decipher.setAAD(aad)
      const plaintext = decipher.update(ciphertext.subarray(0, end))
      try {
        decipher.final()
      } catch {
        plaintext.fill(0)
        return undefined
      }
      return plain(plaintext)
    },
  }
}

type KeyWrap = Readonly<{ suffix: string; iv: Uint8Array }>

/** The initial values of RFC 3394 §2.2.3.1 and RFC 5649 §3. OpenSSL requires them and accepts no others. */
const KEY_WRAPS: Readonly<Record<'KW' | 'KWP', KeyWrap>> = {
  KW: { suffix: 'wrap', iv: new Uint8Array(8).fill(0xa6) },
  KWP: { suffix: 'wrap-pad', iv: Uint8Array.of(0xa6, 0x59, 0x59, 0xa6) },
}

export const opensslKeyWrap = (key: KeyObject | Uint8Array, keyBytes: number): Pick<AesKey, 'wrap' | 'unwrap'> => {
  const name = `id-aes${keyBytes * 8}`
  return {
    wrap: (algorithm, payload) => {
      const { suffix, iv } = KEY_WRAPS[algorithm]
      const cipher = createCipheriv(`${name}-${suffix}`, key, iv)
      return joined(cipher.update(payload), cipher.final())
    },
    unwrap: (algorithm, wrapped) =>
      unlessThrown(() => {
        const { suffix, iv } = KEY_WRAPS[algorithm]
        const decipher = createDecipheriv(`${name}-${suffix}`, key, iv)
        return joined(decipher.update(wrapped), decipher.final())
      }),
  }
}

/** A block cipher that OpenSSL calls `name`, such as `aes-256`, without padding. */
export const opensslBlockCipher = (name: string, key: KeyObject): BlockCipherKey => {
  const run = (direction: Direction, mode: string, iv: Uint8Array | null, blocks: Uint8Array): Uint8Array => {
    const create = direction === 'encrypt' ? createCipheriv : createDecipheriv
    const cipher = create(`${name}-${mode}`, key, iv).setAutoPadding(false)
    const output = cipher.update(blocks)
    cipher.final()
    return plain(output)
  }
  return {
    ecb: (direction, blocks) => run(direction, 'ecb', null, blocks),
    cbc: (direction, iv, blocks) => run(direction, 'cbc', iv, blocks),
    close: () => {},
  }
}

export const opensslAesKey = (value: Uint8Array): AesKey => {
  const key = createSecretKey(value)
  const name = `aes-${value.length * 8}`
  return {
    ...opensslBlockCipher(name, key),
    ...opensslGcm(key, value.length),
    ...opensslKeyWrap(key, value.length),
    ctr: (counterBlock, bytes) => plain(createCipheriv(`${name}-ctr`, key, counterBlock).update(bytes)),
    cmac: (message) =>
      plain(
        createMac('cmac', key, { cipher: `${name}-cbc` })
          .update(message)
          .final(),
      ),
    mac: (hash, message) => opensslHmac(hash, key, message),
  }
}
