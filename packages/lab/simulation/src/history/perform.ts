import * as E from 'fp-ts/lib/Either.js'
import { equalBytes, fromBase64, toBase64, utf8Bytes } from '@hsmlab/base'
import type { Application, ClientResult } from '@hsmlab/client'
import { type CryptoEngine, ecParams, ecPointOf } from '@hsmlab/crypto'
import type { KeyChange, KeyTemplate } from '@hsmlab/domain/hsm'
import type { KeyHandle, Username } from '@hsmlab/domain'
import { CKM, type Mechanism, NO_PARAMETER, rejection } from '@hsmlab/pkcs11'
import type { KeyView } from '@hsmlab/protocol'
import { SECRETS } from '../check/secrets.ts'
import { FRIEND } from '../cluster/programs.ts'
import { changeUser, logInOnce } from './perform-users.ts'
import { DONE, NOTHING_TO_DO, nothingOf, type Performance, type Performer, type Result } from './performance.ts'
import type { CreatedKey, KeyUse } from './record.ts'
import { startProgram } from './start-program.ts'
import type { ProbeCall } from './steps.ts'

const USAGE: KeyTemplate = { CKA_ENCRYPT: true, CKA_DECRYPT: true }
const WRAPPING: KeyTemplate = { CKA_WRAP: true, CKA_UNWRAP: true }
const LENGTH: KeyTemplate = { CKA_VALUE_LEN: 32 }
const KIND: KeyTemplate = { CKA_CLASS: 'CKO_SECRET_KEY', CKA_KEY_TYPE: 'CKK_AES' }
const PUBLIC: KeyTemplate = { CKA_TOKEN: true, CKA_VERIFY: true, CKA_EC_PARAMS: toBase64(ecParams('secp256r1')) }
const PRIVATE: KeyTemplate = { CKA_TOKEN: true, CKA_SIGN: true }
const ECDSA: Mechanism = { type: CKM.CKM_ECDSA_SHA256, parameter: NO_PARAMETER }
const KWP: Mechanism = { type: CKM.CKM_CLOUDHSM_AES_KEY_WRAP_ZERO_PAD, parameter: NO_PARAMETER }
const CBC: Mechanism = { type: CKM.CKM_AES_CBC_PAD, parameter: { _tag: 'iv', iv: new Uint8Array(16).fill(7) } }

/** The label that a step gives to a key. */
export const labelOf = (step: number) => ({ CKA_LABEL: toBase64(utf8Bytes(`key ${step}`)) })

/** Every third key is imported instead of generated. */
const IMPORTED_EVERY = 3
const valueOf = (id: number): Uint8Array => {
  const value = new Uint8Array(32)
  value.set(utf8Bytes(`${SECRETS.key} ${id}`))
  return value
}

const makeAes: Performer = async ({ application, step: { id, operation }, journal: { keys } }) => {
  const template = { ...USAGE, ...WRAPPING, ...labelOf(id), CKA_TOKEN: true }
  const isShared = operation.type === 'make-aes' && operation.isShared === true
  const options = { tag: 0, ...(isShared && { sharedWith: [FRIEND as Username] }) }
  const created = await (id % IMPORTED_EVERY === 0
    ? application.createKey({ ...KIND, ...template }, valueOf(id), options)
    : application.generateKey({ ...template, ...LENGTH }, { ...options, mechanism: CKM.CKM_AES_KEY_GEN }))
  if (E.isLeft(created)) return created
  keys.set(id, { views: [created.right] })
  return DONE
}

const makePair: Performer = async ({ application, step: { id }, journal: { keys } }) => {
  const label = labelOf(id)
  const options = { mechanism: CKM.CKM_EC_KEY_PAIR_GEN, tag: 0 }
  const created = await application.generateKeyPair({ ...PUBLIC, ...label }, { ...PRIVATE, ...label }, options)
  if (E.isLeft(created)) return created
  keys.set(id, { views: [created.right.publicKey, created.right.privateKey] })
  return DONE
}

/** Bytes as long as a small X.509 certificate. HSMs do not parse them. */
const CERTIFICATE_BYTES = 300
const certificateOf = (id: number) => {
  const value = new Uint8Array(CERTIFICATE_BYTES).fill(0x30)
  value.set(utf8Bytes(`certificate of step ${id}`))
  return { CKA_VALUE: toBase64(value), CKA_SUBJECT: toBase64(utf8Bytes(`CN=step ${id}`)), ...labelOf(id) }
}

const makeCertificate: Performer = async ({ application, step: { id }, journal: { keys } }) => {
  const stored = await application.createCertificate(certificateOf(id))
  if (E.isLeft(stored)) return stored
  keys.set(id, { views: [stored.right] })
  return DONE
}

