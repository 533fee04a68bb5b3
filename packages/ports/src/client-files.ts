import type { Either } from 'fp-ts/lib/Either.js'

/** Which client: each has a configuration of its own ("Client SDK 5 configure tool"). `dyn`: the OpenSSL Dynamic Engine. */
export type ClientTool = 'pkcs11' | 'cli' | 'jce' | 'dyn' | 'openssl-provider'

/** Who a client is to the HSMs. */
export type ClientCredentials = Readonly<{
  /** PEM: its certificate, then intermediates. */
  certificates: string
  /** SHA-256 with RSA PKCS#1 v1.5, or ECDSA in DER. */
  sign: (message: Uint8Array) => Uint8Array
}>

/** How often a client's log file is begun anew. */
export type LogInterval = 'never' | 'hourly' | 'daily'

/** The files that clients are configured by, and the logs that those name. */
export interface ClientFiles {
  /** The text of `cloudhsm-<tool>.cfg`; `undefined`: there is none. Left: why it cannot be read. */
  readonly configuration: (tool: ClientTool) => Promise<Either<string, string | undefined>>
  /** The certificates that a configuration names, as PEM. Left: why there are none. */
  readonly certificate: (path: string) => Promise<Either<string, string>>
  /** The certificate and key that a configuration names for mTLS. Left: why they cannot be read, or do not match. */
  readonly credentials: (certificatePath: string, keyPath: string) => Promise<Either<string, ClientCredentials>>
  /** Writes a line, with the time before it, to the log file at `path`; else gives the reason why it could not. */
  readonly appendLog: (path: string, interval: LogInterval, line: string) => string | undefined
}

export type HasClientFiles = Readonly<{ clientFiles: ClientFiles }>
