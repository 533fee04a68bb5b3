import type { CkaName } from '@hsmlab/pkcs11'
import { type AttributeTable, attributeTable } from './attribute-table.ts'

/**
 * `value` marks a mandatory component of the key material, and `part of the value` an optional component. `unknown` is refused like an
 * attribute that PKCS#11 does not define.
 */
export type TemplateRule =
  'mandatory' | 'allowed' | 'default only' | 'false only' | 'read only' | 'value' | 'part of the value' | 'unknown'

/**
 * The meaning of the letters in the tables for templates (AWS CloudHSM User Guide, "PKCS #11 library attributes
 * tables"). Attributes without a letter are not supported. CKA_TRUSTED has D where AWS has Y, because only a crypto
 * officer may set it to true, and crypto officers do not log in here. F is unsupported too, but false is ignored, because
 * d2si/sovereign-keys sends it to Client SDK 5.
 */
const LETTERS: Readonly<Record<string, TemplateRule>> = {
  M: 'mandatory',
  Y: 'allowed',
  D: 'default only',
  F: 'false only',
  R: 'read only',
  V: 'value',
  P: 'part of the value',
  U: 'unknown',
}

export const ruleTable = <Kind extends string>(
  columns: ReadonlyArray<Kind>,
  rows: Partial<Record<CkaName, string>>,
): AttributeTable<Kind, TemplateRule> => attributeTable(columns, LETTERS, rows)
