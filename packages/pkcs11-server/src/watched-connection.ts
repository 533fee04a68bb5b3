import * as E from 'fp-ts/lib/Either.js'
import { type CkrName, rejectionFor } from '@hsmlab/pkcs11'
import {
  type CallDetails,
  type CallError,
  type CallingProcess,
  type CallWatch,
  fingerprintOf,
  type Strike,
  type WatchedCall,
} from '@hsmlab/ports'
import { PKCS11_FUNCTIONS, type Pkcs11Function } from '@hsmlab/protocol/local'
import { type CallResult, type Reply, whenDone } from './call-result.ts'
import type { CryptokiConnection } from './cryptoki-connection.ts'
import { unusableKeys } from './unusable-keys.ts'

type Values = ReadonlyArray<unknown>
type CallHandler = (...values: Values) => Reply<unknown>
type InitName = Extract<Pkcs11Function, `${string}Init`>

const OPERATION = /^(C_(?:Encrypt|Decrypt|Digest|Sign|Verify))(?:Init|Update|Final)?$/
/** The calls whose last argument is the size of an output buffer. */
const WITH_ROOM = /^C_(?:(?:En|De)crypt(?:Update|Final)?|(?:Digest|Sign)(?:Final)?|WrapKey)$/
/** The position of the ciphertext among the arguments. */
const CIPHERTEXT_AT: Readonly<Partial<Record<Pkcs11Function, number>>> = {
  C_Decrypt: 1,
  C_DecryptUpdate: 1,
  C_UnwrapKey: 3,
}

/**
 * Identifies calls that are neither counted nor hit by faults. Length queries are exempt, because only some programs make them. An Init
 * call without a mechanism is exempt, because our module uses it to cancel an operation after a failure.
 */
const uncounted = (name: Pkcs11Function): ((values: Values) => boolean) => {
  if (WITH_ROOM.test(name)) return (values) => values.at(-1) === undefined
  if (OPERATION.test(name) && name.endsWith('Init')) return ([, mechanism]) => mechanism === undefined
  return () => false
}

/** A failed call terminates its operation (PKCS#11 v2.40 §5.8 to §5.12), and a failed Init call starts none. */
const endOperation = async (
  connection: CryptokiConnection,
  name: Pkcs11Function,
  [first]: Values,
  hasSucceeded: boolean,
): Promise<unknown> => {
  const session = first as number
  if (name.endsWith('Init') && !hasSucceeded) return undefined
  if (name === 'C_FindObjectsInit' || name === 'C_FindObjectsFinal') return connection.C_FindObjectsFinal(session)
  const operation = OPERATION.exec(name)?.[1]
  if (operation === undefined) return undefined
  return connection[`${operation}Init` as Exclude<InitName, 'C_FindObjectsInit'>](session, undefined, 0)
}

const errorOf = (answer: CallResult<unknown>): CallError | undefined =>
  E.isLeft(answer)
    ? { code: answer.left._tag, message: answer.left.message, reasonCode: answer.left.reasonCode }
    : undefined

const faultedCall = async (
  connection: CryptokiConnection,
  name: Pkcs11Function,
  values: Values,
  { before, after }: WatchedCall,
): Promise<CallResult<unknown>> => {
  const suffer = async (strike: Strike | undefined, hasSucceeded: boolean): Promise<CallResult<never> | undefined> => {
    if (strike === undefined) return undefined
    await strike.wait()
    for (const loss of strike.losses) await connection.lose(loss)
    if (strike.error === undefined) return undefined
    await endOperation(connection, name, values, hasSucceeded)
    return E.left(rejectionFor('injected', strike.error.code as CkrName, strike.error.message))
  }
  // The caller wipes a PIN as soon as this function returns.
  const pin = name === 'C_Login' ? Uint8Array.from(values[2] as Uint8Array) : undefined
  try {
    const refusal = await suffer(before, false)
    if (refusal !== undefined) return refusal
    const answer = await (connection[name] as CallHandler)(...(pin === undefined ? values : values.with(2, pin)))
    return (await suffer(after, E.isRight(answer))) ?? answer
  } finally {
    pin?.fill(0)
  }
}

/** Wraps a connection so that `watch` can count calls, record them and inject faults. */
export const watchedConnection = (connection: CryptokiConnection, watch: CallWatch): CryptokiConnection => {
  const unusable = unusableKeys(connection)
  const caller: CallingProcess = { state: connection.state, takeUnusableKeys: unusable.take }
  const usual: CallDetails = { process: caller }
  /** The sessions whose current operation continues a message. */
  const continuing = new Set<number>()
  const detailsOf = (name: Pkcs11Function, [first, second]: Values): CallDetails => {
    if (name === 'C_FindObjectsInit') return { ...usual, fingerprint: () => fingerprintOf(second) }
    const session = first as number
    if (!name.endsWith('Init')) return continuing.delete(session) ? { ...usual, isLaterPart: true } : usual
    if (connection.isLaterPart(session)) continuing.add(session)
    return usual
  }
  const watched = (name: Pkcs11Function): CallHandler => {
    const run = connection[name] as CallHandler
    const isUncounted = uncounted(name)
    const ciphertextAt = CIPHERTEXT_AT[name]
    return (...values) => {
      if (isUncounted(values)) return run(...values)
      const call = watch.begin(name, detailsOf(name, values))
      if (ciphertextAt !== undefined) call.note?.({ ciphertext: values[ciphertextAt] as Uint8Array })
      const isStruck = call.before !== undefined || call.after !== undefined
      return whenDone(isStruck ? faultedCall(connection, name, values, call) : run(...values), (answer) => {
        unusable.observe(name, values, answer)
        call.end(errorOf(answer))
        return answer
      })
    }
  }
  return {
    ...connection,
    ...Object.fromEntries(PKCS11_FUNCTIONS.map((name) => [name, watched(name)])),
    close: () => {
      watch.disconnected(caller)
      return connection.close()
    },
  }
}
