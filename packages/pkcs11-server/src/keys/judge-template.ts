import * as E from 'fp-ts/lib/Either.js'
import { LEAVE_OUT, TRUST_IS_FOR_ADMINS } from '@hsmlab/domain/hsm'
import { CKA, type CkrName, nameOf, refuse } from '@hsmlab/pkcs11'
import type { Answer } from '../answer.ts'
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
  /** Switches all of them off. */
  strict: boolean
}>

/** The rules for judging a template. */
export type Measure = Readonly<{
  kind: ObjectKind
  use: TemplateUse
  /** The fixed attributes of the object's kind. A template may repeat them. */
  identity: Attributes
  /** The only values that some attributes can have. */
  constants: Attributes
  settings: TemplateSettings
}>

const NOT_PRIVATE = refuse(
  'CKR_ATTRIBUTE_VALUE_INVALID',
  'CloudHSM refuses this value of CKA_PRIVATE.',
  'Leave the attribute out; give pkcs11-tool the option --private.',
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

/** `to import an AES key`. */
const purposeOf = ({ use, kind }: Measure): string => `to ${VERBS[use]} ${KIND_NAMES[kind]}`

const unfit = (code: CkrName, type: number, measure: Measure): Answer<never> =>
  refuse(code, `CloudHSM takes no ${nameOf(CKA, type)} in a template ${purposeOf(measure)}.`, LEAVE_OUT)

/** `value` is a constant of our tables, never the program's. */
const onlyValue = (code: CkrName, name: AttributeName, value: KeyValue | undefined, measure: Measure): Answer<never> =>
  refuse(code, `${name} must be ${value} in a template ${purposeOf(measure)}.`)

type Meaning = Readonly<{ name: AttributeName; value: KeyValue }>

/** The value of one attribute, `undefined` for an ignored one, or the reason for a refusal. */
const judge = (
  { type, value }: Attribute,
  rule: TemplateRule | undefined,
  measure: Measure,
): Answer<Meaning | undefined> => {
  const { identity, constants, settings } = measure
  if (!KNOWN.has(type) || rule === 'unknown') return unfit('CKR_ATTRIBUTE_TYPE_INVALID', type, measure)
  const name = attributeName(type)
  if (rule === undefined || name === undefined) return unfit('CKR_TEMPLATE_INCONSISTENT', type, measure)
  if (rule === 'read only') {
    return refuse('CKR_ATTRIBUTE_READ_ONLY', `${name} is read-only in a template ${purposeOf(measure)}.`, LEAVE_OUT)
  }
  const meant = toKeyValue(name, value)
  if (meant === undefined) return E.left(invalidValue(name))
  if (rule === 'default only' && meant !== constants[name]) {
    if (name === 'CKA_PRIVATE') return settings.acceptNotPrivate && !settings.strict ? IGNORED : NOT_PRIVATE
    if (name === 'CKA_TRUSTED') return E.left({ ...TRUST_IS_FOR_ADMINS, _tag: 'CKR_ATTRIBUTE_VALUE_INVALID' })
    return onlyValue('CKR_ATTRIBUTE_VALUE_INVALID', name, constants[name], measure)
  }
  return meant === (identity[name] ?? meant)
    ? E.right({ name, value: meant })
    : onlyValue('CKR_TEMPLATE_INCONSISTENT', name, identity[name], measure)
}

const isMandatory = (rule: TemplateRule): boolean => rule === 'mandatory' || rule === 'value'

/**
 * Applies the tables of `creation-tables.ts` and `change-tables.ts` to a template. The return values follow
 * "Interpreting PKCS #11 library error codes": CKR_TEMPLATE_INCONSISTENT for attributes that CloudHSM does not support,
 * CKR_ATTRIBUTE_READ_ONLY, and CKR_TEMPLATE_INCOMPLETE for missing ones. Otherwise they follow PKCS#11 (v2.40 §4.1).
 * Attributes that make up the key's value are checked but not returned. The HSM checks the values itself.
 */
export const judgeTemplate = (template: ReadonlyArray<Attribute>, measure: Measure): Answer<Attributes> => {
  const { use, kind } = measure
  const rules = templateRules(use, kind)
  if (rules === undefined) return refuse('CKR_TEMPLATE_INCONSISTENT', `CloudHSM has no way ${purposeOf(measure)}.`)
  const said = new Map<AttributeName, KeyValue>()
  for (const attribute of template) {
    const judged = judge(attribute, rules.get(attribute.type), measure)
    if (E.isLeft(judged)) return judged
    if (judged.right === undefined) continue
    const { name, value } = judged.right
    if (value !== (said.get(name) ?? value))
      return refuse('CKR_TEMPLATE_INCONSISTENT', `The template has two different values of ${name}.`)
    said.set(name, value)
  }
  const types = new Set(template.map(({ type }) => type))
  const missing = [...rules].filter(([type, rule]) => isMandatory(rule) && !types.has(type))
  if (missing.length > 0) {
    const names = missing.map(([type]) => nameOf(CKA, type)).join(', ')
    return refuse('CKR_TEMPLATE_INCOMPLETE', `A template ${purposeOf(measure)} needs ${names}.`)
  }
  const isPart = (name: AttributeName): boolean => ['value', 'part of the value'].includes(rules.get(CKA[name]) ?? '')
  return E.right(Object.fromEntries([...said].filter(([name]) => !isPart(name))))
}
