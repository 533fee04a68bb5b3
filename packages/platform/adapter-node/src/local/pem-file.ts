import { createPrivateKey, createPublicKey, type KeyObject, X509Certificate } from 'node:crypto'
import * as E from 'fp-ts/lib/Either.js'
import { unlessThrown } from '@hsmlab/base'
import { pemBlocks, pemKind, pemText, problemText, readText } from '@hsmlab/user-files'
import { readNamedBytes } from './named-file.ts'

/** The first byte of every certificate and key in DER (ITU-T X.690 §8.9). */
const DER_SEQUENCE = 0x30

const SPKI = { type: 'spki', format: 'pem' } as const
const PKCS8 = { type: 'pkcs8', format: 'pem' } as const

/** DER has no label that identifies the key format. */
const PRIVATE_FORMS = ['pkcs8', 'pkcs1', 'sec1'] as const

/** Throws if the bytes are not a private key. */
const privateKeyOf = (der: Buffer): KeyObject => {
  for (const type of PRIVATE_FORMS) {
    const key = E.tryCatch(() => createPrivateKey({ key: der, type, format: 'der' }), String)
    if (E.isRight(key)) return key.right
  }
  throw new Error('not a private key')
}

/** The kinds of content that a caller can ask for, each with its PEM labels and its conversion from DER to PEM. */
const WANTED = {
  certificate: {
    labels: ['CERTIFICATE', 'X509 CERTIFICATE'],
    name: 'certificate',
    ofDer: (der: Buffer): string => new X509Certificate(der).toString(),
  },
  publicKey: {
    labels: ['PUBLIC KEY', 'RSA PUBLIC KEY', 'CERTIFICATE'],
    name: 'public key',
    ofDer: (der: Buffer): string => createPublicKey({ key: der, type: 'spki', format: 'der' }).export(SPKI),
  },
  privateKey: {
    labels: ['PRIVATE KEY', 'RSA PRIVATE KEY', 'EC PRIVATE KEY'],
    name: 'private key without a passphrase',
    ofDer: (der: Buffer): string => privateKeyOf(der).export(PKCS8),
  },
} as const

export type PemContent = keyof typeof WANTED

/** Returns `undefined` if the file has no content of this kind. */
const contentOf = (bytes: Uint8Array, text: string, content: PemContent): E.Either<string, string> | undefined => {
  const { labels, name, ofDer } = WANTED[content]
  const blocks = pemBlocks(text).filter(({ label }) => labels.some((each) => each === label))
  const [first, second] = blocks
  if (first === undefined) {
    const converted = unlessThrown(() => ofDer(Buffer.from(bytes)))
    return converted === undefined ? undefined : E.right(converted)
  }
  return second !== undefined && !first.label.endsWith('CERTIFICATE')
    ? E.left(`more than one ${name}`)
    : E.right(blocks.map(pemText).join(''))
}

/** Empty for DER, and for other bytes that are not text. */
const armourOf = (bytes: Uint8Array): string => E.getOrElse(() => '')(readText(bytes))

export const pemOf = (
  path: string,
  bytes: Uint8Array,
  content: PemContent,
  instead?: PemContent,
): E.Either<string, string> => {
  const text = armourOf(bytes)
  const held = contentOf(bytes, text, content) ?? (instead && contentOf(bytes, text, instead))
  if (held !== undefined) return E.mapLeft((what: string) => `${path} holds ${what}`)(held)
  const { name } = WANTED[content]
  const found = pemKind(text)
  if (found !== undefined) return E.left(`${path} holds no ${name} in PEM format: it is ${found}`)
  const problem = readText(bytes)
  const isDer = bytes[0] === DER_SEQUENCE
  return E.left(
    E.isLeft(problem) && !isDer ? problemText(path, [problem.left]) : `${path} holds no ${name} in PEM format`,
  )
}

/**
 * Reads the certificates or the key from a user-supplied file and returns normalized PEM. It accepts DER, and any text that
 * `readText` decodes. If the file lacks that content, `instead` is tried. The error describes the file's content without
 * quoting it.
 */
export const readPemFile = async (
  path: string,
  content: PemContent,
  instead?: PemContent,
): Promise<E.Either<string, string>> => {
  const bytes = await readNamedBytes(path)
  return E.isLeft(bytes) ? bytes : pemOf(path, bytes.right, content, instead)
}

/** Reads certificates like `readPemFile`, and also reports whether they were converted from DER. */
export const readCertificateFile = async (
  path: string,
): Promise<E.Either<string, Readonly<{ certificate: string; isDer: boolean }>>> => {
  const bytes = await readNamedBytes(path)
  if (E.isLeft(bytes)) return bytes
  const isDer = pemBlocks(armourOf(bytes.right)).length === 0
  return E.map((certificate: string) => ({ certificate, isDer }))(pemOf(path, bytes.right, 'certificate'))
}
