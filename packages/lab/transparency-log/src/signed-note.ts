import * as E from 'fp-ts/lib/Either.js'
import { Base64Codec, equalBytes, fromBase64, joinBytes, toBase64, utf8Bytes } from '@hsmlab/base'
import type { Sha256 } from './merkle-tree.ts'

/** A text and its signatures, in the format of C2SP's "Note" (signed-note). */
export type SignedNote = Readonly<{
  /** Includes the final newline. */
  text: string
  signatures: ReadonlyArray<NoteSignature>
}>

/** `bytes`: 4 bytes of key id, then the signature. */
export type NoteSignature = Readonly<{ name: string; bytes: Uint8Array }>

/** An Ed25519 key, and the name that appears in its signature lines. `publicKey` has 32 bytes (RFC 8032). */
export type NoteKey = Readonly<{ name: string; publicKey: Uint8Array }>

export type Sign = (message: Uint8Array) => Uint8Array
export type VerifyEd25519 = (publicKey: Uint8Array, message: Uint8Array, signature: Uint8Array) => boolean

const ED25519 = 0x01
const KEY_ID_SIZE = 4
const SIGNATURES_MAX = 100
const SIGNATURE_LINE = /^— (\S+) (\S+)$/u

/** The first bytes of the SHA-256 of the name, a newline, the type and the public key. */
const keyIdOf = (sha256: Sha256, { name, publicKey }: NoteKey): Uint8Array =>
  sha256(joinBytes([utf8Bytes(`${name}\n`), Uint8Array.of(ED25519), publicKey])).slice(0, KEY_ID_SIZE)

/** A key name contains neither whitespace nor plus signs. */
const isKeyName = (name: string): boolean => /^[^\s+]+$/u.test(name)

/** The public form of a key: `<name>+<key id>+<type and key>` ("verifier key" in Go's package note). */
export const verifierKey = (sha256: Sha256, key: NoteKey): string => {
  const id = keyIdOf(sha256, key).toHex()
  return `${key.name}+${id}+${toBase64(joinBytes([Uint8Array.of(ED25519), key.publicKey]))}`
}

/** Returns `undefined` if the text is not an Ed25519 verifier key, or if its key id does not match. */
export const readVerifierKey = (sha256: Sha256, text: string): NoteKey | undefined => {
  const [, name = '', , encoded = ''] = /^([^\s+]+)\+([0-9a-f]{8})\+(\S+)$/u.exec(text.trim()) ?? []
  const bytes = Base64Codec.is(encoded) ? fromBase64(encoded) : new Uint8Array(0)
  if (bytes.length !== 33 || bytes[0] !== ED25519) return undefined
  const key = { name, publicKey: bytes.slice(1) }
  return verifierKey(sha256, key) === text.trim() ? key : undefined
}

const signatureLine = ({ name, bytes }: NoteSignature): string => `— ${name} ${toBase64(bytes)}\n`

export const noteText = ({ text, signatures }: SignedNote): string =>
  `${text}\n${signatures.map(signatureLine).join('')}`

/** `text` must end with a newline, and must contain no other control characters. */
export const signNote = (sha256: Sha256, text: string, key: NoteKey, sign: Sign): SignedNote => ({
  text,
  signatures: [{ name: key.name, bytes: joinBytes([keyIdOf(sha256, key), sign(utf8Bytes(text))]) }],
})

/** Parses a note, or returns the syntax error. Signatures are not verified. */
export const parseNote = (source: string): E.Either<string, SignedNote> => {
  // eslint-disable-next-line no-control-regex
  if (/[\u0000-\u0009\u000b-\u001f]/u.test(source)) return E.left('it has control characters')
  const end = source.lastIndexOf('\n\n')
  if (end < 0 || !source.endsWith('\n')) return E.left('no signature follows the text')
  const lines = source.slice(end + 2, -1).split('\n')
  if (lines.length > SIGNATURES_MAX) return E.left('it has too many signatures')
  const signatures: NoteSignature[] = []
  for (const line of lines) {
    const [, name = '', encoded = ''] = SIGNATURE_LINE.exec(line) ?? []
    const bytes = Base64Codec.is(encoded) ? fromBase64(encoded) : new Uint8Array(0)
    if (!isKeyName(name) || bytes.length <= KEY_ID_SIZE) return E.left('a line of its signatures is malformed')
    signatures.push({ name, bytes })
  }
  return E.right({ text: source.slice(0, end + 1), signatures })
}

/** Whether this key signed the note. Signatures of other keys are ignored. */
export const isSignedBy = (
  sha256: Sha256,
  verify: VerifyEd25519,
  { text, signatures }: SignedNote,
  key: NoteKey,
): boolean => {
  const id = keyIdOf(sha256, key)
  const own = signatures.filter(({ name, bytes }) => name === key.name && equalBytes(bytes.slice(0, KEY_ID_SIZE), id))
  const isGood = ({ bytes }: NoteSignature): boolean => verify(key.publicKey, utf8Bytes(text), bytes.slice(KEY_ID_SIZE))
  return own.length > 0 && own.every(isGood)
}