/** Wraps a session key with itself and unwraps it. */
const passOn = async (application: Application, tag: number): ClientResult<KeyView> => {
  const template = { ...LENGTH, ...WRAPPING, CKA_TOKEN: false }
  const created = await application.generateKey(template, { mechanism: CKM.CKM_AES_KEY_GEN, tag })
  if (E.isLeft(created)) return created
  const { handle } = created.right
  const wrapped = await application.wrapKey(handle, KWP, handle)
  return E.isLeft(wrapped)
    ? wrapped
    : application.unwrapKey(handle, KWP, wrapped.right, { ...KIND, ...USAGE, CKA_TOKEN: false }, { tag })
}

/** Creates session keys and uses them immediately. No promise covers their later use. */
const makeSessionKey: Performer = async (performance) => {
  const { application, step } = performance
  const tag = step.id + 1
  const created = await passOn(application, tag)
  const crypted = E.isLeft(created) ? created : await cryptWith(performance, undefined, created.right.handle)
  await application.endTag(tag)
  return crypted
}

/** Calls an operation with a token key, and records it if it succeeds. */
const used = async <A>(
  { step, journal, now }: Performance,
  key: number | undefined,
  call: KeyUse['call'],
  make: () => ClientResult<A>,
): ClientResult<A> => {
  const invokedAt = now()
  const result = await make()
  if (key !== undefined && E.isRight(result)) journal.uses.push({ step, key, invokedAt, call })
  return result
}

const cryptWith = async (performance: Performance, key: number | undefined, handle: KeyHandle): Promise<Result> => {
  const { application, step, journal } = performance
  const plaintext = utf8Bytes(`${SECRETS.plaintext} ${step.id}`)
  const encrypted = await used(performance, key, 'encrypt', () => application.encrypt(handle, CBC, plaintext))
  if (E.isLeft(encrypted)) return encrypted
  const decrypted = await used(performance, key, 'decrypt', () => application.decrypt(handle, CBC, encrypted.right))
  const note = (what: string): void => void journal.wrong.push({ step: step.id, what })
  if (E.isLeft(decrypted)) {
    if (decrypted.left._tag === 'CKR_ENCRYPTED_DATA_INVALID') note(`what key ${handle} encrypted does not decrypt`)
    return decrypted
  }
  if (!equalBytes(decrypted.right, plaintext)) note(`key ${handle} decrypts to something else`)
  return DONE
}

const isSignedBy = async (
  engine: CryptoEngine,
  { attributes }: KeyView,
  message: Uint8Array,
  signature: Uint8Array,
): Promise<boolean> => {
  const point = attributes.CKA_EC_POINT === undefined ? undefined : ecPointOf(fromBase64(attributes.CKA_EC_POINT))
  if (point === undefined) return false
  const key = engine.open({ _tag: 'ec-public', curve: 'secp256r1', point })
  return E.isRight(key) && E.isRight(await engine.verify(key.right, ECDSA, message, signature))
}

const signWith = async (performance: Performance, key: number, { views }: CreatedKey): Promise<Result> => {
  const { application, cluster, step, journal } = performance
  const [publicKey, privateKey] = views
  if (publicKey === undefined || privateKey === undefined) return NOTHING_TO_DO
  const message = utf8Bytes(`message of step ${step.id}`)
  const signed = await used(performance, key, 'sign', () => application.sign(privateKey.handle, ECDSA, message))
  if (E.isLeft(signed)) return signed
  if (!(await isSignedBy(cluster.world.verifier, publicKey, message, signed.right))) {
    journal.wrong.push({ step: step.id, what: `the signature by key ${privateKey.handle} does not verify` })
  }
  return DONE
}

const getKey = async (performance: Performance, key: number, { views: [view] }: CreatedKey): Promise<Result> => {
  const { application, step, journal } = performance
  if (view === undefined) return NOTHING_TO_DO
  const got = await used(performance, key, 'get', () => application.getKey(view.handle))
  if (E.isLeft(got)) return got
  if (got.right.attributes.CKA_CHECK_VALUE !== view.attributes.CKA_CHECK_VALUE) {
    journal.wrong.push({ step: step.id, what: `another key has the handle ${view.handle}` })
  }
  return DONE
}

