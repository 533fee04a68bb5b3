import { createHash, randomBytes, verify } from 'node:crypto'
import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes } from '@hsmlab/event-sourcing'
import { CKO, type CkrName } from '@hsmlab/pkcs11'
import type { LoadKind } from '../file/scenario.ts'
import type { Program } from '../program/program.ts'
import { attributes, mechanism } from '../program/template.ts'
import { p256PublicKey, rsaPublicKey } from './public-key.ts'
import { OK, WRONG_RESULT } from './samples.ts'
import type { LoadTarget } from './target.ts'

/** Makes one call, or the few calls that belong together. Resolves to the first error code, or CKR_OK. */
export type Work = () => Promise<string>

/** One thread of a program: its logged-in session, and a label that no other thread uses. */
export type Thread = Readonly<{
  program: Program
  session: number
  label: string
  /** Label of a key that the scenario created. `undefined`: the thread creates its own key. */
  key: string | undefined
}>

const RSA_SIGNATURE_SIZE = 256
const GCM_IV_SIZE = 12
const GCM_TAG_BITS = 128
const PLAINTEXT = Buffer.alloc(64, 'plain')

/** Kinds of load with single-part operations on token keys. Promise P2 covers these. */
export const TOKEN_KEY_KINDS: ReadonlySet<LoadKind> = new Set(['sign-p256', 'sign-rsa', 'encrypt-aes-gcm', 'find'])

const labelled = (label: string) => ({ CKA_LABEL: utf8Bytes(label) })

const codeOf = (answer: E.Either<CkrName, unknown>): string => (E.isLeft(answer) ? answer.left : OK)

/** Finds the key pair of the thread, which may exist from before a reconnect, or creates it. */
const pairOf = async (
  { program, session, label, key }: Thread,
  target: LoadTarget,
  make: Program['generateEc'],
): Promise<readonly [number, number]> => {
  const wanted = labelled(key ?? label)
  const [publicKey] = await program.find(session, { ...wanted, CKA_CLASS: CKO.CKO_PUBLIC_KEY })
  const [privateKey] = await program.find(session, { ...wanted, CKA_CLASS: CKO.CKO_PRIVATE_KEY })
  if (publicKey !== undefined && privateKey !== undefined) return [publicKey, privateKey]
  const created = await make(session, { ...labelled(label), CKA_TOKEN: true })
  target.ledger.keyMade(label)
  return created
}

const aesOf = async ({ program, session, label, key }: Thread, target: LoadTarget): Promise<number> => {
  const [found] = await program.find(session, { ...labelled(key ?? label), CKA_CLASS: CKO.CKO_SECRET_KEY })
  if (found !== undefined) return found
  const created = await program.generateAes(session, { ...labelled(label), CKA_TOKEN: true, CKA_ENCRYPT: true })
  target.ledger.keyMade(label)
  return created
}

const signP256 = async (thread: Thread, target: LoadTarget): Promise<Work> => {
  const { program, session } = thread
  const [publicKey, privateKey] = await pairOf(thread, target, program.generateEc)
  const key = await p256PublicKey(program, session, publicKey)
  return async () => {
    const message = randomBytes(32)
    const digest = createHash('sha256').update(message).digest()
    const signed = await program.signDigest(session, privateKey, digest)
    if (E.isLeft(signed)) return signed.left
    return verify('sha256', message, { key, dsaEncoding: 'ieee-p1363' }, signed.right) ? OK : WRONG_RESULT
  }
}

const signRsa = async (thread: Thread, target: LoadTarget): Promise<Work> => {
  const { program, session } = thread
  const [publicKey, privateKey] = await pairOf(thread, target, program.generateRsa)
  const key = await rsaPublicKey(program, session, publicKey)
  return async () => {
    const message = randomBytes(32)
    const signed = await program.sign(session, 'CKM_SHA256_RSA_PKCS', privateKey, message, RSA_SIGNATURE_SIZE)
    if (E.isLeft(signed)) return signed.left
    return verify('sha256', message, key, signed.right) ? OK : WRONG_RESULT
  }
}

