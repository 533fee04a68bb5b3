import { createConnection } from 'node:net'
import { type Client, HsmError } from '@hsmlab/node-client'
import {
  copyOf,
  isPlainObject,
  type KeyOperations,
  logIn,
  namedMethods,
  type NamedMethods,
} from '@hsmlab/node-client/for-kits'
import type { KeyView } from '@hsmlab/protocol'
import type { ApplicationMethods } from './application-methods.ts'
import type { StaleKeys } from './stale-keys.ts'

/** A key in the HSMs, as `generateKey`, `generateKeyPair` and `findKeys` return it. */
export type HsmKey = Pick<KeyView, 'handle'>

/**
 * The result of `login()`. It has the methods of `hsmlab/client`: docs/appendix/hsmlab-client.md#client. For other mechanisms, these methods
 * also take PKCS#11's templates, handles and mechanisms, with the exports `CKM` and `NO_PARAMETER`. Further methods manage users and keys.
 * All methods reject with `HsmError`. A failed `login()` has `call` in `lost`, not `connection`.
 *
 * With `nats`, `login()` returns the client of `hsmlab/client` itself. It is then for crypto users only, its keys do not name their owner or
 * shares, and all other methods reject with `NotEmbedded`.
 */
export type HsmClient = Readonly<
  NamedMethods<KeyView> & ApplicationMethods & Pick<Client, 'close' | typeof Symbol.asyncDispose>
>

export type Login = Readonly<{ role: 'admin' | 'crypto-user'; username: string; password: string }>

type Arguments = ReadonlyArray<unknown>
type Methods = Readonly<Record<string, (...args: Arguments) => Promise<unknown>>>
type Call = (method: string, args: Arguments) => Promise<unknown>

const always = (): boolean => true
const hasHandle = ([handle, mechanism]: Arguments): boolean => typeof handle === 'number' && isPlainObject(mechanism)
const hasTemplate = ([template]: Arguments): boolean =>
  isPlainObject(template) && Object.keys(template).every((name) => name.startsWith('CKA_'))
const hasFilter = ([filter]: Arguments): boolean =>
  isPlainObject(filter) && ('handle' in filter || 'attributes' in filter || Object.keys(filter).length === 0)

/** The methods that take PKCS#11's values. If a named method has the same name, the arguments decide between the two. */
const TAKES_VALUES = {
  generateKey: hasTemplate,
  generateKeyPair: hasTemplate,
  findKeys: hasFilter,
  sign: hasHandle,
  verify: hasHandle,
  encrypt: hasHandle,
  decrypt: hasHandle,
  wrapKey: hasHandle,
  unwrapKey: hasHandle,
  login: always,
  logout: always,
  deriveKey: always,
  createKey: always,
  copyKey: always,
  revealKey: always,
  createCertificate: always,
  changeCertificate: always,
  findKeysIn: always,
  checkKey: always,
  getKey: always,
  destroyKey: always,
  changeKey: always,
  maskedKey: always,
  adoptKey: always,
  random: always,
  activate: always,
  hsmInfo: always,
  listUsers: always,
  createUser: always,
  deleteUser: always,
  changePassword: always,
  maskedUser: always,
  adoptUser: always,
  endTag: always,
} satisfies Record<keyof ApplicationMethods | 'endTag', (args: Arguments) => boolean>

/** Adds the methods that take values to `named`, and passes their calls to `call`. */
const withValueMethods = (named: object, call: Call): HsmClient => {
  const added = Object.entries<(args: Arguments) => boolean>(TAKES_VALUES).map(([name, takesValues]) => [
    name,
    async (...args: Arguments) =>
      takesValues(args)
        ? call(
            name,
            args.map((each) => (each instanceof Uint8Array ? each : (copyOf(each) ?? each))),
          )
        : (named as Methods)[name]?.(...args),
  ])
  return { ...named, ...(Object.fromEntries(added) as Methods) } as HsmClient
}

/** Passes each method call to `call`, after translating the name of a key type or an algorithm. */
export const hsmClient = (send: Call, stale: StaleKeys): HsmClient => {
  const call: Call = async (method, args) => {
    const result = await send(method, args)
    stale.note(method, result)
    return result
  }
  const forwarded = Object.keys(TAKES_VALUES).map((name) => [name, (...args: Arguments) => call(name, args)])
  const close = (): Promise<unknown> => call('close', [])
  const operations = Object.fromEntries(forwarded) as KeyOperations<KeyView>
  const named = namedMethods({ ...operations, checkStale: (key) => stale.check(key, operations.getKey) })
  return withValueMethods({ ...named, close, [Symbol.asyncDispose]: close }, call)
}

const notOverNats = (what: string): HsmError =>
  new HsmError(
    'NotEmbedded',
    `With nats, login() has only the named methods of a crypto user. For ${what}, use cloudhsm-cli or PKCS#11.`,
  )

/** The client of a cluster whose services are processes. It reaches them through the client proxy at `socket`. */
export const hsmClientOverNats = async (socket: string, { role, username, password }: Login): Promise<HsmClient> => {
  if (role !== 'crypto-user') throw notOverNats('an admin')
  return withValueMethods(
    await logIn({ socket: createConnection({ path: socket }) }, { username, password }),
    (method) => Promise.reject(notOverNats(`this call of ${method}`)),
  )
}
