/**
 * Envelope encryption. Each record has its own data key, which a key in the HSMs wraps. The result is a compact JWE (RFC 7516) with the
 * algorithms A256GCMKW and A256GCM. Its header has the record's id, so a ciphertext cannot be moved to another record.
 */
import { createCipheriv, createDecipheriv, randomBytes } from 'node:crypto'
import { type Hsm, HsmError } from './hsm.ts'

const WRAPPING_KEY = { label: 'records' }
const COMPACT_JWE = /^([\w-]+)\.([\w-]{43})\.([\w-]{16})\.([\w-]*)\.([\w-]{22})$/

const encode = (bytes: Uint8Array): string => Buffer.from(bytes).toString('base64url')
const decode = (text = ''): Buffer => Buffer.from(text, 'base64url')

export async function encryptRecord(hsm: Hsm, id: string, plaintext: Uint8Array): Promise<string> {
  const [dataKey, iv] = [randomBytes(32), randomBytes(12)]
  const wrapped = await hsm.encrypt(WRAPPING_KEY, dataKey)
  const algorithms = { alg: 'A256GCMKW', enc: 'A256GCM', kid: WRAPPING_KEY.label }
  const members = { ...algorithms, iv: encode(wrapped.iv), tag: encode(wrapped.tag), record: id }
  const header = encode(Buffer.from(JSON.stringify(members)))
  const cipher = createCipheriv('aes-256-gcm', dataKey, iv).setAAD(Buffer.from(header))
  const ciphertext = Buffer.concat([cipher.update(plaintext), cipher.final()])
  return [header, ...[wrapped.ciphertext, iv, ciphertext, cipher.getAuthTag()].map(encode)].join('.')
}

export async function decryptRecord(hsm: Hsm, id: string, jwe: string): Promise<Buffer> {
  const [, header = '', wrappedKey, iv, ciphertext, tag] = COMPACT_JWE.exec(jwe.trim()) ?? []
  const wrapped = asCiphertext(() => {
    const members = JSON.parse(decode(header).toString()) as Record<string, string | undefined>
    const [iv, tag] = [decode(members['iv']), decode(members['tag'])]
    if (members['record'] !== id || iv.length !== 12 || tag.length !== 16) throw new Error('wrong header')
    return { iv, ciphertext: decode(wrappedKey), tag }
  })
  const dataKey = await hsm.decrypt(WRAPPING_KEY, wrapped)
  return asCiphertext(() => {
    const decipher = createDecipheriv('aes-256-gcm', dataKey, decode(iv), { authTagLength: 16 })
    decipher.setAAD(Buffer.from(header)).setAuthTag(decode(tag))
    return Buffer.concat([decipher.update(decode(ciphertext)), decipher.final()])
  })
}

/** Any failure to read the caller's bytes gives the same error. */
function asCiphertext<T>(read: () => T): T {
  try {
    return read()
  } catch {
    throw new HsmError('invalid-ciphertext', 'The body is not a ciphertext of this record.')
  }
}
