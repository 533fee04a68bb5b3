import * as E from 'fp-ts/lib/Either.js'
import { type Application, AVAILABILITY_HOLDERS, type ClusterKey } from '@hsmlab/client'
import { setAttributeCommand, whyUnchangeable } from '@hsmlab/domain/hsm'
import { CKA, CKA_HSMLAB_AVAILABLE, type CkrName, nameOf, refuse, type Rejection } from '@hsmlab/pkcs11'
import { refusedBy, byRule } from '@hsmlab/ports'
import type { KeyView } from '@hsmlab/protocol'
import { type CallResult, DONE, type Reply } from '../call-result.ts'
import type { Attribute, AttributeReadings, AttributeRoom } from '../attribute.ts'
import type { CryptokiConnection } from '../cryptoki-connection.ts'
import { asksForClearValue, asksForSecret, readAttributes } from '../keys/read-attributes.ts'
import { searchFor } from '../keys/search.ts'
import { certificateChanges, keyChanges } from '../keys/templates.ts'
import { LOGIN_LOST, NO_OBJECT, NO_OPERATION, OPERATION_ACTIVE, READ_ONLY_SESSION } from '../refusals.ts'
import type { KnownObject } from '../session/object-table.ts'
import type { Session, Token } from '../session/session.ts'
import { audited, requestOn } from './audited-call.ts'
import { byCopySwitch } from './new-objects.ts'
import { type Connection, inSession } from './state.ts'

type Template = ReadonlyArray<Attribute>

/** Maps the HSMs' key error codes to the object error codes that these calls must return. */
const OBJECT_CODES: Partial<Record<CkrName, CkrName>> = { CKR_KEY_HANDLE_INVALID: 'CKR_OBJECT_HANDLE_INVALID' }
const GONE: ReadonlyArray<CkrName> = ['CKR_KEY_HANDLE_INVALID', 'CKR_OBJECT_HANDLE_INVALID']

const changeHint = ({ attributes, handle }: KnownObject): string =>
  whyUnchangeable(attributes) ??
  `The key's owner can run: ${setAttributeCommand(handle, 'NAME', 'VALUE')}. ` +
    'Only for a program that will not run on AWS: configure-pkcs11 --enable-copy-object. Then restart the program.'

const noChanges = (known: KnownObject | undefined): CallResult<never> =>
  refuse(
    'CKR_FUNCTION_NOT_SUPPORTED',
    "CloudHSM's C_SetAttributeValue changes no keys, and certificates only with certificate storage.",
    known?.shape === undefined ? undefined : changeHint(known),
  )

const objectRefusal = ({ token }: Session, { object }: KnownObject, failure: Rejection): CallResult<never> => {
  if (token.hasLostLogin) return LOGIN_LOST
  const { _tag, reasonCode } = failure
  // A lost session key keeps its handle, so that later calls name the same cause.
  if (GONE.includes(_tag) && reasonCode !== 'session-key-lost') token.objects.forget(object)
  return E.left({ ...failure, _tag: OBJECT_CODES[_tag] ?? _tag })
}

const destroyObject = (session: Session, object: number): Reply<void> => {
  const { application, objects } = session.token
  const key = objects.get(object)
  if (key === undefined) return NO_OBJECT
  if (key.attributes.CKA_TOKEN === true && !session.readWrite) return READ_ONLY_SESSION
  return application.destroyKey(key.handle).then((answer) => {
    if (E.isRight(answer) || GONE.includes(answer.left._tag)) objects.forget(object)
    return E.isLeft(answer) ? objectRefusal(session, key, answer.left) : DONE
  })
}

/** CloudHSM shows no key before the login, not even a public key. */
const needsLogin = ({ application, settings }: Token, { shape }: KnownObject): boolean =>
  shape !== undefined && application.loggedIn() === undefined && settings.strictness.refuses('public-key-without-login')

/** Reads the plaintext value of a key, if its attributes allow that. Returns `undefined` if the user may not read it. */
const clearValue = async (application: Application, view: KeyView): Promise<CallResult<Uint8Array | undefined>> => {
  const answer = await application.revealKey(view.handle, view)
  return E.isLeft(answer) && answer.left._tag === 'CKR_ATTRIBUTE_SENSITIVE' ? E.right(undefined) : answer
}

/**
 * Reads the attributes from an HSM each time, as CloudHSM's library does, because another program may have changed
 * them.
 */
const getAttributeValue = async (
  session: Session,
  object: number,
  rooms: ReadonlyArray<AttributeRoom>,
): Promise<CallResult<AttributeReadings>> => {
  if (session.token.hasLostLogin) return LOGIN_LOST
  const { application, objects } = session.token
  const known = objects.get(object)
  const unknown = known === undefined ? objects.handleOf(object) : undefined
  if (unknown !== undefined) application.countMiss('find', { handle: unknown })
  if (known === undefined) return NO_OBJECT
  if (needsLogin(session.token, known)) return refusedBy('public-key-without-login', NO_OBJECT)
  const view = await application.getKey(known.handle)
  if (E.isLeft(view)) return objectRefusal(session, known, view.left)
  const seen = objects.remember(view.right, known.session)
  const end = application.beginRequest({ operation: 'read in the clear', handle: known.handle })
  // A key may be non-sensitive in strict mode too: from a fixture, an unwrap template, or an earlier start.
  const isHidden = asksForSecret(seen, rooms) && session.token.settings.strictness.refuses('non-sensitive-key')
  const value =
    !isHidden && asksForClearValue(seen, rooms) ? await clearValue(application, view.right) : E.right(undefined)
  if (E.isLeft(value)) return value
  const readings = readAttributes(seen, rooms, value.right)
  if (readings.code !== 'CKR_ATTRIBUTE_SENSITIVE' || readings.refusal === undefined) return E.right(readings)
  end(readings.refusal)
  return E.right(isHidden ? { ...readings, refusal: byRule('non-sensitive-key', readings.refusal) } : readings)
}