/** Wraps a key, and unwraps it as a new token key, which must have the same value. */
const wrapAndUnwrap = async (performance: Performance, key: number, under: number): Promise<Result> => {
  const { application, step, journal } = performance
  const [payload, wrapping] = [key, under].map((id) => journal.keys.get(id)?.views[0])
  if (payload === undefined || wrapping === undefined) return NOTHING_TO_DO
  const wrapped = await used(performance, key, 'wrap', () => application.wrapKey(wrapping.handle, KWP, payload.handle))
  if (E.isLeft(wrapped)) return wrapped
  const template = { ...KIND, ...USAGE, ...labelOf(step.id), CKA_TOKEN: true }
  const copy = await application.unwrapKey(wrapping.handle, KWP, wrapped.right, template, { tag: 0 })
  if (E.isLeft(copy)) return copy
  journal.keys.set(step.id, { views: [copy.right] })
  if (copy.right.attributes.CKA_CHECK_VALUE !== payload.attributes.CKA_CHECK_VALUE) {
    journal.wrong.push({ step: step.id, what: `key ${payload.handle} unwraps to another key` })
  }
  return DONE
}

/** Succeeds if the program's user can reach the key. */
const probe = async (application: Application, { views: [view] }: CreatedKey, call: ProbeCall): Promise<Result> => {
  if (view === undefined) return NOTHING_TO_DO
  const { handle } = view
  switch (call) {
    case 'encrypt':
      return nothingOf(await application.encrypt(handle, CBC, utf8Bytes(SECRETS.plaintext)))
    case 'get':
      return nothingOf(await application.getKey(handle))
    case 'find': {
      const found = await application.findKeys({})
      if (E.isLeft(found)) return found
      const isListed = found.right.some(({ key }) => key.handle === handle)
      return isListed ? DONE : E.left(rejection('CKR_OBJECT_HANDLE_INVALID', 'The search does not list the key.'))
    }
  }
}

/** Deletes a key. For a pair, deletes the second key only after the first is deleted. */
const deleteKey = async (application: Application, key: CreatedKey): Promise<Result> => {
  for (const { handle } of key.views) {
    const deleted = await application.destroyKey(handle)
    if (E.isLeft(deleted)) return deleted
  }
  return DONE
}

/** Changes a key, or the public key of a pair. */
const changeKey = async (
  application: Application,
  { views: [view] }: CreatedKey,
  change: KeyChange,
): Promise<Result> => (view === undefined ? NOTHING_TO_DO : nothingOf(await application.changeKey(view.handle, change)))

const label = async (application: Application, key: CreatedKey, step: number): Promise<Result> => {
  const [view] = key.views
  if (view?.attributes.CKA_CLASS !== 'CKO_CERTIFICATE')
    return changeKey(application, key, { attributes: labelOf(step) })
  return nothingOf(await application.changeCertificate(view.handle, labelOf(step)))
}

const findAll: Performer = async ({ application, step: { id }, journal: { found } }) => {
  const keys = await application.findKeys({})
  if (E.isLeft(keys)) return keys
  found.set(
    id,
    keys.right.map(({ key }) => key.handle),
  )
  return DONE
}

/** Executes a step. Returns `nothing to do` if the creation of its key was never acknowledged. */
export const perform: Performer = async (performance) => {
  const { application, step, journal } = performance
  const { operation, id } = step
  const withKey = async (key: number, use: (key: CreatedKey) => Promise<Result>): Promise<Result> => {
    const created = journal.keys.get(key)
    return created === undefined ? NOTHING_TO_DO : await use(created)
  }
  switch (operation.type) {
    case 'make-aes':
      return makeAes(performance)
    case 'make-pair':
      return makePair(performance)
    case 'make-certificate':
      return makeCertificate(performance)
    case 'make-session-key':
      return makeSessionKey(performance)
    case 'sign':
      return withKey(operation.key, (key) => signWith(performance, operation.key, key))
    case 'crypt':
      return withKey(operation.key, async ({ views: [view] }) =>
        view === undefined ? NOTHING_TO_DO : await cryptWith(performance, operation.key, view.handle),
      )
    case 'get':
      return withKey(operation.key, (key) => getKey(performance, operation.key, key))
    case 'delete':
      return withKey(operation.key, (key) => deleteKey(application, key))
    case 'label':
      return withKey(operation.key, (key) => label(application, key, id))
    case 'share': {
      const share = { username: FRIEND as Username, shared: operation.shared }
      return withKey(operation.key, (key) => changeKey(application, key, { share }))
    }
    case 'set-extractable': {
      const attributes = { CKA_EXTRACTABLE: operation.extractable }
      return withKey(operation.key, (key) => changeKey(application, key, { attributes }))
    }
    case 'wrap':
      return wrapAndUnwrap(performance, operation.key, operation.under)
    case 'probe-share':
      return withKey(operation.target, (key) => probe(application, key, operation.call))
    case 'forbidden':
      return perform({ ...performance, step: { ...step, operation: operation.attempt } })
    case 'find':
      return findAll(performance)
    case 'create-user':
    case 'change-password':
    case 'delete-user':
      return changeUser(performance, operation)
    case 'log-in':
      return logInOnce(performance, operation)
    case 'start-program':
      return startProgram(performance, operation.zone, makeAes)
  }
}
