import * as E from 'fp-ts/lib/Either.js'
import {
  AttributeChanges,
  CertificateChanges,
  CertificateTemplate,
  type KeyTemplate,
  type MutableAttributes,
} from '@hsmlab/domain/hsm'
import { CKA, refuse } from '@hsmlab/pkcs11'
import type { Answer } from '../answer.ts'
import type { Attribute } from '../attribute.ts'
import { type AttributeName, invalidValue, type KeyValue, toKeyValue } from './attribute-values.ts'
import { CERTIFICATE_CONSTANTS, KEY_CONSTANTS } from './constants.ts'
import { judgeTemplate, type TemplateSettings } from './judge-template.ts'
import { IDENTITY, type KeyKind, kindOf, type ObjectKind } from './object-kind.ts'
import type { TemplateUse } from './template-rules.ts'

type Template = ReadonlyArray<Attribute>

const orInvalid = <A>(decoded: E.Either<ReadonlyArray<{ context: ReadonlyArray<{ key: string }> }>, A>): Answer<A> => {
  if (E.isRight(decoded)) return decoded
  const name = decoded.left[0]?.context.find(({ key }) => key.startsWith('CKA_'))?.key ?? 'an attribute'
  return refuse('CKR_ATTRIBUTE_VALUE_INVALID', `The value of ${name} does not fit this object.`)
}

const saidOfKey = (template: Template, kind: KeyKind, use: TemplateUse, settings: TemplateSettings) =>
  judgeTemplate(template, {
    kind,
    use,
    identity: IDENTITY[kind],
    constants: KEY_CONSTANTS,
    settings,
  })

/** The attributes in a template for a key. The HSM adds the missing ones. */
export const keyTemplate = (
  template: Template,
  kind: KeyKind,
  use: TemplateUse,
  settings: TemplateSettings,
): Answer<KeyTemplate> => {
  const said = saidOfKey(template, kind, use, settings)
  return E.isLeft(said) ? said : E.right({ ...(said.right as KeyTemplate), ...IDENTITY[kind] })
}

/** New values for an existing key. */
export const keyChanges = (
  template: Template,
  kind: KeyKind,
  settings: TemplateSettings,
): Answer<Partial<MutableAttributes>> => {
  const said = saidOfKey(template, kind, 'change', settings)
  return E.isLeft(said) ? said : orInvalid(AttributeChanges.decode(said.right))
}

const saidOfCertificate = (template: Template, use: TemplateUse, settings: TemplateSettings): Answer<unknown> => {
  const constants = CERTIFICATE_CONSTANTS
  return judgeTemplate(template, { kind: 'certificate', use, identity: constants, constants, settings })
}

export const certificateTemplate = (template: Template, settings: TemplateSettings): Answer<CertificateTemplate> => {
  const said = saidOfCertificate(template, 'create', settings)
  return E.isLeft(said) ? said : orInvalid(CertificateTemplate.decode(said.right))
}

export const certificateChanges = (template: Template, settings: TemplateSettings): Answer<CertificateChanges> => {
  const said = saidOfCertificate(template, 'change', settings)
  return E.isLeft(said) ? said : orInvalid(CertificateChanges.decode(said.right))
}

/** The kind of object in a template, by class, key type and curve. */
export const statedKind = (template: Template): Answer<ObjectKind> => {
  const said = new Map<AttributeName, KeyValue>()
  for (const name of ['CKA_CLASS', 'CKA_KEY_TYPE', 'CKA_EC_PARAMS'] as const) {
    const attribute = template.find(({ type }) => type === CKA[name])
    const value = attribute === undefined ? undefined : toKeyValue(name, attribute.value)
    if (attribute !== undefined && value === undefined) return E.left(invalidValue(name))
    if (value !== undefined) said.set(name, value)
  }
  const isComplete = said.has('CKA_KEY_TYPE') || said.get('CKA_CLASS') === 'CKO_CERTIFICATE'
  if (!said.has('CKA_CLASS') || !isComplete) {
    return refuse('CKR_TEMPLATE_INCOMPLETE', 'The template needs CKA_CLASS, and for a key also CKA_KEY_TYPE.')
  }
  const kind = kindOf(Object.fromEntries(said))
  if (kind !== undefined) return E.right(kind)
  return refuse(
    'CKR_TEMPLATE_INCONSISTENT',
    `CKA_KEY_TYPE ${said.get('CKA_KEY_TYPE')} does not fit CKA_CLASS ${said.get('CKA_CLASS')}.`,
  )
}
