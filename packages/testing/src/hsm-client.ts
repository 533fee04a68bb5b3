import { createConnection } from 'node:net'
import type { KeyView } from '@hsmlab/protocol'
import type { ApplicationMethods } from './application-methods.ts'
import { logIn } from './client/log-in.ts'
import { HsmError } from './hsm-error.ts'
import { type KeyOperations, type NamedMethods, namedMethods } from './named-methods.ts'

/** A key in the HSMs, as `generateKey`, `generateKeyPair` and `findKeys` return it. */
export type HsmKey = Pick<KeyView, 'handle'>

/** A client of the cluster. Its methods take names of algorithms or PKCS#11's values, and reject with `HsmError`. */
export type HsmClient = Readonly<NamedMethods<KeyView> & ApplicationMethods & { close: () => Promise<void> }>

export type Login = Readonly<{ role: 'admin' | 'crypto-user'; username: string; password: string }>

type Call = (method: string, args: ReadonlyArray<unknown>) => Promise<unknown>

const forwarding = (call: Call): HsmClient =>
  new Proxy({} as HsmClient, {
    // `await` looks for `then` on the client.
    get: (_, method) =>
      typeof method === 'string' && method !== 'then'
        ? (...args: ReadonlyArray<unknown>) => call(method, args)
        : undefined,
  })

/** Passes the calls of named methods to `named`, and all others to `call`. Most named methods share their name with one that takes values. */
const withNamed = (named: object, call: Call): HsmClient => {
  const methods = new Map<string, (...args: ReadonlyArray<unknown>) => Promise<unknown>>(Object.entries(named))
  return forwarding((method, args) => {
    const hasName = args.slice(0, 2).some((argument) => typeof argument === 'string')
    const isNamed = hasName || ['getPublicKey', 'deleteKey', 'close'].includes(method)
    return (isNamed ? methods.get(method)?.(...args) : undefined) ?? call(method, args)
  })
}

/** Passes each method call to `call`, after translating the name of a key type or an algorithm. */
export const hsmClient = (call: Call): HsmClient =>
  withNamed(namedMethods(forwarding(call) as unknown as KeyOperations<KeyView>), call)

const notOverNats = (what: string): HsmError =>
  new HsmError(
    'NotEmbedded',
    `With nats, login() has only the named methods of a crypto user. For ${what}, use cloudhsm-cli or PKCS#11.`,
  )

/** The client of a cluster whose services are processes. It reaches them through the client proxy at `socket`. */
export const hsmClientOverNats = async (socket: string, { role, username, password }: Login): Promise<HsmClient> => {
  if (role !== 'crypto-user') throw notOverNats('an admin')
  return withNamed(await logIn({ socket: createConnection({ path: socket }) }, { username, password }), (method) =>
    Promise.reject(notOverNats(`this call of ${method}`)),
  )
}
