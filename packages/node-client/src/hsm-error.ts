import type { CkrName } from '@hsmlab/pkcs11'

/** An editor offers the listed codes. The calls of `TestCluster` have further ones. */
export type HsmErrorCode = CkrName | 'NotEmbedded' | (string & NonNullable<unknown>)

/** The HSM or the client library refused a call. `code` is a PKCS#11 return value, such as `CKR_PIN_INCORRECT`. */
export class HsmError extends Error {
  override readonly name = 'HsmError'
  readonly code: HsmErrorCode
  constructor(code: HsmErrorCode, message: string) {
    super(`${code}: ${message}`)
    this.code = code
  }

  /** The kit and the client each have a copy of this class, for `import` and for `require`. A user's subclass has the usual rule. */
  static override [Symbol.hasInstance](value: unknown): boolean {
    return (
      super[Symbol.hasInstance](value) ||
      (Object.getPrototypeOf(this) === Error && value instanceof Error && value.name === 'HsmError')
    )
  }
}