const findObjectsInit = (session: Session, template: Template): Reply<void> => {
  const { operations, token } = session
  const { settings } = token
  if (token.hasLostLogin) return LOGIN_LOST
  if (operations.find !== undefined && operations.find.hasFailed !== true) return OPERATION_ACTIVE
  const search = searchFor(template.filter(({ type }) => type !== CKA_HSMLAB_AVAILABLE))
  if (search === undefined) {
    operations.find = { keys: [], finds: () => false, next: 0 }
    return DONE
  }
  const isVisible = ({ kind }: KnownObject): boolean => kind !== 'certificate' || settings.certificateStorage
  const checksAvailability = template.some(({ type }) => type === CKA_HSMLAB_AVAILABLE)
  return token.application.findKeysIn(search.filter, { checksAvailability }).then((answer) => {
    if (token.hasLostLogin) return LOGIN_LOST
    if (E.isLeft(answer)) return answer
    const { keys } = answer.right
    operations.find = {
      keys,
      finds: (known) => isVisible(known) && search.finds(known) && !needsLogin(token, known),
      next: 0,
    }
    return DONE
  })
}

/** As on CloudHSM, a search finds a key that too few HSMs have, and the use of its result fails. */
const rememberFound = ({ objects, settings }: Token, { key, coverage, holders }: ClusterKey): KnownObject => {
  const isTokenKey = coverage !== 'session' && key.attributes.CKA_CLASS !== 'CKO_CERTIFICATE'
  const isShort = settings.keyAvailabilityCheck && isTokenKey && holders < AVAILABILITY_HOLDERS
  if (isShort) return objects.rememberUnchecked(key)
  const known = objects.remember(key, 0)
  objects.markChecked(known.object)
  return known
}

const findObjects = ({ operations, token }: Session, countMax: number): CallResult<ReadonlyArray<number>> => {
  const { find } = operations
  if (find === undefined) return NO_OPERATION
  if (token.hasLostLogin) {
    find.hasFailed = true
    return LOGIN_LOST
  }
  const found: number[] = []
  for (; find.next < find.keys.length && found.length < countMax; find.next += 1) {
    const key = find.keys[find.next]
    const known = key === undefined ? undefined : rememberFound(token, key)
    if (known !== undefined && find.finds(known)) found.push(known.object)
  }
  return E.right(found)
}

/** CloudHSM changes only certificates. The `copyObject` setting also allows changing keys, because Java's key store needs both calls. */
const setAttributeValue = (session: Session, object: number, template: Template): Reply<void> => {
  const { application, objects, settings } = session.token
  const known = objects.get(object)
  if (!settings.certificateStorage && !settings.copyObject) return noChanges(known)
  if (known === undefined) return NO_OBJECT
  if (known.shape !== undefined && !settings.copyObject) return noChanges(known)
  if (known.attributes.CKA_TOKEN === true && !session.readWrite) return READ_ONLY_SESSION
  const toObjectResult = (answer: E.Either<Rejection, void>): CallResult<void> =>
    E.isLeft(answer) ? objectRefusal(session, known, answer.left) : answer
  if (known.shape === undefined) {
    const changes = certificateChanges(template, settings)
    return E.isLeft(changes) ? changes : application.changeCertificate(known.handle, changes.right).then(toObjectResult)
  }
  const attributes = keyChanges(template, known.shape.kind, settings)
  return E.isLeft(attributes)
    ? attributes
    : application
        .changeKey(known.handle, { attributes: attributes.right })
        .then(toObjectResult)
        .then(byCopySwitch(session, 'change-key'))
}

type ObjectCalls = Pick<
  CryptokiConnection,
  | 'C_DestroyObject'
  | 'C_GetAttributeValue'
  | 'C_SetAttributeValue'
  | 'C_FindObjectsInit'
  | 'C_FindObjects'
  | 'C_FindObjectsFinal'
>

export const objectCalls = (connection: Connection): ObjectCalls => ({
  C_DestroyObject: (handle, object) =>
    inSession(connection, handle, (session) =>
      audited(session, requestOn(session, object, 'delete', 'delete a certificate'), () =>
        destroyObject(session, object),
      ),
    ),
  C_GetAttributeValue: (handle, object, rooms) =>
    inSession(connection, handle, (session) => getAttributeValue(session, object, rooms)),
  C_SetAttributeValue: (handle, object, template) =>
    inSession(connection, handle, (session) => {
      const subject = template.map(({ type }) => nameOf(CKA, type)).join(', ')
      const request = { ...requestOn(session, object, 'change', 'change a certificate'), subject }
      return audited(session, request, () => setAttributeValue(session, object, template))
    }),
  C_FindObjectsInit: (handle, template) =>
    inSession(connection, handle, (session) => findObjectsInit(session, template)),
  C_FindObjects: (handle, countMax) => inSession(connection, handle, (session) => findObjects(session, countMax)),
  C_FindObjectsFinal: (handle) =>
    inSession(connection, handle, ({ operations }) => {
      if (operations.find === undefined) return NO_OPERATION
      operations.find = undefined
      return DONE
    }),
})
