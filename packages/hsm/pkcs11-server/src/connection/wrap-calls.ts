import * as E from 'fp-ts/lib/Either.js'
import { type ClientResult, type EndUse, isRefusal, type KeyFunction } from '@hsmlab/client'
import type { KeyTemplate } from '@hsmlab/domain/hsm'
import { CKA, CKD, refuse } from '@hsmlab/pkcs11'
import type { KeyView } from '@hsmlab/protocol'
import { type CallResult, type Reply, whenDone } from '../call-result.ts'
import type { Attribute } from '../attribute.ts'
import type { CallMechanism } from '../call-mechanism.ts'
import type { CryptokiConnection } from '../cryptoki-connection.ts'
import { toKeyValue } from '../keys/attribute-values.ts'
import { keyTemplate, statedKind } from '../keys/templates.ts'
import { beginKeyOperation, withCheckedKey } from '../operations/begin.ts'
import { roomWithIv, splitNewIv, underNewIv } from '../operations/new-iv.ts'
import type { KeyOperation } from '../operations/sign.ts'
import { fit, type Room, type EncryptOutput } from '../output.ts'
import { LOGIN_LOST, NO_MECHANISM, READ_ONLY_SESSION, unknownHandle, withTemplateError } from '../refusals.ts'
import type { Session } from '../session/session.ts'
import { hsmHandleOf } from './audited-call.ts'
import { beginContext } from './begin-context.ts'
import { beginUse } from './key-use.ts'
import { handleOf, placeFor } from './new-objects.ts'
import { type Connection, inSession } from './state.ts'

type Template = ReadonlyArray<Attribute>
type WrapCalls = Pick<CryptokiConnection, 'C_WrapKey' | 'C_UnwrapKey' | 'C_DeriveKey'>

const isRawEcdh = ({ parameter }: CallMechanism): boolean => parameter._tag === 'ecdh' && parameter.kdf === CKD.CKD_NULL

/** Measured on hsm2m.medium with Client SDK 5.18. Other derivations follow AWS's table, which allows both values. */
const RAW_SECRET_IS_EXTRACTABLE = refuse(
  'CKR_ATTRIBUTE_VALUE_INVALID',
  'CloudHSM takes no CKA_EXTRACTABLE false for a key from ECDH with CKD_NULL.',
  'Leave the attribute out, or use a KDF such as CKD_CLOUDHSM_X963_SHA256_KDF.',
)

/** Returns `undefined` if `payload` cannot be a key. An unknown wrapping key is counted as a miss, and not here. */
const beginExport = (session: Session, wrappingKey: number, payload: number): EndUse | undefined => {
  const { application, objects } = session.token
  const [handle, wrapping] = [hsmHandleOf(session, payload), objects.key(wrappingKey)]
  if (handle === undefined) return undefined
  return application.beginRequest({ operation: 'export', handle, ...(wrapping && { wrappingHandle: wrapping.handle }) })
}

