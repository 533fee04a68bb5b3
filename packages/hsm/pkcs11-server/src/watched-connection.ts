import * as E from 'fp-ts/lib/Either.js'
import { PKCS11_FUNCTIONS, type Pkcs11Function } from '@hsmlab/operator-api'
import { type CkrName, type Rejection, rejectionFor } from '@hsmlab/pkcs11'
import {
  type CallDetails,
  type CallingProcess,
  type CallWatch,
  fingerprintOf,
  type Strike,
  type WatchedCall,
} from '@hsmlab/ports'
import { type CallResult, type Reply, whenDone } from './call-result.ts'
import type { CryptokiConnection } from './cryptoki-connection.ts'
import { callErrorOf, describeAnswer, describeCall, describeRefusal } from './describe-call.ts'
import { unusableKeys } from './unusable-keys.ts'

type Values = ReadonlyArray<unknown>
type CallHandler = (...values: Values) => Reply<unknown>
type InitName = Extract<Pkcs11Function, `${string}Init`>

const OPERATION = /^(C_(?:Encrypt|Decrypt|Digest|Sign|Verify))(?:Init|Update|Final)?$/
/** The calls whose last argument is the size of an output buffer. Only some programs query the length, so faults skip such queries. */
const WITH_ROOM = /^C_(?:(?:En|De)crypt(?:Update|Final)?|(?:Digest|Sign)(?:Final)?|WrapKey)$/
/** The position of the ciphertext among the arguments. */
const CIPHERTEXT_AT: Readonly<Partial<Record<Pkcs11Function, number>>> = {
  C_Decrypt: 1,
  C_DecryptUpdate: 1,
  C_UnwrapKey: 3,
}

const KEY_FUNCTIONS = ['sign', 'verify', 'encrypt', 'decrypt', 'wrap', 'unwrap', 'derive'] as const

const countRefusal = (
  connection: CryptokiConnection,
  name: Pkcs11Function,
  [session, , key]: Values,
  refusal: Rejection,
): void => {
  const operation = KEY_FUNCTIONS.find((each) => name.toLowerCase().startsWith(`c_${each}`))
  if (operation !== undefined)
    connection.countRefusal(
      session as number,
      operation,
      /(?:Init|Key)$/.test(name) ? (key as number) : undefined,
      refusal,
    )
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
    const refusal = rejectionFor('injected', strike.error.code as CkrName, strike.error.message)
    // After a lost answer, the audit has the real outcome, as CloudTrail does.
    if (strike === before) countRefusal(connection, name, values, refusal)
    await endOperation(connection, name, values, hasSucceeded)
    return E.left(refusal)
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

/** `noteRefusal` reports a call that never reached the connection. */
export type WatchedConnection = CryptokiConnection &
  Readonly<{ noteRefusal: (name: string, refusal: Rejection) => void }>

/** Wraps a connection so that `watch` can count calls, record them and inject faults. */
export const watchedConnection = (
  connection: CryptokiConnection,
  watch: CallWatch,
  withOwnFix = (same: Rejection): Rejection => same,
): WatchedConnection => {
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
    const hasRoom = WITH_ROOM.test(name)
    const ciphertextAt = CIPHERTEXT_AT[name]
    return (...values) => {
      const isLengthQuery = hasRoom && values.at(-1) === undefined
      const call = isLengthQuery ? watch.beginUnnumbered(name, usual) : watch.begin(name, detailsOf(name, values))
      const { line } = call
      line?.describe(describeCall(connection, name, values))
      if (ciphertextAt !== undefined) call.note?.({ ciphertext: values[ciphertextAt] as Uint8Array })
      const isStruck = call.before !== undefined || call.after !== undefined
      const start = (): Reply<unknown> => (isStruck ? faultedCall(connection, name, values, call) : run(...values))
      return whenDone(line?.within(start) ?? start(), (answer) => {
        if (!isLengthQuery) unusable.observe(name, values, answer)
        line?.describe(
          E.isLeft(answer)
            ? describeRefusal(connection, name, values, answer.left)
            : describeAnswer(name, answer.right),
        )
        call.end(E.isLeft(answer) ? callErrorOf(withOwnFix(answer.left)) : undefined)
        return answer
      })
    }
  }
  return {
    ...connection,
    ...Object.fromEntries(PKCS11_FUNCTIONS.map((name) => [name, watched(name)])),
    noteRefusal: (name, refusal) => watch.beginUnnumbered(name, usual).end(callErrorOf(refusal)),
    close: () => {
      watch.disconnected(caller)
      return connection.close()
    },
  }
}
