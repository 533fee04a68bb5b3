import * as E from 'fp-ts/lib/Either.js'
import type { Rejection } from '@hsmlab/pkcs11'
import type { ProgramIdentity } from '@hsmlab/ports'
import type { Application, ClientResult } from '../api.ts'
import type { ApplicationState } from '../state.ts'
import { type CountUse, type EndUse, type KeyFunction, SESSION_KEYS } from '../use-counter.ts'

const UNCOUNTED: EndUse = () => undefined

/** Implements `Application.beginUse`. The user is recorded at the start, because a logout may happen before the response. */
export const useBeginner = (application: ApplicationState, program: ProgramIdentity): Application['beginUse'] => {
  const { cluster, sessionKeys } = application
  const { uses } = cluster.env
  if (uses === undefined) return () => UNCOUNTED
  let known: Readonly<{ user: string; clusterId: string; count: CountUse }> | undefined
  return (operation, handle) => {
    const [user, clusterId] = [application.identity?.username ?? '', cluster.clusterId ?? '']
    if (known?.user !== user || known.clusterId !== clusterId) {
      known = { user, clusterId, count: uses.of({ clusterId, user, ...program }) }
    }
    const { count } = known
    const counted = sessionKeys.has(handle) ? SESSION_KEYS : handle
    return (refusal?: Rejection) => count(operation, counted, refusal)
  }
}

/** Implements `Application.countMiss`. Only crypto users count, because nobody else can use a key. */
export const missCounter =
  (application: ApplicationState, program: ProgramIdentity): Application['countMiss'] =>
  (operation, filter) => {
    const { identity, cluster } = application
    if (identity?.loggedInAs !== 'crypto-user') return
    cluster.env.uses?.missesOf({ clusterId: cluster.clusterId ?? '', user: identity.username, ...program })(
      operation,
      filter,
    )
  }

/** Wraps the application so that lookups without a result are counted. An HSM treats a key that is hidden from the user as missing. */
export const countingMisses = (application: Application): Application => ({
  ...application,
  findKeys: async (filter) => {
    const found = await application.findKeys(filter)
    if (E.isRight(found) && found.right.length === 0) application.countMiss('find', filter)
    return found
  },
  findKeysIn: async (filter, window) => {
    const found = await application.findKeysIn(filter, window)
    if (E.isRight(found) && found.right.total === 0) application.countMiss('find', filter)
    return found
  },
  getKey: async (handle) => {
    const key = await application.getKey(handle)
    if (E.isLeft(key) && key.left._tag === 'CKR_OBJECT_HANDLE_INVALID') application.countMiss('find', { handle })
    return key
  },
})

/** Wraps the application so that every call with a key counts as one use. `recordingRequests` counts wraps. */
export const countingCalls = (application: Application): Application => {
  const counted =
    <Handle extends number, Rest extends ReadonlyArray<unknown>, A>(
      operation: KeyFunction,
      run: (handle: Handle, ...rest: Rest) => ClientResult<A>,
    ) =>
    async (handle: Handle, ...rest: Rest): ClientResult<A> => {
      const end = application.beginUse(operation, handle)
      const answer = await run(handle, ...rest)
      end(E.isLeft(answer) ? answer.left : undefined)
      return answer
    }
  return {
    ...application,
    sign: counted('sign', application.sign),
    verify: counted('verify', application.verify),
    encrypt: counted('encrypt', application.encrypt),
    decrypt: counted('decrypt', application.decrypt),
    unwrapKey: counted('unwrap', application.unwrapKey),
    deriveKey: counted('derive', application.deriveKey),
  }
}
