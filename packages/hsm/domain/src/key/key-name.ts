import { fromBase64, utf8Text } from '@hsmlab/base'
import type { MutableAttributes } from './attributes.ts'

/** A key in a message, for a user who may see it: `key "orders"`. Control characters of the label are escaped. */
export const keyName = ({ CKA_LABEL }: Partial<Pick<MutableAttributes, 'CKA_LABEL'>>): string => {
  const label = CKA_LABEL === undefined ? '' : (utf8Text(fromBase64(CKA_LABEL)) ?? '')
  return label === '' ? 'key' : `key ${JSON.stringify(label)}`
}

/** An attribute as CloudHSM CLI spells it: `wrap-with-trusted`. */
export const cliName = (attribute: string): string => attribute.slice('CKA_'.length).toLowerCase().replaceAll('_', '-')
