import type { AttributeTable } from './attribute-table.ts'
import { CHANGED_CERTIFICATE, CHANGED_KEY, COPIED } from './change-tables.ts'
import { CERTIFICATES, CREATED, DERIVED, PAIRS, SECRETS, UNWRAPPED } from './creation-tables.ts'
import type { ObjectKind } from './object-kind.ts'
import type { TemplateRule } from './template-rule.ts'

/** The purpose of a template: one of five methods to create an object, or a change to an object. */
export type TemplateUse = 'generate' | 'create' | 'unwrap' | 'derive' | 'copy' | 'change'

const TABLES: Readonly<Record<Exclude<TemplateUse, 'copy'>, AttributeTable<ObjectKind, TemplateRule>>> = {
  generate: new Map([...PAIRS, ...SECRETS]),
  create: new Map([...CREATED, ...CERTIFICATES]),
  unwrap: UNWRAPPED,
  derive: DERIVED,
  change: CHANGED_CERTIFICATE,
}

/** Returns the rules for a template of this kind and purpose, by `CKA_` value, or `undefined` if the combination is unsupported. */
export const templateRules = (use: TemplateUse, kind: ObjectKind): ReadonlyMap<number, TemplateRule> | undefined => {
  const isKey = kind !== 'certificate'
  if (use === 'copy') return isKey ? COPIED.get('key') : undefined
  return use === 'change' && isKey ? CHANGED_KEY.get('key') : TABLES[use].get(kind)
}
