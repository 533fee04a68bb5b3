import * as E from 'fp-ts/lib/Either.js'
import {
  ALWAYS_SENSITIVE,
  asksForNonSensitive,
  AttributeChanges,
  CertificateChanges,
  CertificateTemplate,
  type KeyTemplate,
  type MutableAttributes,
} from '@hsmlab/domain/hsm'
import { CKA, refuse } from '@hsmlab/pkcs11'
import { refusedBy } from '@hsmlab/ports'
import type { CallResult } from '../call-result.ts'
import type { Attribute } from '../attribute.ts'
import { type AttributeName, invalidValue, type KeyValue, toKeyValue } from './attribute-values.ts'
import { CERTIFICATE_CONSTANTS, KEY_CONSTANTS } from './constants.ts'
import { validateTemplate, type TemplateSettings } from './validate-template.ts'
import { IDENTITY, type KeyKind, kindOf, type ObjectKind } from './object-kind.ts'
import type { TemplateUse } from './template-rules.ts'

type Template = ReadonlyArray<Attribute>

const orInvalid = <A>(
  decoded: E.Either<ReadonlyArray<{ context: ReadonlyArray<{ key: string }> }>, A>,
): CallResult<A> => {
  if (E.isRight(decoded)) return decoded
  const name = decoded.left[0]?.context.find(({ key }) => key.startsWith('CKA_'))?.key ?? 'an attribute'
  return refuse('CKR_ATTRIBUTE_VALUE_INVALID', `The value of ${name} does not fit this object.`)
}

const validateKeyTemplate = (template: Template, kind: KeyKind, use: TemplateUse, settings: TemplateSettings) =>
  validateTemplate(template, {
    kind,
    use,
    identity: IDENTITY[kind],
    constants: KEY_CONSTANTS,
    settings,
  })

/** Validates a key template and returns its attributes. The HSM adds the missing attributes. */
export const keyTemplate = (
  template: Template,
  kind: KeyKind,
  use: TemplateUse,
  settings: TemplateSettings,
): CallResult<KeyTemplate> => {
  const stated = validateKeyTemplate(template, kind, use, settings)
  if (E.isLeft(stated)) return stated
  const attributes = { ...(stated.right as KeyTemplate), ...IDENTITY[kind] }
  return asksForNonSensitive(attributes) && settings.strictness.refuses('non-sensitive-key')
    ? refusedBy('non-sensitive-key', E.left(ALWAYS_SENSITIVE))
    : E.right(attributes)
}

/** Validates the new attribute values for an existing key. */
export const keyChanges = (
  template: Template,
  kind: KeyKind,
  settings: TemplateSettings,
): CallResult<Partial<MutableAttributes>> => {
  const stated = validateKeyTemplate(template, kind, 'change', settings)
  return E.isLeft(stated) ? stated : orInvalid(AttributeChanges.decode(stated.right))
}

const validateCertificateTemplate = (
  template: Template,
  use: TemplateUse,
  settings: TemplateSettings,
): CallResult<unknown> => {
  const constants = CERTIFICATE_CONSTANTS
  return validateTemplate(template, { kind: 'certificate', use, identity: constants, constants, settings })
}

export const certificateTemplate = (
  template: Template,
  settings: TemplateSettings,
): CallResult<CertificateTemplate> => {
  const stated = validateCertificateTemplate(template, 'create', settings)
  return E.isLeft(stated) ? stated : orInvalid(CertificateTemplate.decode(stated.right))
}

export const certificateChanges = (template: Template, settings: TemplateSettings): CallResult<CertificateChanges> => {
  const stated = validateCertificateTemplate(template, 'change', settings)
  return E.isLeft(stated) ? stated : orInvalid(CertificateChanges.decode(stated.right))
}

/** Determines the kind of object from a template's class, key type and curve. */
export const statedKind = (template: Template): CallResult<ObjectKind> => {
  const stated = new Map<AttributeName, KeyValue>()
  for (const name of ['CKA_CLASS', 'CKA_KEY_TYPE', 'CKA_EC_PARAMS'] as const) {
    const attribute = template.find(({ type }) => type === CKA[name])
    const value = attribute === undefined ? undefined : toKeyValue(name, attribute.value)
    if (attribute !== undefined && value === undefined) return E.left(invalidValue(name))
    if (value !== undefined) stated.set(name, value)
  }
  const isComplete = stated.has('CKA_KEY_TYPE') || stated.get('CKA_CLASS') === 'CKO_CERTIFICATE'
  if (!stated.has('CKA_CLASS') || !isComplete) {
    return refuse('CKR_TEMPLATE_INCOMPLETE', 'The template needs CKA_CLASS, and for a key also CKA_KEY_TYPE.')
  }
  const kind = kindOf(Object.fromEntries(stated))
  if (kind !== undefined) return E.right(kind)
  return refuse(
    'CKR_TEMPLATE_INCONSISTENT',
    `CKA_KEY_TYPE ${stated.get('CKA_KEY_TYPE')} does not fit CKA_CLASS ${stated.get('CKA_CLASS')}.`,
  )
}
