import * as E from 'fp-ts/lib/Either.js'
import { invariant } from '@hsmlab/base'
import { checkMechanism, mechanismFacts } from '@hsmlab/crypto'
import { CKM, nameOf } from '@hsmlab/pkcs11'
import { DONE, type Reply, whenDone } from '../call-result.ts'
import type { CallMechanism } from '../call-mechanism.ts'
import type { CryptokiConnection } from '../cryptoki-connection.ts'
import { beginKeyOperation, withCheckedKey } from '../operations/begin.ts'
import { decryptOperation, encryptOperation } from '../operations/cipher.ts'
import { digestOperation } from '../operations/digest.ts'
import { type KeyOperation, signOperation, verifyOperation } from '../operations/sign.ts'
import type { Output } from '../output.ts'
import { NO_MECHANISM, NO_OPERATION, OPERATION_ACTIVE, takesNoParameter } from '../refusals.ts'
import type { KeyUse, Operations, Session } from '../session/session.ts'
import { beginContext } from './begin-context.ts'
import { beginUse } from './key-use.ts'
import { type Connection, inSession } from './state.ts'

type Kind = Exclude<keyof Operations, 'find'>
type OperationOf<K extends Kind> = Exclude<Operations[K], undefined>

/** Finishes the operation, unless the result is only the required buffer size. */
const ending = <A>(operations: Operations, kind: Kind, reply: Reply<A>, use: KeyUse | undefined): Reply<A> =>
  whenDone(reply, (answer) => {
    use?.(answer)
    if (E.isLeft(answer) || typeof answer.right !== 'number') operations[kind] = undefined
    return answer
  })

/** Keeps the operation active, unless it failed. */
const continuing = <A>(operations: Operations, kind: Kind, reply: Reply<A>, use: KeyUse | undefined): Reply<A> =>
  whenDone(reply, (answer) => {
    use?.(answer, true)
    if (E.isLeft(answer)) operations[kind] = undefined
    return answer
  })

type CryptoCalls = Pick<
  CryptokiConnection,
  | 'C_EncryptInit'
  | 'C_Encrypt'
  | 'C_EncryptUpdate'
  | 'C_EncryptFinal'
  | 'C_DecryptInit'
  | 'C_Decrypt'
  | 'C_DecryptUpdate'
  | 'C_DecryptFinal'
  | 'C_DigestInit'
  | 'C_Digest'
  | 'C_DigestUpdate'
  | 'C_DigestFinal'
  | 'C_SignInit'
  | 'C_Sign'
  | 'C_SignUpdate'
  | 'C_SignFinal'
  | 'C_VerifyInit'
  | 'C_Verify'
  | 'C_VerifyUpdate'
  | 'C_VerifyFinal'
>

