import type { Either } from 'fp-ts/lib/Either.js'
import type { Tagged } from '@hsmlab/base'

/** `message` is shown to the database's owner. It gives the cause and, if possible, a fix. */
export type DatabaseFailure = Tagged<'DatabaseFailed', { message: string }>
type AsyncResult<A> = Promise<Either<DatabaseFailure, A>>

/** The files of one database server. */
export type DatabaseFiles = Readonly<{
  /** Letters, digits and hyphens. */
  id: string
  /** The 64-byte AES-256-XTS key of the files, or `undefined` if they are unencrypted. */
  dataKey: Uint8Array | undefined
}>

/** `verifier` is the result of `verifierOf` for the password. */
export type DatabaseLogin = Readonly<{ user: string; verifier: string }>

export type DatabaseServer = Readonly<{
  /** For example `15.18`. The major version decides which files the server can read. */
  version: string
  /** On the loopback interface. */
  address: string
  port: number
}>

/** A server that accepts connections. */
export interface RunningDatabase {
  /** Sets the master user's password and restores its privileges. */
  readonly setPassword: (login: DatabaseLogin) => AsyncResult<void>
  /** Copies the files of the running server, including all earlier commits. Resolves when the copy is on disk. */
  readonly copyTo: (id: string) => AsyncResult<void>
  /** Closes connections and flushes everything to disk. */
  readonly stop: () => Promise<void>
  /** Kills the server immediately, as if its disk were gone. The next start recovers all commits. */
  readonly kill: () => Promise<void>
  /** Resolves when the server has exited, for any reason. */
  readonly ended: Promise<void>
}

/** Runs database servers for applications, with files that are encrypted on their way to the disk. */
export interface DatabaseEngine {
  /**
   * The newest installed version that starts with `wanted`. If none is installed but one can be downloaded, returns its major version,
   * which `make` then downloads.
   */
  readonly findVersion: (wanted: string | undefined) => AsyncResult<string>
  /** Versions that are installed. */
  readonly versions: () => Promise<ReadonlyArray<string>>
  /** Finds a free address. `port` is the requested port, or the first to try. `isTaken` reports ports that belong to stopped servers. */
  readonly freeAddress: (
    port: Readonly<{ number: number; isFixed: boolean }>,
    isTaken: (address: Omit<DatabaseServer, 'version'>) => boolean,
  ) => AsyncResult<Omit<DatabaseServer, 'version'>>
  /** The stored form of a password, from which the password cannot be recovered. */
  readonly verifierOf: (password: string) => string
  /** Creates the files of a new server and returns its version. `database` names a database to create for the master user. */
  readonly make: (
    files: DatabaseFiles,
    created: Readonly<{ version: string; login: DatabaseLogin; database: string | undefined }>,
  ) => AsyncResult<string>
  /** Resolves when the server accepts connections. */
  readonly start: (files: DatabaseFiles, server: DatabaseServer) => AsyncResult<RunningDatabase>
  /** Copies the files of a stopped server, re-encrypting them if the keys differ. Resolves when they are on disk. */
  readonly copy: (from: DatabaseFiles, to: DatabaseFiles) => AsyncResult<void>
  readonly remove: (id: string) => Promise<void>
  /** Removes the files of all servers for which `isNamed` returns false, and returns the number of those servers. */
  readonly removeUnnamed: (isNamed: (id: string) => boolean) => Promise<number>
  /** Cancels a running download and `make`. The caller stops the servers that it started. */
  readonly close: () => void
}

export type HasDatabases = Readonly<{ databases: DatabaseEngine }>
