import { HsmError } from './hsm-error.ts'
import { dial } from './dial.ts'
import { type Client, logIn, withCallerStack } from './log-in.ts'
import { type ConnectOptions, optionsProblem } from './options.ts'

/**
 * Connects to the client proxy of a running hsmlab, and logs in. Rejects with a `TypeError` for invalid options, and otherwise with
 * `HsmError`: CKR_DEVICE_ERROR if the proxy cannot be reached, or the code of the refusal.
 */
export const connect: (options: ConnectOptions) => Promise<Client> = withCallerStack(
  'connect',
  async (options: ConnectOptions) => {
    const problem = optionsProblem(options)
    if (problem !== undefined) throw new TypeError(problem)
    return logIn(await dial(options), options).catch((error: unknown) => {
      // The proxy's advice is for a settings file, which a client with `address` does not read.
      if (options.address !== undefined && error instanceof HsmError)
        error.message = error.message.replace(
          /: configure-pkcs11 --client-cert\S+ FILE \S+ FILE/,
          ' the options cert and key.',
        )
      throw error
    })
  },
)
