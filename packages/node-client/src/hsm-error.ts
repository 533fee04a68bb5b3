import type { CkrName } from '@hsmlab/pkcs11'

/** An editor offers the listed codes. The calls of `TestCluster` have further ones. */
export type HsmErrorCode = CkrName | 'NotEmbedded' | (string & NonNullable<unknown>)

type Loss = 'call' | 'key' | 'login' | 'connection'

/** Every other code is a refusal, which a retry does not change. */
const LOSSES: ReadonlyMap<HsmErrorCode, Loss> = new Map<CkrName, Loss>([
  ['CKR_DEVICE_ERROR', 'call'],
  ['CKR_FUNCTION_FAILED', 'call'],
  ['CKR_GENERAL_ERROR', 'call'],
  ['CKR_HOST_MEMORY', 'call'],
  ['CKR_SESSION_COUNT', 'call'],
  ['CKR_KEY_HANDLE_INVALID', 'key'],
  ['CKR_OBJECT_HANDLE_INVALID', 'key'],
  ['CKR_WRAPPING_KEY_HANDLE_INVALID', 'key'],
  ['CKR_UNWRAPPING_KEY_HANDLE_INVALID', 'key'],
  ['CKR_SESSION_HANDLE_INVALID', 'login'],
  ['CKR_USER_NOT_LOGGED_IN', 'login'],
  ['CKR_SESSION_CLOSED', 'connection'],
  ['CKR_CRYPTOKI_NOT_INITIALIZED', 'connection'],
  ['CKR_DEVICE_REMOVED', 'connection'],
  ['CKR_TOKEN_NOT_PRESENT', 'connection'],
])

/** A failed call. The message has the cause. */
export class HsmError extends Error {
  override readonly name = 'HsmError'
  /** A PKCS#11 return value, such as `CKR_PIN_INCORRECT`. */
  readonly code: HsmErrorCode
  /**
   * How to recover. `call`: repeat the call on the same client, with backoff. `key`: find or create the key again. `login` and
   * `connection`: close the client, and connect again. `undefined`: do not retry. A lost call may have taken effect. Limit your retries,
   * because a missing quorum approval or a wrong client configuration has the same code as a temporary failure.
   */
  readonly lost: Loss | undefined
  constructor(code: HsmErrorCode, message: string) {
    super(`${code}: ${message}`)
    this.code = code
    this.lost = LOSSES.get(code)
  }

  /** `hsmlab/testing` and `hsmlab/client` each have a copy of this class, for `import` and for `require`. A user's subclass has the usual rule. */
  static override [Symbol.hasInstance](value: unknown): boolean {
    return (
      super[Symbol.hasInstance](value) ||
      (Object.getPrototypeOf(this) === Error && value instanceof Error && value.name === 'HsmError')
    )
  }
}

/** Corrects `lost` where the code alone does not identify the loss. */
export const withLoss = (error: HsmError, lost: Loss | undefined): HsmError => Object.assign(error, { lost })
