import * as E from 'fp-ts/lib/Either.js'
import { LEAVE_OUT, TRUST_IS_FOR_ADMINS } from '@hsmlab/domain/hsm'
import { CKA, type CkrName, nameOf, refuse } from '@hsmlab/pkcs11'
import { refusedBy, ruleNote, type Strictness } from '@hsmlab/ports'
import type { CallResult } from '../call-result.ts'
import type { Attribute } from '../attribute.ts'
import {
  type AttributeName,
  attributeName,
  type Attributes,
  invalidValue,
  type KeyValue,
  toKeyValue,
} from './attribute-values.ts'
import { KIND_NAMES, type ObjectKind } from './object-kind.ts'
import type { TemplateRule } from './template-rule.ts'
import { templateRules, type TemplateUse } from './template-rules.ts'

/** CloudHSM's library does not know CKA_ALLOWED_MECHANISMS (seen with Client SDK 5.18). */
const KNOWN: ReadonlySet<number> = new Set(Object.values(CKA).filter((type) => type !== CKA.CKA_ALLOWED_MECHANISMS))

/** Settings that allow more than CloudHSM does. */
export type TemplateSettings = Readonly<{
  /** Ignores CKA_PRIVATE false, which programs without CloudHSM support often send. */
  acceptNotPrivate: boolean
  /** Strict mode turns all of these settings off. */
  strictness: Strictness
}>

/** The context in which a template is validated. */
export type TemplateContext = Readonly<{
  kind: ObjectKind
  use: TemplateUse
  /** The fixed attributes of the object's kind. A template may repeat them. */
  identity: Attributes
  /** Attributes that allow only one value, with that value. */
  constants: Attributes
  settings: TemplateSettings
}>

const NOT_PRIVATE = refuse(
  'CKR_ATTRIBUTE_VALUE_INVALID',
  'CloudHSM refuses this value of CKA_PRIVATE.',
  'Leave the attribute out; give pkcs11-tool the option --private, and for a secret key also --sensitive. GnuTLS always sends it, so generate its keys with another tool.',
)
const IGNORED = E.right(undefined)

const VERBS: Readonly<Record<TemplateUse, string>> = {
  generate: 'generate',
  create: 'import',
  unwrap: 'unwrap',
  derive: 'derive',
  copy: 'copy',
  change: 'change',
}

/** Describes the template's purpose for messages, such as `to import an AES key`. */
const purposeOf = ({ use, kind }: TemplateContext): string => `to ${VERBS[use]} ${KIND_NAMES[kind]}`

const unfit = (code: CkrName, type: number, context: TemplateContext): CallResult<never> =>
  refuse(code, `CloudHSM takes no ${nameOf(CKA, type)} in a template ${purposeOf(context)}.`, LEAVE_OUT)

/** `value` is safe to print: it is a constant from our tables, never the program's input. */
const onlyValue = (
  code: CkrName,
  name: AttributeName,
  value: KeyValue | undefined,
  context: TemplateContext,
): CallResult<never> => refuse(code, `${name} must be ${value} in a template ${purposeOf(context)}.`)

type NamedAttribute = Readonly<{ name: AttributeName; value: KeyValue }>

/** Validates one attribute. Returns its value, `undefined` if it is ignored, or a refusal. */
const validateAttribute = (
  { type, value }: Attribute,
  rule: TemplateRule | undefined,
  context: TemplateContext,
): CallResult<NamedAttribute | undefined> => {
  const { identity, constants, settings } = context
  if (!KNOWN.has(type) || rule === 'unknown') return unfit('CKR_ATTRIBUTE_TYPE_INVALID', type, context)
  const name = attributeName(type)
  if (rule === undefined || name === undefined) return unfit('CKR_TEMPLATE_INCONSISTENT', type, context)
  if (rule === 'read only') {
    return refuse('CKR_ATTRIBUTE_READ_ONLY', `${name} is read-only in a template ${purposeOf(context)}.`, LEAVE_OUT)
  }
  const meant = toKeyValue(name, value)
  if (meant === undefined) return E.left(invalidValue(name))
  if (rule === 'false only') return meant === false ? IGNORED : unfit('CKR_TEMPLATE_INCONSISTENT', type, context)
  if (rule === 'default only' && meant !== constants[name]) {
    if (name === 'CKA_TRUSTED') return E.left({ ...TRUST_IS_FOR_ADMINS, _tag: 'CKR_ATTRIBUTE_VALUE_INVALID' })
    const refusal =
      name === 'CKA_PRIVATE' && meant === false
        ? NOT_PRIVATE
        : onlyValue('CKR_ATTRIBUTE_VALUE_INVALID', name, constants[name], context)
    if (name !== 'CKA_PRIVATE' || !settings.acceptNotPrivate) return refusal
    return settings.strictness.refuses('non-private-key') ? refusedBy('non-private-key', refusal) : IGNORED
  }
  return meant === (identity[name] ?? meant)
    ? E.right({ name, value: meant })
    : onlyValue('CKR_TEMPLATE_INCONSISTENT', name, identity[name], context)
}

const isMandatory = (rule: TemplateRule): boolean => rule === 'mandatory' || rule === 'value'

/**
 * Applies the tables of `creation-tables.ts` and `change-tables.ts` to a template. The return values follow
 * "Interpreting PKCS #11 library error codes": CKR_TEMPLATE_INCONSISTENT for attributes that CloudHSM does not support,
 * CKR_ATTRIBUTE_READ_ONLY, and CKR_TEMPLATE_INCOMPLETE for missing ones. Otherwise they follow PKCS#11 (v2.40 §4.1).
 * Attributes that make up the key's value are checked but not returned. The HSM checks the values itself.
 */
export const validateTemplate = (
  template: ReadonlyArray<Attribute>,
  context: TemplateContext,
): CallResult<Attributes> => {
  const { use, kind } = context
  const rules = templateRules(use, kind)
  if (rules === undefined) return refuse('CKR_TEMPLATE_INCONSISTENT', `CloudHSM has no way ${purposeOf(context)}.`)
  const stated = new Map<AttributeName, KeyValue>()
  for (const attribute of template) {
    const validated = validateAttribute(attribute, rules.get(attribute.type), context)
    if (E.isLeft(validated)) return validated
    if (validated.right === undefined) continue
    const { name, value } = validated.right
    if (value !== (stated.get(name) ?? value))
      return refuse('CKR_TEMPLATE_INCONSISTENT', `The template has two different values of ${name}.`)
    if (kind === 'certificate' && stated.has(name) && context.settings.strictness.refuses('repeated-attribute'))
      return refuse(
        'CKR_TEMPLATE_INCONSISTENT',
        `The template has ${name} twice.`,
        `Give each attribute once. ${ruleNote('repeated-attribute')}`,
      )
    stated.set(name, value)
  }
  const types = new Set(template.map(({ type }) => type))
  const missing = [...rules].filter(([type, rule]) => isMandatory(rule) && !types.has(type))
  if (missing.length > 0) {
    const names = missing.map(([type]) => nameOf(CKA, type)).join(', ')
    return refuse('CKR_TEMPLATE_INCOMPLETE', `A template ${purposeOf(context)} needs ${names}.`)
  }
  const isPart = (name: AttributeName): boolean => ['value', 'part of the value'].includes(rules.get(CKA[name]) ?? '')
  return E.right(Object.fromEntries([...stated].filter(([name]) => !isPart(name))))
}
