import * as E from 'fp-ts/lib/Either.js'
import { invariant, utf8Text } from '@hsmlab/base'
import type { Application, ClusterKey } from '@hsmlab/client'
import { materialOf } from '@hsmlab/crypto'
import {
  CERTIFICATE_CONSTANTS,
  newKeyPair,
  newSecretKey,
  NO_CRYPTO_USER,
  NO_KEY_TO_USE,
  NO_OBJECT,
  type ObjectAttributes,
  pairMaterial,
} from '@hsmlab/domain/hsm'
import type { KeyHandle, Username } from '@hsmlab/domain'
import { refuse, type Rejection } from '@hsmlab/pkcs11'
import type { HsmInfo, KeyFilter, KeyView } from '@hsmlab/protocol'
import { exchangeCalls } from './key-exchange.ts'
import type { SoftKey } from './soft-key.ts'
import { addKey, dropKeys, type SoftAccess, type SoftState, takeHandle } from './soft-state.ts'

const matches = ({ attributes }: KeyView, wanted: ObjectAttributes): boolean =>
  Object.entries(wanted).every(([name, value]) => attributes[name as keyof ObjectAttributes] === value)

const isPublicObject = ({ attributes }: KeyView): boolean =>
  attributes.CKA_CLASS === 'CKO_PUBLIC_KEY' || attributes.CKA_CLASS === 'CKO_CERTIFICATE'

const isSessionKey = ({ tag }: SoftKey): boolean => tag !== 0

const notOffered = async () => refuse('CKR_FUNCTION_NOT_SUPPORTED', 'The soft token does not have this operation.')

const NOT_OFFERED = {
  activate: notOffered,
  listUsers: notOffered,
  createUser: notOffered,
  deleteUser: notOffered,
  changePassword: notOffered,
  maskedKey: notOffered,
  adoptKey: notOffered,
  maskedUser: notOffered,
  adoptUser: notOffered,
  quorum: {
    values: notOffered,
    setValue: notOffered,
    timeouts: notOffered,
    setTimeouts: notOffered,
    issue: notOffered,
    approve: notOffered,
    tokens: notOffered,
    deleteTokens: notOffered,
    register: notOffered,
    challenges: notOffered,
  },
  mtls: { policy: notOffered, register: notOffered, deregister: notOffered, setLevel: notOffered },
}

/** The state, the users and the HSM info of a soft token. */
export type SoftToken = Readonly<{ state: SoftState; users: Readonly<Record<string, string>>; hsmInfo: HsmInfo }>

const creationCalls = (
  state: SoftState,
  asUser: SoftAccess['asUser'],
): Pick<Application, 'generateKey' | 'generateKeyPair' | 'createCertificate'> => ({
  generateKey: (template, { mechanism, tag }) =>
    asUser('generateKey', (owner) => {
      const created = newSecretKey(template, mechanism, state.mode)
      if (E.isLeft(created)) return created
      const { fixed, lengthBytes } = created.right
      const material = materialOf(
        { keyClass: fixed.CKA_CLASS, keyType: fixed.CKA_KEY_TYPE },
        state.randomBytes(lengthBytes),
      )
      invariant(material !== undefined, 'random bytes are a secret key')
      return addKey(state, { made: created.right, material, handle: takeHandle(state), owner, tag })
    }),
  generateKeyPair: (publicTemplate, privateTemplate, { mechanism, tag }) =>
    asUser('generateKeyPair', async (owner) => {
      const created = newKeyPair(publicTemplate, privateTemplate, mechanism, state.mode)
      if (E.isLeft(created)) return created
      const { publicMaterial, privateMaterial } = await pairMaterial(state.engine, created.right.parameters)
      const handle = takeHandle(state)
      const publicKey = addKey(state, { made: created.right.public, material: publicMaterial, handle, owner, tag })
      const half = { material: privateMaterial, handle: (handle + 1) as KeyHandle, owner, tag }
      const privateKey = addKey(state, { made: created.right.private, ...half })
      if (E.isLeft(publicKey)) return publicKey
      return E.isLeft(privateKey) ? privateKey : E.right({ publicKey: publicKey.right, privateKey: privateKey.right })
    }),
  createCertificate: (certificate) =>
    asUser('createCertificate', (owner) => {
      const handle = takeHandle(state)
      const attributes = { ...certificate, ...CERTIFICATE_CONSTANTS }
      const view: KeyView = { handle, generation: 0, owner, sharedWith: [], attributes }
      state.certificates.set(handle, view)
      return E.right(view)
    }),
})

