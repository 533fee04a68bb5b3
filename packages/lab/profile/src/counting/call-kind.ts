/** The kinds of calls that a profile tells apart. They are the members of an interval. */
export type CallKind = 'operations' | 'searches' | 'logins' | 'otherPkcs11' | 'aws'

/** The calls that complete an operation with a key. */
const OPERATIONS: ReadonlySet<string> = new Set([
  ...['Sign', 'Verify', 'Encrypt', 'Decrypt'].flatMap((name) => [`C_${name}`, `C_${name}Final`]),
  'C_WrapKey',
  'C_UnwrapKey',
  'C_DeriveKey',
])

export const kindOf = (name: string, isLaterPart: boolean): CallKind => {
  if (OPERATIONS.has(name)) return isLaterPart ? 'otherPkcs11' : 'operations'
  if (name === 'C_FindObjectsInit') return 'searches'
  if (name === 'C_Login') return 'logins'
  return name.startsWith('C_') ? 'otherPkcs11' : 'aws'
}
