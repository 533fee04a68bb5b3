/**
 * The causes that code must tell apart although they share a return value. Installed jars compare these names, so none may change. Code never
 * branches on a message, which can be reworded and can contain a user's label.
 */
export const REASON_CODES = [
  'backup-running',
  /** The HSM was lost while it had the request. */
  'connection-lost',
  /** No HSM of this instance has a configured address, so it may be a listener on another host. */
  'foreign-address',
  /** The fault `call` asked for the error. */
  'injected',
  'key-not-synchronized',
  /** The key availability check refused the use of a key. */
  'key-unavailable',
  'no-hsm-reachable',
  /** The settings fit no cluster, or several. */
  'no-single-cluster',
  'session-key-lost',
  'stale-address',
  'throttled',
  /** The key availability check refused a new key. */
  'too-few-hsms',
  /** The program's connection has no such handle. */
  'unknown-handle',
  'user-exists',
  'user-unknown',
  /** The operation needs the other key of the pair. */
  'wrong-half',
] as const
export type ReasonCode = (typeof REASON_CODES)[number]

export const isReasonCode = (text: string | undefined): text is ReasonCode => REASON_CODES.some((code) => code === text)
