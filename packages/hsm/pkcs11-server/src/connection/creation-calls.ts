import * as E from 'fp-ts/lib/Either.js'
import { invariant } from '@hsmlab/base'
import type { GenerateOptions } from '@hsmlab/client'
import { checkMechanism, type KeyTypeName, mechanismFacts, type ClusterMode } from '@hsmlab/crypto'
import type { KeyTemplate } from '@hsmlab/domain/hsm'
import { CKA, CKM, CKO, nameOf, refuse } from '@hsmlab/pkcs11'
import type { CallResult, Reply } from '../call-result.ts'
import type { Attribute } from '../attribute.ts'
import type { CallMechanism } from '../call-mechanism.ts'
import type { CryptokiConnection } from '../cryptoki-connection.ts'
import { ulongOf } from '../keys/attribute-values.ts'
import { importedValue } from '../keys/imported-value.ts'
import { type KeyKind, onCurve } from '../keys/object-kind.ts'
import { certificateTemplate, keyTemplate, statedKind } from '../keys/templates.ts'
import { NO_MECHANISM, NO_OBJECT, READ_ONLY_SESSION, takesNoParameter, withTemplateError } from '../refusals.ts'
import type { Session } from '../session/session.ts'
import { audited, requestOn } from './audited-call.ts'
import { byCopySwitch, handleOf, newHandle, placeFor } from './new-objects.ts'
import { type Connection, inSession } from './state.ts'

type Template = ReadonlyArray<Attribute>
type Generation = 'generate' | 'generate-pair'

/** The kinds of keys generated for each key type. A pair lists the public key first. */
const KINDS: Readonly<Record<KeyTypeName, ReadonlyArray<KeyKind>>> = {
  CKK_AES: ['aes'],
  CKK_DES3: ['des3'],
  CKK_GENERIC_SECRET: ['generic'],
  CKK_EC: ['ec-public', 'ec-private'],
  CKK_RSA: ['rsa-public', 'rsa-private'],
  CKK_CLOUDHSM_ML_DSA: ['ml-dsa-public', 'ml-dsa-private'],
}

// The return values for data objects and certificates were measured with Client SDK 5.18.
const NO_DATA_OBJECTS = refuse(
  'CKR_TEMPLATE_INCOMPLETE',
  'CloudHSM stores keys and certificates, but no data objects (CKO_DATA).',
)
const NO_CERTIFICATE_STORAGE = refuse(
  'CKR_FUNCTION_FAILED',
  'The object is a certificate, and certificate storage is off.',
  'On hsm2m.medium, run: configure-pkcs11 --enable-certificate-storage. Then restart the program.',
)
const NO_COPIES = refuse(
  'CKR_FUNCTION_NOT_SUPPORTED',
  'CloudHSM does not have C_CopyObject.',
  'Create the key with its final attributes. Only for a program that will not run on AWS: configure-pkcs11 --enable-copy-object. Then restart the program.',
)

const hasClass = (template: Template, objectClass: number): boolean =>
  template.some(({ type, value }) => type === CKA.CKA_CLASS && ulongOf(value) === objectClass)

const bytesIn = (template: Template, type: number): Uint8Array | undefined => {
  const value = template.find((attribute) => attribute.type === type)?.value
  return value instanceof Uint8Array ? value : undefined
}

/** Returns the kinds of keys that a mechanism generates. A pair's curve comes from the public key's template. */
const kindsFor = (
  mechanism: CallMechanism | undefined,
  mode: ClusterMode,
  wanted: Generation,
  [template = []]: ReadonlyArray<Template>,
): CallResult<ReadonlyArray<KeyKind>> => {
  if (mechanism === undefined) return NO_MECHANISM
  const keyType = mechanismFacts(mechanism.type)?.keyTypes[0]
  const refusal = checkMechanism(mechanism.type, mode, keyType, wanted)
  if (refusal !== undefined) return E.left(refusal)
  invariant(keyType !== undefined, 'a mechanism that generates keys has a type of key')
  if (mechanism.parameter._tag !== 'none') return takesNoParameter(nameOf(CKM, mechanism.type))
  return E.right(KINDS[keyType].map((kind) => onCurve(kind, bytesIn(template, CKA.CKA_EC_PARAMS))))
}

type CreationCalls = Pick<CryptokiConnection, 'C_CreateObject' | 'C_CopyObject' | 'C_GenerateKey' | 'C_GenerateKeyPair'>

