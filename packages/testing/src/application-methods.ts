import type { Application, ClientResult } from '@hsmlab/client'

type Unwrapped<F> = F extends (...args: infer Args) => ClientResult<infer A> ? (...args: Args) => Promise<A> : never
/** The methods of `Application` in `@hsmlab/client`, which take PKCS#11's values. They reject with `HsmError`. */
export type ApplicationMethods = {
  [Name in keyof Application as Unwrapped<Application[Name]> extends never ? never : Name]: Unwrapped<Application[Name]>
}
