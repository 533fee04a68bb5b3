import type { CryptokiConnection } from './cryptoki-connection.ts'
import type { KeyObject } from './session/object-table.ts'

const KEY_IS_SECOND = /^C_(?:[GS]etAttributeValue|DestroyObject|CopyObject)$/
const KEY_IS_THIRD = /^C_(?:(?:Sign|Verify|Encrypt|Decrypt)Init|(?:Unwrap|Derive)Key)$/
const OPERATIONS = ['sign', 'verify', 'encrypt', 'decrypt'] as const

/** The key that a call is about. For C_WrapKey, that is the key to wrap. */
export const keyOfCall = (
  library: CryptokiConnection,
  name: string,
  values: ReadonlyArray<unknown>,
): KeyObject | undefined => {
  const [first] = values
  // A joined call begins with the arguments of its Init call.
  const isJoined = Array.isArray(first)
  const [session = 0, second = 0, third = 0, fourth = 0] = (isJoined ? first : values) as ReadonlyArray<number>
  if (isJoined || KEY_IS_THIRD.test(name)) return library.keyOf(session, third)
  if (KEY_IS_SECOND.test(name)) return library.keyOf(session, second)
  if (name === 'C_WrapKey') return library.keyOf(session, fourth)
  const operation = OPERATIONS.find((each) => name.toLowerCase().startsWith(`c_${each}`))
  return operation && library.latestKey(session, operation)
}