/** The calls that create objects without using another key. */
export const creationCalls = (connection: Connection): CreationCalls => {
  const { facts } = connection.shared

  const createCertificate = (session: Session, template: Template): Reply<number> => {
    const { settings } = session.token
    if (!settings.certificateStorage) return NO_CERTIFICATE_STORAGE
    const certificate = certificateTemplate(template, settings)
    if (E.isLeft(certificate)) return certificate
    if (!session.readWrite) return READ_ONLY_SESSION
    return handleOf(session, session.token.application.createCertificate(certificate.right))
  }

  const createObject = (session: Session, given: Template): Reply<number> => {
    const kind = statedKind(given)
    if (E.isLeft(kind)) return kind
    if (kind.right === 'certificate') return createCertificate(session, given)
    const template = keyTemplate(given, kind.right, 'create', session.token.settings)
    if (E.isLeft(template)) return template
    const value = importedValue(given, kind.right, facts.mode(session.token.client))
    if (E.isLeft(value)) return value
    const place = placeFor(session, [template.right])
    if (E.isLeft(place)) return place
    return handleOf(session, session.token.application.createKey(template.right, value.right, place.right))
  }

  const copyObject = (session: Session, object: number, template: Template): Reply<number> => {
    const { settings } = session.token
    if (!settings.copyObject) return NO_COPIES
    const original = session.token.objects.get(object)
    if (original === undefined) return NO_OBJECT
    if (original.shape === undefined) return refuse('CKR_ACTION_PROHIBITED', 'Certificates cannot be copied.')
    const changes = keyTemplate(template, original.shape.kind, 'copy', settings)
    if (E.isLeft(changes)) return changes
    const place = placeFor(session, [{ CKA_TOKEN: changes.right.CKA_TOKEN ?? original.attributes.CKA_TOKEN === true }])
    if (E.isLeft(place)) return place
    const copy = session.token.application.copyKey(original.handle, changes.right, place.right)
    return handleOf(session, copy).then(byCopySwitch(session, 'copy-object'))
  }

  /** Validates the templates of a key generation, and determines the session that owns the keys. */
  const prepare = (
    session: Session,
    mechanism: CallMechanism | undefined,
    wanted: Generation,
    given: ReadonlyArray<Template>,
  ): CallResult<Readonly<{ templates: ReadonlyArray<KeyTemplate>; options: GenerateOptions }>> => {
    const kinds = kindsFor(mechanism, facts.mode(session.token.client), wanted, given)
    if (E.isLeft(kinds)) {
      const outsideFips = kindsFor(mechanism, 'NON_FIPS', wanted, given)
      const [kind] = E.isRight(outsideFips) ? outsideFips.right : []
      if (kind === undefined) return kinds
      return withTemplateError(kinds.left, keyTemplate(given[0] ?? [], kind, 'generate', session.token.settings))
    }
    const type = mechanism?.type ?? 0
    const templates: KeyTemplate[] = []
    for (const [index, kind] of kinds.right.entries()) {
      const template = keyTemplate(given[index] ?? [], kind, 'generate', session.token.settings)
      if (E.isLeft(template)) return template
      templates.push(template.right)
    }
    const place = placeFor(session, templates)
    return E.isLeft(place) ? place : E.right({ templates, options: { ...place.right, mechanism: type } })
  }

  const generateKey = (session: Session, mechanism: CallMechanism | undefined, template: Template): Reply<number> => {
    const prepared = prepare(session, mechanism, 'generate', [template])
    if (E.isLeft(prepared)) return prepared
    const { templates, options } = prepared.right
    return handleOf(session, session.token.application.generateKey(templates[0] ?? {}, options))
  }

  const generateKeyPair = (
    session: Session,
    mechanism: CallMechanism | undefined,
    given: readonly [Template, Template],
  ): ReturnType<CryptokiConnection['C_GenerateKeyPair']> => {
    const prepared = prepare(session, mechanism, 'generate-pair', given)
    if (E.isLeft(prepared)) return prepared
    const { templates, options } = prepared.right
    return session.token.application.generateKeyPair(templates[0] ?? {}, templates[1] ?? {}, options).then(
      E.map(({ publicKey, privateKey }) => ({
        publicKey: newHandle(session, publicKey),
        privateKey: newHandle(session, privateKey),
      })),
    )
  }

  return {
    C_CreateObject: (handle, template) =>
      inSession(connection, handle, (session) => {
        const operation = hasClass(template, CKO.CKO_CERTIFICATE) ? 'store a certificate' : 'import a key'
        const create = (): Reply<number> => createObject(session, template)
        return hasClass(template, CKO.CKO_DATA) ? NO_DATA_OBJECTS : audited(session, { operation }, create)
      }),
    C_CopyObject: (handle, object, template) =>
      inSession(connection, handle, (session) =>
        audited(session, requestOn(session, object, 'copy'), () => copyObject(session, object, template)),
      ),
    C_GenerateKey: (handle, mechanism, template) =>
      inSession(connection, handle, (session) =>
        audited(session, { operation: 'generate a key' }, () => generateKey(session, mechanism, template)),
      ),
    C_GenerateKeyPair: (handle, mechanism, publicTemplate, privateTemplate) =>
      inSession(connection, handle, (session) =>
        audited(session, { operation: 'generate a key pair' }, () =>
          generateKeyPair(session, mechanism, [publicTemplate, privateTemplate]),
        ),
      ),
  }
}
