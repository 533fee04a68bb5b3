/** The HSM or the client library refused a call. `code` is a PKCS#11 return value, such as `CKR_PIN_INCORRECT`. */
export class HsmError extends Error {
  override readonly name = 'HsmError'
  readonly code: string
  constructor(code: string, message: string) {
    super(`${code}: ${message}`)
    this.code = code
  }

  /** The kit and the client each have a copy of this class, for `import` and for `require`. */
  static override [Symbol.hasInstance](value: unknown): boolean {
    return value instanceof Error && value.name === 'HsmError'
  }
}
