/** The parts of the client on which the test kit builds `login()`. They are not public. */

export { copyOf, flag, isPlainObject, method, number } from './arguments.ts'
export type { HsmKey, StoredKey } from './keys.ts'
export { logIn } from './log-in.ts'
export { type KeyOperations, type NamedMethods, namedMethods } from './named-methods.ts'