export const cryptoCalls = (connection: Connection): CryptoCalls => {
  const { engine, facts } = connection.shared

  /** C_…Init: starts an operation, or cancels the active one if there is no mechanism (PKCS#11 v3.0 §5.8). */
  const init = <K extends Kind>(
    handle: number,
    kind: K,
    mechanism: CallMechanism | undefined,
    make: (session: Session, mechanism: CallMechanism) => Reply<OperationOf<K>>,
  ): Reply<void> =>
    inSession(connection, handle, (session) => {
      const { operations } = session
      if (mechanism === undefined) {
        if (operations[kind] === undefined) return NO_MECHANISM
        operations[kind] = undefined
        return DONE
      }
      if (operations[kind] !== undefined) return OPERATION_ACTIVE
      session.mechanisms[kind] = mechanism.type
      return whenDone(make(session, mechanism), (created) => {
        if (E.isLeft(created)) return created
        operations[kind] = created.right
        return DONE
      })
    })

  const initWithKey = <K extends Exclude<Kind, 'digest'>>(
    handle: number,
    kind: K,
    mechanism: CallMechanism | undefined,
    key: number,
    make: (operation: KeyOperation) => OperationOf<K>,
  ): Reply<void> =>
    init(handle, kind, mechanism, (session, given) => {
      const begin = () => beginKeyOperation(beginContext(connection, session), session, kind, given, key)
      return whenDone(withCheckedKey(session, kind, key, begin), (begun) => {
        const use = beginUse(session, kind, key)
        session.uses[kind] = use
        if (E.isRight(begun)) return E.right(make(begun.right))
        use(begun)
        return begun
      })
    })

  /** Runs a call on the active operation. `then` finishes the operation or keeps it active. */
  const on = <K extends Kind, A>(
    handle: number,
    kind: K,
    run: (operation: OperationOf<K>) => Reply<A>,
    then: (operations: Operations, kind: Kind, reply: Reply<A>, use: KeyUse | undefined) => Reply<A>,
  ): Reply<A> =>
    inSession(connection, handle, ({ operations, uses }) => {
      const operation = operations[kind]
      if (operation === undefined) return NO_OPERATION
      return then(operations, kind, run(operation as OperationOf<K>), uses[kind])
    })

  const digestInit = ({ token }: Session, { type, parameter }: CallMechanism) => {
    const refusal = checkMechanism(type, facts.mode(token.client), undefined, 'digest')
    const hash = mechanismFacts(type)?.hash
    if (refusal !== undefined) return E.left(refusal)
    invariant(hash !== undefined, 'a digest has a hash')
    if (parameter._tag !== 'none') return takesNoParameter(nameOf(CKM, type))
    return E.right(digestOperation(engine, hash))
  }

  return {
    C_EncryptInit: (handle, mechanism, key) => initWithKey(handle, 'encrypt', mechanism, key, encryptOperation),
    C_Encrypt: (handle, plaintext, room) => on(handle, 'encrypt', (active) => active.whole(plaintext, room), ending),
    C_EncryptUpdate: (handle, part, room) => on(handle, 'encrypt', (active) => active.update(part, room), continuing),
    C_EncryptFinal: (handle, room) => on(handle, 'encrypt', (active) => active.final(room), ending),

    C_DecryptInit: (handle, mechanism, key) => initWithKey(handle, 'decrypt', mechanism, key, decryptOperation),
    C_Decrypt: (handle, ciphertext, room) => on(handle, 'decrypt', (active) => active.whole(ciphertext, room), ending),
    C_DecryptUpdate: (handle, part, room) => on(handle, 'decrypt', (active) => active.update(part, room), continuing),
    C_DecryptFinal: (handle, room) => on(handle, 'decrypt', (active) => active.final(room), ending),

    C_DigestInit: (handle, mechanism) => init(handle, 'digest', mechanism, digestInit),
    C_Digest: (handle, message, room) => on(handle, 'digest', (active) => active.whole(message, room), ending),
    C_DigestUpdate: (handle, part) => on(handle, 'digest', (active) => active.update(part), continuing),
    C_DigestFinal: (handle, room) => on(handle, 'digest', (active) => active.final(room), ending),

    C_SignInit: (handle, mechanism, key) => initWithKey(handle, 'sign', mechanism, key, signOperation),
    C_Sign: (handle, message, room) => on(handle, 'sign', (active) => active.whole(message, room), ending<Output>),
    C_SignUpdate: (handle, part) => on(handle, 'sign', (active) => active.update(part), continuing),
    C_SignFinal: (handle, room) => on(handle, 'sign', (active) => active.final(room), ending),

    C_VerifyInit: (handle, mechanism, key) => initWithKey(handle, 'verify', mechanism, key, verifyOperation),
    C_Verify: (handle, message, signature) =>
      on(handle, 'verify', (active) => active.whole(message, signature), ending),
    C_VerifyUpdate: (handle, part) => on(handle, 'verify', (active) => active.update(part), continuing),
    C_VerifyFinal: (handle, signature) => on(handle, 'verify', (active) => active.final(signature), ending),
  }
}
