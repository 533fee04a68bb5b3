import * as E from 'fp-ts/lib/Either.js'
import { md5, sha1 } from '@noble/hashes/legacy.js'
import { sha256 } from '@noble/hashes/sha2.js'
import { concatBytes } from '@noble/hashes/utils.js'
import { Base64Codec, fromBase64, invariant, toBase64, utf8Bytes, utf8Text } from '@hsmlab/base'
import { type CryptoEngine, ed25519OfSpki, readPrivateKeyInfo, rsaPublicParts, rsaSpki } from '@hsmlab/crypto'
import { pemBlocks, pemText } from '@hsmlab/user-files'
import type { KeyPair } from '../state/state.ts'

/** Keys in SSH formats, with EC2's fingerprints ("Verify the fingerprint of your key pair"). */

export type PublicKey = Pick<KeyPair, 'kind' | 'fingerprint' | 'publicKey'>
type RsaKey = Readonly<{ modulus: Uint8Array; publicExponent: Uint8Array }>

const [RSA, ED25519] = ['ssh-rsa', 'ssh-ed25519']
const ED25519_BYTES = 32
const RSA_BITS = 2048
const RSA_BITS_MIN = 1024
const F4 = Uint8Array.of(1, 0, 1)

const uint32 = (value: number): Uint8Array => Uint8Array.of(value >>> 24, value >>> 16, value >>> 8, value)

/** Encodes length-prefixed strings (RFC 4251 §5). */
const strings = (...parts: ReadonlyArray<Uint8Array | string>): Uint8Array =>
  concatBytes(
    ...parts
      .map((part) => (typeof part === 'string' ? utf8Bytes(part) : part))
      .flatMap((bytes) => [uint32(bytes.length), bytes]),
  )

/** Decodes length-prefixed strings. Returns an empty list if the bytes are malformed. */
const stringsIn = (bytes: Uint8Array): ReadonlyArray<Uint8Array> => {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  const parts: Uint8Array[] = []
  let at = 0
  while (at + 4 <= bytes.length) {
    const end = at + 4 + view.getUint32(at)
    parts.push(bytes.subarray(at + 4, end))
    at = end
  }
  return at === bytes.length ? parts : []
}

const unsigned = (number: Uint8Array): Uint8Array =>
  number.subarray(
    Math.max(
      0,
      number.findIndex((byte) => byte !== 0),
    ),
  )
const mpint = (number: Uint8Array): Uint8Array =>
  (number[0] ?? 0) < 0x80 ? number : concatBytes(Uint8Array.of(0), number)
const withColons = (digest: Uint8Array): string => digest.toHex().replaceAll(/(..)(?!$)/g, '$1:')

const rsaKey = ({ modulus, publicExponent }: RsaKey): PublicKey => ({
  kind: 'rsa',
  fingerprint: withColons(md5(rsaSpki(modulus, publicExponent))),
  publicKey: `${RSA} ${toBase64(strings(RSA, mpint(publicExponent), mpint(modulus)))}`,
})

const ed25519Key = (point: Uint8Array): PublicKey => {
  const blob = strings(ED25519, point)
  return { kind: 'ed25519', fingerprint: toBase64(sha256(blob)), publicKey: `${ED25519} ${toBase64(blob)}` }
}

/** Parses an SSH public key blob or a SubjectPublicKeyInfo. */
const keyIn = (bytes: Uint8Array): PublicKey | undefined => {
  const [type, first, second, ...rest] = stringsIn(bytes)
  const name = type === undefined || rest.length > 0 ? '' : utf8Text(type)
  const point = name === ED25519 && second === undefined ? first : ed25519OfSpki(bytes)
  if (point?.length === ED25519_BYTES) return ed25519Key(point)
  const rsa =
    name === RSA && first?.length && second
      ? { publicExponent: unsigned(first), modulus: unsigned(second) }
      : rsaPublicParts(bytes)
  return rsa !== undefined && rsa.modulus.length * 8 >= RSA_BITS_MIN ? rsaKey(rsa) : undefined
}

/** RFC 4716 §3: headers have a colon, and a backslash continues them. */
const bodyOfSsh2 = (text: string): string | undefined =>
  /---- BEGIN SSH2 PUBLIC KEY ----(.*)---- END SSH2 PUBLIC KEY ----/s
    .exec(text)?.[1]
    ?.replaceAll(/\\\r?\n/g, '')
    .split(/[\r\n]/)
    .filter((line) => !line.includes(':'))
    .join('')

/** Parses an OpenSSH line, an RFC 4716 file, or a Base64 SubjectPublicKeyInfo. A Left has the cause, and never contains the key. */
export const readPublicKey = (file: Uint8Array): E.Either<string, PublicKey> => {
  // Keys are ASCII. This drops byte order marks, and the zeros of UTF-16.
  const text = utf8Text(file.filter((byte) => byte > 0 && byte < 0x80)) ?? ''
  if (/PRIVATE KEY|^PuTTY-User-Key-File/.test(text)) {
    return E.left('This is a private key. `ssh-keygen -y -f FILE` prints its public key.')
  }
  const body = /^\s*ssh-\S+\s+(\S+)/.exec(text)?.[1] ?? bodyOfSsh2(text) ?? pemBlocks(text)[0]?.base64 ?? text
  const base64 = Base64Codec.decode(body.replaceAll(/\s/g, ''))
  const key = E.isRight(base64) ? keyIn(fromBase64(base64.right)) : undefined
  return E.fromNullable(`EC2 takes Ed25519 keys, and RSA keys of ${RSA_BITS_MIN} bits or more, as in id_ed25519.pub.`)(
    key,
  )
}

/** Encodes an unencrypted private key as specified in OpenSSH's PROTOCOL.key. */
const openSshPrivateKey = (seed: Uint8Array, point: Uint8Array): Uint8Array => {
  // The format repeats a check number, so that a reader can detect a wrong passphrase.
  const check = point.subarray(0, 4)
  const secret = concatBytes(check, check, strings(ED25519, point, concatBytes(seed, point), ''))
  const padding = Uint8Array.from({ length: (8 - (secret.length % 8)) % 8 }, (_, i) => i + 1)
  const keys = strings(strings(ED25519, point), concatBytes(secret, padding))
  return concatBytes(utf8Bytes('openssh-key-v1\0'), strings('none', 'none', ''), uint32(1), keys)
}

/** `privateKey`: the text of a file for `ssh -i`. */
export const generateKeyPair = async (
  engine: CryptoEngine,
  kind: KeyPair['kind'],
): Promise<Readonly<{ key: PublicKey; privateKey: string }>> => {
  if (kind === 'ed25519') {
    const { privateKey: seed, publicKey: point } = engine.ed25519.generate()
    const base64 = toBase64(openSshPrivateKey(seed, point))
    return { key: ed25519Key(point), privateKey: pemText({ label: 'OPENSSH PRIVATE KEY', base64 }) }
  }
  const pair = await engine.generateRsa(RSA_BITS, F4)
  const info = readPrivateKeyInfo(pair.pkcs8)
  invariant(info !== undefined, 'the engine makes PKCS #8')
  return {
    key: { ...rsaKey(pair), fingerprint: withColons(sha1(pair.pkcs8)) },
    privateKey: pemText({ label: 'RSA PRIVATE KEY', base64: toBase64(info.key) }),
  }
}
