import { createPrivateKey, createPublicKey, hkdfSync, randomBytes, sign, verify } from 'node:crypto'
import { link, readFile, rm } from 'node:fs/promises'
import * as E from 'fp-ts/lib/Either.js'
import { instancePaths, readFileIfAny, readServiceKeys, tryFile, writeSecretFile } from '@hsmlab/adapter-node/local'
import { type AsyncResult, AuditSinkKeys, ControllerKeys } from '@hsmlab/operator-api'
import type { Sign, VerifyEd25519 } from '@hsmlab/transparency-log'

/** The Ed25519 key of a data folder. It signs the checkpoints of all logs, and key histories. */
export type LogKey = Readonly<{ publicKey: Uint8Array; sign: Sign }>

/** SubjectPublicKeyInfo of an Ed25519 key up to the key itself (RFC 8410 §4). */
const ED25519_SPKI_PREFIX = Buffer.from('302a300506032b6570032100', 'hex')
/** PrivateKeyInfo up to the seed (RFC 8410 §7). */
const ED25519_PKCS8_PREFIX = Buffer.from('302e020100300506032b657004220420', 'hex')
const SEED_BYTES = 32

export const verifyEd25519: VerifyEd25519 = (publicKey, message, signature) => {
  const der = Buffer.concat([ED25519_SPKI_PREFIX, publicKey])
  return verify(null, message, createPublicKey({ key: der, format: 'der', type: 'spki' }), signature)
}

const keyOf = (pem: string): LogKey => {
  const key = createPrivateKey(pem)
  const der = createPublicKey(key).export({ format: 'der', type: 'spki' })
  return { publicKey: der.subarray(ED25519_SPKI_PREFIX.length), sign: (message) => sign(null, message, key) }
}

const pemOf = (seed: Uint8Array): string =>
  createPrivateKey({ key: Buffer.concat([ED25519_PKCS8_PREFIX, seed]), format: 'der', type: 'pkcs8' }).export({
    type: 'pkcs8',
    format: 'pem',
  })

/** A reader cannot store a random key. With a derived one, it signs as the instance will later. `undefined`: the secrets are elsewhere. */
const derivedKey = async (dataDirectory: string): Promise<string | undefined> => {
  const paths = instancePaths(dataDirectory)
  const controller = await readServiceKeys(paths.controllerKeys, ControllerKeys)
  const sink = await readServiceKeys(paths.auditSinkKeys, AuditSinkKeys)
  const secret = [
    E.isRight(controller) ? controller.right.signingKey.privateKey : '',
    E.isRight(sink) ? sink.right.logMacKey : '',
  ].join('')
  if (secret === '') return undefined
  return pemOf(new Uint8Array(hkdfSync('sha256', secret, '', 'hsmlab audit log signing key', SEED_BYTES)))
}

/** If two commands create the key concurrently, both use the key that was written first. */
const storeKey = async (path: string, pem: string): Promise<void> => {
  const draft = `${path}.${randomBytes(8).toString('hex')}`
  await writeSecretFile(draft, pem)
  try {
    await link(draft, path)
  } catch (cause) {
    if (!(cause instanceof Error && 'code' in cause && cause.code === 'EEXIST')) throw cause
  } finally {
    await rm(draft, { force: true })
  }
}

/** Reads the key (PKCS#8 in PEM), or derives it if the file is missing. `mayWrite`: that file is then created. */
export const logKey = async (dataDirectory: string, mayWrite = false): AsyncResult<LogKey> => {
  const path = instancePaths(dataDirectory).signingKey
  const unusable = (message: string) => ({ code: 'LogKeyUnusable', message })
  const text = await tryFile(`Cannot read or make ${path}, which signs the checkpoints of the audit log`, async () => {
    const present = await readFileIfAny(path)
    if (present !== undefined) return present
    const derived = await derivedKey(dataDirectory)
    if (mayWrite) await storeKey(path, derived ?? pemOf(randomBytes(SEED_BYTES)))
    else if (derived !== undefined) return derived
    return readFile(path, 'utf8')
  })
  if (E.isLeft(text)) return E.left(unusable(text.left))
  return E.tryCatch(
    () => keyOf(text.right),
    () => unusable(`${path} is no longer the Ed25519 key that it was. Put it back from a copy of the data folder.`),
  )
}
