import * as E from 'fp-ts/lib/Either.js'
import { toBase64 } from '@hsmlab/base'
import type { KeyHandle, Stamp } from '@hsmlab/domain'
import { CKM, NO_PARAMETER, type Rejection } from '@hsmlab/pkcs11'
import { bodiesOf, type KeyView, type OperationName, type ReplyOf, type RequestOf } from '@hsmlab/protocol'
import { accept, type ScriptedHsm, type ScriptedReply } from './scripted-api.ts'
import { scriptedRecord } from './scripted-keys.ts'

export const BYTES = toBase64(Uint8Array.of(1))
export const MECHANISM = { type: CKM.CKM_ECDSA, parameter: NO_PARAMETER }

export const stampAt = (count: number): Stamp => `${count.toString(16).padStart(17, '0')}-hsm-aaaaaaaaaaa` as Stamp

export const keyRecord = (handle: number, stamp = 1) =>
  scriptedRecord(handle as KeyHandle, 'user1', true, stampAt(stamp))

export const keyView = (handle: number, attributes: KeyView['attributes'] = {}): KeyView => ({
  handle: handle as KeyHandle,
  generation: 1,
  owner: keyRecord(handle).owner,
  sharedWith: [],
  attributes,
})

/** Stores a token key on these HSMs, as another client would. */
export const placeKey = (hsms: ReadonlyArray<ScriptedHsm>, handle: number): KeyHandle => {
  for (const { keys } of hsms) keys.set(handle, keyRecord(handle))
  return handle as KeyHandle
}

/** Overrides one operation, and keeps the scripts of the others. `index` is the HSM's position in `hsms`. */
export const script = <Name extends OperationName>(
  hsms: ReadonlyArray<ScriptedHsm>,
  name: Name,
  respond: (request: RequestOf<Name>, index: number) => Readonly<{ reply: ReplyOf<Name> }> | ScriptedReply | 'usual',
): void => {
  const bodies = bodiesOf(name)
  for (const [index, hsm] of hsms.entries()) {
    const others = hsm.script
    hsm.script = (operation, request) => {
      if (operation !== name) return others(operation, request)
      const response = respond(bodies.request.decode(request.body)!, index)
      return typeof response === 'object' && 'reply' in response
        ? accept(bodies.reply.encode(response.reply))
        : response
    }
  }
}

/** The requests of one operation, HSM by HSM. */
export const requestsOf = <Name extends OperationName>(
  hsms: ReadonlyArray<ScriptedHsm>,
  name: Name,
): ReadonlyArray<RequestOf<Name>> =>
  hsms.flatMap(({ asked }) =>
    asked.filter((request) => request.name === name).map(({ body }) => bodiesOf(name).request.decode(body)!),
  )

export const countsOf = (hsms: ReadonlyArray<ScriptedHsm>, name: OperationName): ReadonlyArray<number> =>
  hsms.map(({ counts }) => counts(name))

/** `OK`, or the code and message of the failure. */
export const outcome = (result: E.Either<Rejection, unknown>): string =>
  E.isRight(result) ? 'OK' : `${result.left._tag}: ${result.left.message}`

export const right = <A>(result: E.Either<unknown, A>): A => {
  if (E.isLeft(result)) throw new Error(JSON.stringify(result.left))
  return result.right
}
