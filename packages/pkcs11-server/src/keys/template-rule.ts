import type { CkaName } from '@hsmlab/pkcs11'
import { type AttributeTable, attributeTable } from './attribute-table.ts'

/**
 * `value` marks a mandatory component of the key material, and `part of the value` an optional component. `unknown` is refused like an
 * attribute that PKCS#11 does not define.
 */
export type TemplateRule =
  'mandatory' | 'allowed' | 'default only' | 'read only' | 'value' | 'part of the value' | 'unknown'

/**
 * The meaning of the letters in the tables for templates (AWS CloudHSM User Guide, "PKCS #11 library attributes
 * tables"). Attributes without a letter are not supported. CKA_TRUSTED has D where AWS has Y, because only a crypto
 * officer may set it to true, and crypto officers do not log in here.
 */
const LETTERS: Readonly<Record<string, TemplateRule>> = {
  M: 'mandatory',
  Y: 'allowed',
  D: 'default only',
  R: 'read only',
  V: 'value',
  P: 'part of the value',
  U: 'unknown',
}

export const ruleTable = <Kind extends string>(
  columns: ReadonlyArray<Kind>,
  rows: Partial<Record<CkaName, string>>,
): AttributeTable<Kind, TemplateRule> => attributeTable(columns, LETTERS, rows)
