import type { Application, ClientResult } from '@hsmlab/client'

/** The HSM or the client library refused a call. `code` is a PKCS#11 return value, such as `CKR_PIN_INCORRECT`. */
export class HsmError extends Error {
  override readonly name = 'HsmError'
  readonly code: string
  constructor(code: string, message: string) {
    super(`${code}: ${message}`)
    this.code = code
  }
}

type Unwrapped<F> = F extends (...args: infer Args) => ClientResult<infer A> ? (...args: Args) => Promise<A> : never
/** The methods of `Application` in `@hsmlab/client`, which take PKCS#11's values. They reject with `HsmError`. */
export type ApplicationMethods = {
  [Name in keyof Application as Unwrapped<Application[Name]> extends never ? never : Name]: Unwrapped<Application[Name]>
}
