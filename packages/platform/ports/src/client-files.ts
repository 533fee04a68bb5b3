import type { Either } from 'fp-ts/lib/Either.js'

/** The client tools, each with its own configuration ("Client SDK 5 configure tool"). `dyn` is the OpenSSL Dynamic Engine. */
export const CLIENT_TOOLS = ['pkcs11', 'cli', 'jce', 'dyn', 'openssl-provider', 'ksp'] as const
export type ClientTool = (typeof CLIENT_TOOLS)[number]

/** The credentials with which a client authenticates to the HSMs. */
export type ClientCredentials = Readonly<{
  /** PEM: its certificate, then intermediates. */
  certificates: string
  /** SHA-256 with RSA PKCS#1 v1.5, or ECDSA in DER. */
  sign: (message: Uint8Array) => Uint8Array
}>

/** How often a client's log file is rotated. */
export type LogInterval = 'never' | 'hourly' | 'daily'

/** The clients' configuration files, and the files and logs that they refer to. */
export interface ClientFiles {
  /** The text of `cloudhsm-<tool>.cfg` or of `path`, or `undefined` if the file does not exist. Left: why it cannot be read. */
  readonly configuration: (tool: ClientTool, path?: string) => Promise<Either<string, string | undefined>>
  /** The certificates that a configuration names, as PEM. Left: why there are none. */
  readonly certificate: (path: string) => Promise<Either<string, string>>
  /** The certificate and key that a configuration names for mTLS. Left: why they cannot be read, or do not match. */
  readonly credentials: (certificatePath: string, keyPath: string) => Promise<Either<string, ClientCredentials>>
  /** Appends a timestamped line to the log file at `path`. Returns the reason if that fails. */
  readonly appendLog: (path: string, interval: LogInterval, line: string) => string | undefined
}

export type HasClientFiles = Readonly<{ clientFiles: ClientFiles }>
