import type { ObjectAttributes } from '../certificate/certificate-attributes.ts'

/**
 * Whether a key has every attribute of the filter with exactly that value (C_FindObjectsInit, PKCS#11 v2.40 §5.7). The empty filter matches
 * every key. Bytes are compared as base64 text, which is canonical.
 */
export const matches = (filter: ObjectAttributes, attributes: ObjectAttributes): boolean => {
  for (const name in filter) {
    const wanted = filter[name as keyof ObjectAttributes]
    if (wanted !== undefined && attributes[name as keyof ObjectAttributes] !== wanted) return false
  }
  return true
}
