import { createHash, randomBytes, verify } from 'node:crypto'
import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes } from '@hsmlab/base'
import { CKO, type CkrName } from '@hsmlab/pkcs11'
import type { LoadKind } from '../file/scenario.ts'
import { CallFailed, type Program } from '../program/program.ts'
import { attributes, mechanism } from '../program/template.ts'
import { p256PublicKey, rsaPublicKey } from './public-key.ts'
import type { Attempt } from './retry.ts'
import { OK, WRONG_RESULT } from './samples.ts'
import type { LoadTarget } from './target.ts'

/** Makes one call, or the few calls that belong together. Resolves to the first error code, or CKR_OK. */
export type Work = Attempt

/**
 * The labels of one thread, which outlast its connections. No label is given to two keys, so that the ledger can tell them apart. A repeated
 * creation takes a new label too, because the first key may be on a lost HSM, and return with it.
 */
export type ThreadLabels = {
  readonly next: () => string
  readonly kept: string[]
  own?: string
  /** The key whose creation was sent, but not acknowledged. */
  creating?: string
  /** The key that the current call has yet to delete. */
  deleting?: string
}

export const threadLabels = (prefix: string): ThreadLabels => {
  let count = 0
  return { next: () => `${prefix}.${(count += 1)}`, kept: [] }
}

/** One thread of a program, with its logged-in session. */
export type Thread = Readonly<{
  program: Program
  session: number
  labels: ThreadLabels
  /** Label of a key that the scenario created. `undefined`: the thread creates its own key. */
  key: string | undefined
  /** See `keep` of a client. */
  keep?: number | undefined
}>

const RSA_SIGNATURE_SIZE = 256
const GCM_IV_SIZE = 12
const GCM_TAG_BITS = 128
const PLAINTEXT = Buffer.alloc(64, 'plain')

/** Kinds of load with single-part operations on token keys. Promise P2 covers these. */
export const TOKEN_KEY_KINDS: ReadonlySet<LoadKind> = new Set(['sign-p256', 'sign-rsa', 'encrypt-aes-gcm', 'find'])

const labelled = (label: string) => ({ CKA_LABEL: utf8Bytes(label) })

const codeOf = (answer: E.Either<CkrName, unknown>): string => (E.isLeft(answer) ? answer.left : OK)

/**
 * Finds the scenario's key, or the thread's own key from before a reconnect. The thread creates a key only if it never had one, because a new
 * key would hide the loss of the old one.
 */
const keyOf = async <A>(
  { key, labels }: Thread,
  { ledger }: LoadTarget,
  find: (label: string) => Promise<A | undefined>,
  create: (label: string) => Promise<A>,
): Promise<A> => {
  const known = labels.own ?? labels.creating ?? key
  const found = known === undefined ? undefined : await find(known)
  if (found !== undefined) {
    if (labels.creating !== undefined) labels.own ??= labels.creating
    return found
  }
  if (labels.own !== undefined && ledger.facts().keys.has(labels.own))
    throw new CallFailed('C_FindObjects', 'CKR_KEY_HANDLE_INVALID')
  const label = (labels.creating = labels.next())
  ledger.keyUnsure(label)
  const created = await create(label)
  delete labels.creating
  ledger.keyMade(label, Array.isArray(created))
  labels.own = label
  return created
}

const pairOf = (
  thread: Thread,
  target: LoadTarget,
  make: Program['generateEc'],
): Promise<readonly [number, number]> => {
  const { program, session } = thread
  const find = async (label: string): Promise<readonly [number, number] | undefined> => {
    const [publicKey] = await program.find(session, { ...labelled(label), CKA_CLASS: CKO.CKO_PUBLIC_KEY })
    const [privateKey] = await program.find(session, { ...labelled(label), CKA_CLASS: CKO.CKO_PRIVATE_KEY })
    return publicKey === undefined || privateKey === undefined ? undefined : [publicKey, privateKey]
  }
  return keyOf(thread, target, find, (label) => make(session, { ...labelled(label), CKA_TOKEN: true }))
}

const aesOf = (thread: Thread, target: LoadTarget): Promise<number> => {
  const { program, session } = thread
  return keyOf(
    thread,
    target,
    async (label) => (await program.find(session, { ...labelled(label), CKA_CLASS: CKO.CKO_SECRET_KEY }))[0],
    (label) => program.generateAes(session, { ...labelled(label), CKA_TOKEN: true, CKA_ENCRYPT: true }),
  )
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

/** A key that a repeat finds was never acknowledged, so the ledger stays unsure about it. Rejects with `CallFailed`. */
const generateKey = async (
  { program, session, labels }: Thread,
  { ledger }: LoadTarget,
): Promise<Readonly<{ label: string; key: number }>> => {
  const { creating } = labels
  const [found] = creating === undefined ? [] : await program.find(session, labelled(creating))
  delete labels.creating
  if (creating !== undefined && found !== undefined) return { label: creating, key: found }
  const label = (labels.creating = labels.next())
  ledger.keyUnsure(label)
  const key = await program.done('C_GenerateKey', session, mechanism('CKM_AES_KEY_GEN'), aesTemplate(label, true))
  delete labels.creating
  ledger.keyMade(label)
  return { label, key }
}

const generateKeys =
  (thread: Thread, target: LoadTarget): Work =>
  () =>
    generateKey(thread, target).then(() => OK)

const createAndDeleteKeys = (thread: Thread, target: LoadTarget): Work => {
  const { program, session, labels, keep = 0 } = thread
  const remove = async (label: string, known?: number): Promise<string> => {
    labels.deleting = label
    // A handle would not outlast a reconnect.
    const key = known ?? (await program.find(session, labelled(label)))[0]
    // An acknowledged key that is not found stays acknowledged, so that P1 looks for it. Otherwise an earlier attempt has deleted it.
    if (key === undefined && target.ledger.facts().keys.get(label) === 'made') return 'CKR_KEY_HANDLE_INVALID'
    if (key !== undefined) {
      target.ledger.keyUnsure(label)
      await program.done('C_DestroyObject', session, key)
      target.ledger.keyDeleted(label)
    }
    delete labels.deleting
    return OK
  }
  return async () => {
    if (labels.deleting !== undefined) return remove(labels.deleting)
    const { label, key } = await generateKey(thread, target)
    if (keep === 0) return remove(label, key)
    const oldest = labels.kept.push(label) > keep ? labels.kept.shift() : undefined
    return oldest === undefined ? OK : remove(oldest)
  }
}

const find = async (thread: Thread, target: LoadTarget): Promise<Work> => {
  const { program, session, labels, key } = thread
  await aesOf(thread, target)
  return async () => {
    const found = await program.find(session, labelled(key ?? labels.own ?? ''))
    return found.length > 0 ? OK : WRONG_RESULT
  }
}

const sessionKeys = (thread: Thread): Work => {
  const { program, session } = thread
  const label = thread.labels.next()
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