const encryptWith = async ({ program, session }: Thread, key: number): Promise<string> => {
  const parameter = {
    _tag: 'gcm',
    iv: randomBytes(GCM_IV_SIZE),
    aad: new Uint8Array(0),
    tagBits: GCM_TAG_BITS,
  } as const
  const begun = await program.call('C_EncryptInit', session, mechanism('CKM_AES_GCM', parameter), key)
  if (E.isLeft(begun)) return begun.left
  const length = PLAINTEXT.length + GCM_TAG_BITS / 8
  const sealed = await program.call('C_Encrypt', session, PLAINTEXT, length)
  if (E.isLeft(sealed)) return sealed.left
  return sealed.right instanceof Uint8Array && sealed.right.length === length ? OK : WRONG_RESULT
}

const encryptAesGcm = async (thread: Thread, target: LoadTarget): Promise<Work> => {
  const key = await aesOf(thread, target)
  return () => encryptWith(thread, key)
}

const aesTemplate = (label: string, isToken: boolean) =>
  attributes({ CKA_VALUE_LEN: 32, CKA_TOKEN: isToken, CKA_ENCRYPT: true, ...labelled(label) })

const generateKey = async ({ program, session }: Thread, target: LoadTarget, label: string) => {
  // The outcome is unknown until the call is acknowledged.
  target.ledger.keyUnsure(label)
  const created = await program.call('C_GenerateKey', session, mechanism('CKM_AES_KEY_GEN'), aesTemplate(label, true))
  if (E.isRight(created)) target.ledger.keyMade(label)
  return created
}

const generateKeys = (thread: Thread, target: LoadTarget): Work => {
  let made = 0
  return async () => codeOf(await generateKey(thread, target, `${thread.label}-${(made += 1)}`))
}

const createAndDeleteKeys = (thread: Thread, target: LoadTarget): Work => {
  const { program, session } = thread
  let made = 0
  return async () => {
    const label = `${thread.label}-${(made += 1)}`
    const key = await generateKey(thread, target, label)
    if (E.isLeft(key)) return key.left
    target.ledger.keyUnsure(label)
    const deleted = await program.call('C_DestroyObject', session, key.right)
    if (E.isRight(deleted)) target.ledger.keyDeleted(label)
    return codeOf(deleted)
  }
}

const find = async (thread: Thread, target: LoadTarget): Promise<Work> => {
  const { program, session, label, key } = thread
  await aesOf(thread, target)
  return async () => {
    const found = await program.find(session, labelled(key ?? label))
    return found.length > 0 ? OK : WRONG_RESULT
  }
}

const sessionKeys = (thread: Thread): Work => {
  const { program, session, label } = thread
  return async () => {
    const name = 'CKM_AES_KEY_GEN'
    const created = await program.call('C_GenerateKey', session, mechanism(name), aesTemplate(label, false))
    if (E.isLeft(created)) return created.left
    const code = await encryptWith(thread, created.right)
    const gone = await program.call('C_DestroyObject', session, created.right)
    return code === OK ? codeOf(gone) : code
  }
}

/** Prepares the calls of one kind of load in a session. Rejects with `CallFailed`. */
export const workIn = async (kind: LoadKind, thread: Thread, target: LoadTarget): Promise<Work | undefined> => {
  switch (kind) {
    case 'sign-p256':
      return signP256(thread, target)
    case 'sign-rsa':
      return signRsa(thread, target)
    case 'encrypt-aes-gcm':
      return encryptAesGcm(thread, target)
    case 'generate-keys':
      return generateKeys(thread, target)
    case 'create-and-delete-keys':
      return createAndDeleteKeys(thread, target)
    case 'find':
      return find(thread, target)
    case 'session-keys':
      return sessionKeys(thread)
    case 'command':
    case 'create-users':
    case 'encrypt-kms':
    case 'http':
    case 'login':
    case 'write-rows':
      return undefined // These kinds of load need no session.
  }
}