export const openSoftApplication = ({ state, users, hsmInfo }: SoftToken): Application => {
  const { engine, keys, certificates } = state
  let user: Username | undefined

  const count = (name: string): void => void state.calls.set(name, (state.calls.get(name) ?? 0) + 1)

  /** Counts the call, and fails it if `failWith` is set. */
  const counted = async <A>(name: string, run: () => E.Either<Rejection, A>): Promise<E.Either<Rejection, A>> => {
    count(name)
    return state.failing ?? run()
  }
  const asUser: SoftAccess['asUser'] = async (name, run) => {
    count(name)
    if (state.failing !== undefined) return state.failing
    if (user === undefined) return E.left(NO_CRYPTO_USER)
    return run(user)
  }
  const withKey: SoftAccess['withKey'] = (name, handle, run) =>
    asUser(name, (owner) => {
      const key = keys.get(handle)
      return key?.view.owner === owner ? run(key) : E.left(NO_KEY_TO_USE)
    })
  const found = ({ handle, attributes = {} }: KeyFilter): ReadonlyArray<ClusterKey> =>
    [...[...keys.values()].map(({ view }) => view), ...certificates.values()]
      .filter((view) => isPublicObject(view) || view.owner === user)
      .filter((view) => (handle === undefined || view.handle === handle) && matches(view, attributes))
      .map((key) => ({ key, coverage: 'full', holders: 3 }))

  return {
    ...creationCalls(state, asUser),
    ...exchangeCalls({ state, asUser, withKey }),
    login: (_role, username, password) =>
      counted('login', () => {
        const known = users[username.toLowerCase()]
        if (known === undefined || utf8Text(password) !== known)
          return refuse('CKR_PIN_INCORRECT', 'The user name or the password is wrong.')
        user = username.toLowerCase() as Username
        return E.right({ username: user, role: 'crypto-user' })
      }),
    logout: async () => {
      count('logout')
      user = undefined
      dropKeys(state, isSessionKey)
      return E.right(undefined)
    },
    endLoginWithConnection: () => undefined,
    loggedIn: () => (user === undefined ? undefined : { username: user, role: 'crypto-user' }),
    close: async () => {
      count('close')
      user = undefined
      dropKeys(state, isSessionKey)
    },
    changeCertificate: (handle, changes) =>
      asUser('changeCertificate', () => {
        const view = certificates.get(handle)
        if (view === undefined) return E.left(NO_OBJECT)
        certificates.set(handle, { ...view, attributes: { ...view.attributes, ...changes } })
        return E.right(undefined)
      }),
    findKeys: (filter) => counted('findKeys', () => E.right(found(filter))),
    findKeysIn: (filter, { skip = 0, limit = Infinity }) =>
      counted('findKeys', () => {
        const all = found(filter)
        return E.right({ keys: all.slice(skip, skip + limit), total: all.length })
      }),
    checkKey: async () => E.right(undefined),
    getKey: (handle) =>
      counted('getKey', () => {
        const view = keys.get(handle)?.view ?? certificates.get(handle)
        return view === undefined ? E.left(NO_KEY_TO_USE) : E.right(view)
      }),
    destroyKey: async (handle) => {
      if (certificates.delete(handle)) return counted('destroyKey', () => E.right(undefined))
      return withKey('destroyKey', handle, ({ view }) => {
        if (view.attributes.CKA_DESTROYABLE === false)
          return refuse('CKR_ACTION_PROHIBITED', 'The key has CKA_DESTROYABLE false.')
        dropKeys(state, (key) => key.view.handle === handle)
        return E.right(undefined)
      })
    },
    beginRequest: () => () => undefined,
    countMiss: (operation) => count(`${operation} missed`),
    beginUse: (operation) => (refusal) => count(`${operation} ${refusal?._tag ?? 'used'}`),
    endTag: async (tag) => {
      count('endTag')
      dropKeys(state, (key) => key.tag === tag)
    },
    sign: (handle, mechanism, message) => withKey('sign', handle, ({ open }) => engine.sign(open, mechanism, message)),
    verify: (handle, mechanism, message, signature) =>
      withKey('verify', handle, async ({ open }) =>
        E.map(() => undefined)(await engine.verify(open, mechanism, message, signature)),
      ),
    encrypt: (handle, mechanism, plaintext) =>
      withKey('encrypt', handle, ({ open }) => engine.encrypt(open, mechanism, plaintext)),
    decrypt: (handle, mechanism, ciphertext) =>
      withKey('decrypt', handle, ({ open }) => engine.decrypt(open, mechanism, ciphertext)),
    random: (wanted) => asUser('random', () => E.right(state.randomBytes(wanted))),
    hsmInfo: async () => state.failing ?? E.right([hsmInfo]),
    ...NOT_OFFERED,
  }
}