/** C_WrapKey, C_UnwrapKey and C_DeriveKey. Each is one HSM operation. */
export const wrapCalls = (connection: Connection): WrapCalls => {
  const begin = (
    session: Session,
    keyFunction: KeyFunction,
    mechanism: CallMechanism | undefined,
    key: number,
  ): CallResult<KeyOperation> =>
    mechanism === undefined
      ? NO_MECHANISM
      : beginKeyOperation(beginContext(connection, session), session, keyFunction, mechanism, key)

  const wrap = (
    session: Session,
    mechanism: CallMechanism | undefined,
    wrappingKey: number,
    object: number,
    room: Room,
  ): Reply<EncryptOutput> => {
    const begun = begin(session, 'wrap', mechanism, wrappingKey)
    if (E.isLeft(begun)) return begun
    const payload = session.token.objects.key(object)
    if (payload === undefined) return unknownHandle('CKR_KEY_HANDLE_INVALID', 'key')
    const { application, key, makesIv } = begun.right
    const under = makesIv ? underNewIv(begun.right.mechanism) : begun.right.mechanism
    return application
      .wrapKey(key.handle, under, payload.handle, makesIv ? roomWithIv(room ?? 0) : (room ?? 0))
      .then(E.map((wrapped): EncryptOutput => (makesIv ? splitNewIv(wrapped, room) : fit(wrapped, room))))
  }

  /** Validates the template of an unwrapped or derived key, and determines the session that owns the key. */
  const prepare = (session: Session, use: 'unwrap' | 'derive', given: Template) => {
    const kind = statedKind(given)
    if (E.isLeft(kind)) return kind
    if (kind.right === 'certificate')
      return refuse('CKR_TEMPLATE_INCONSISTENT', `CloudHSM cannot ${use} a certificate.`)
    const template = keyTemplate(given, kind.right, use, session.token.settings)
    if (E.isLeft(template)) return template
    const place = placeFor(session, [template.right])
    return E.isLeft(place) ? place : E.right({ template: template.right, options: place.right })
  }

  const make = (
    session: Session,
    use: 'unwrap' | 'derive',
    mechanism: CallMechanism | undefined,
    key: number,
    given: Template,
    ask: (operation: KeyOperation, template: KeyTemplate, options: Readonly<{ tag: number }>) => ClientResult<KeyView>,
  ): Reply<number> => {
    const begun = begin(session, use, mechanism, key)
    const prepared = prepare(session, use, given)
    if (E.isLeft(begun)) return withTemplateError(begun.left, prepared)
    const isLocked = given.some(
      ({ type, value }) => type === CKA.CKA_EXTRACTABLE && toKeyValue('CKA_EXTRACTABLE', value) === false,
    )
    if (isLocked && mechanism !== undefined && isRawEcdh(mechanism)) return RAW_SECRET_IS_EXTRACTABLE
    if (E.isLeft(prepared)) return prepared
    return handleOf(session, ask(begun.right, prepared.right.template, prepared.right.options))
  }

  /** Runs a call and counts it as one use of `key`. A refusal to export the key `payload` is recorded for both keys instead. */
  const using = <A>(
    handle: number,
    operation: KeyFunction,
    key: number,
    run: (session: Session) => Reply<A>,
    payload?: number,
  ): Reply<A> =>
    inSession(connection, handle, (session) => {
      const use = beginUse(session, operation, key)
      const refuseExport = payload === undefined ? undefined : beginExport(session, key, payload)
      const reply = session.token.hasLostLogin
        ? LOGIN_LOST
        : withCheckedKey(session, operation, key, () => run(session))
      return whenDone(reply, (answer) => {
        if (refuseExport !== undefined && E.isLeft(answer) && isRefusal(answer.left)) refuseExport(answer.left)
        else use(answer)
        return answer
      })
    })

  return {
    C_WrapKey: (handle, mechanism, wrappingKey, key, room) =>
      using(handle, 'wrap', wrappingKey, (session) => wrap(session, mechanism, wrappingKey, key, room), key),
    C_UnwrapKey: (handle, mechanism, unwrappingKey, wrapped, given) =>
      using(handle, 'unwrap', unwrappingKey, (session) =>
        make(session, 'unwrap', mechanism, unwrappingKey, given, ({ application, key, ...begun }, template, options) =>
          application.unwrapKey(key.handle, begun.mechanism, wrapped, template, options),
        ),
      ),
    // CloudHSM derives keys only in read-write sessions, even session keys (seen with Client SDK 5.18).
    C_DeriveKey: (handle, mechanism, baseKey, given) =>
      using(handle, 'derive', baseKey, (session) =>
        !session.readWrite
          ? READ_ONLY_SESSION
          : make(session, 'derive', mechanism, baseKey, given, ({ application, key, ...begun }, template, options) =>
              application.deriveKey(key.handle, begun.mechanism, template, options),
            ),
      ),
  }
}
