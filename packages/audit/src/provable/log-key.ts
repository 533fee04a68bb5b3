import { createPrivateKey, createPublicKey, generateKeyPairSync, sign, verify } from 'node:crypto'
import { link, readFile, rm } from 'node:fs/promises'
import * as E from 'fp-ts/lib/Either.js'
import { instancePaths, readFileIfAny, tryFile, writeSecretFile } from '@hsmlab/adapter-node/local'
import type { AsyncResult } from '@hsmlab/protocol/local'
import type { Sign, VerifyEd25519 } from '@hsmlab/transparency-log'

/** The Ed25519 key of a data folder. It signs the checkpoints of all logs, and key histories. */
export type LogKey = Readonly<{ publicKey: Uint8Array; sign: Sign }>

/** SubjectPublicKeyInfo of an Ed25519 key up to the key itself (RFC 8410 §4). */
const ED25519_SPKI_PREFIX = Buffer.from('302a300506032b6570032100', 'hex')

export const verifyEd25519: VerifyEd25519 = (publicKey, message, signature) => {
  const der = Buffer.concat([ED25519_SPKI_PREFIX, publicKey])
  return verify(null, message, createPublicKey({ key: der, format: 'der', type: 'spki' }), signature)
}

const keyOf = (pem: string): LogKey => {
  const key = createPrivateKey(pem)
  const der = createPublicKey(key).export({ format: 'der', type: 'spki' })
  return { publicKey: der.subarray(ED25519_SPKI_PREFIX.length), sign: (message) => sign(null, message, key) }
}

/** If two commands create the key concurrently, both use the key that was written first. */
const makeKey = async (path: string): Promise<void> => {
  const { privateKey } = generateKeyPairSync('ed25519')
  const draft = `${path}.${process.pid}`
  await writeSecretFile(draft, privateKey.export({ type: 'pkcs8', format: 'pem' }).toString())
  try {
    await link(draft, path)
  } catch (cause) {
    if (!(cause instanceof Error && 'code' in cause && cause.code === 'EEXIST')) throw cause
  } finally {
    await rm(draft, { force: true })
  }
}

/** Reads the key (PKCS#8 in PEM), and generates it on first use. */
export const logKey = async (dataDirectory: string): AsyncResult<LogKey> => {
  const path = instancePaths(dataDirectory).signingKey
  const unusable = (message: string) => ({ code: 'LogKeyUnusable', message })
  const text = await tryFile(`Cannot read or make ${path}, which signs the checkpoints of the audit log`, async () => {
    const present = await readFileIfAny(path)
    if (present === undefined) await makeKey(path)
    return present ?? readFile(path, 'utf8')
  })
  if (E.isLeft(text)) return E.left(unusable(text.left))
  return E.tryCatch(
    () => keyOf(text.right),
    () => unusable(`${path} is no longer the Ed25519 key that it was. Put it back from a copy of the data folder.`),
  )
}
