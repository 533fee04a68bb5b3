import type { Tagged } from '@hsmlab/event-sourcing'
import type { Either } from 'fp-ts/lib/Either.js'

/** `message` names the cause, and the cure where there is one. The owner of the database reads it. */
export type DatabaseFailure = Tagged<'DatabaseFailed', { message: string }>
type AsyncResult<A> = Promise<Either<DatabaseFailure, A>>

/** The files of one database server. */
export type DatabaseFiles = Readonly<{
  /** Letters, digits and hyphens. */
  id: string
  /** 64 bytes, by which AES-256-XTS encrypts the files; `undefined`: they are plain. */
  dataKey: Uint8Array | undefined
}>

/** `verifier`: what `verifierOf` answers for the password. */
export type DatabaseLogin = Readonly<{ user: string; verifier: string }>

export type DatabaseServer = Readonly<{
  /** `15.18`. Its first number decides which files it can read. */
  version: string
  /** On the loopback interface. */
  address: string
  port: number
}>

/** A server that takes connections. */
export interface RunningDatabase {
  /** Gives the master user another password, and its rights back. */
  readonly setPassword: (login: DatabaseLogin) => AsyncResult<void>
  /** Copies its files while it runs. All that was committed before is in the copy. Answers when it is on the disk. */
  readonly copyTo: (id: string) => AsyncResult<void>
  /** Ends connections and writes everything to the disk. */
  readonly stop: () => Promise<void>
  /** Ends it at once, as if its disk were gone. The next start recovers all that was committed. */
  readonly kill: () => Promise<void>
  /** Resolves when it has ended, for whatever reason. */
  readonly ended: Promise<void>
}

/** Runs database servers for applications, with files that are encrypted on their way to the disk. */
export interface DatabaseEngine {
  /**
   * The newest version that is installed and begins as `wanted` does. Where none is, and one can be fetched: its major version,
   * which `make` fetches.
   */
  readonly findVersion: (wanted: string | undefined) => AsyncResult<string>
  /** Versions that are installed. */
  readonly versions: () => Promise<ReadonlyArray<string>>
  /**
   * An address at which nobody listens. `port`: the one that is wanted, or the first to try. `isTaken`: by a server that does not
   * run now.
   */
  readonly freeAddress: (
    port: Readonly<{ number: number; isFixed: boolean }>,
    isTaken: (address: Omit<DatabaseServer, 'version'>) => boolean,
  ) => AsyncResult<Omit<DatabaseServer, 'version'>>
  /** What a server keeps of a password. The password cannot be read from it. */
  readonly verifierOf: (password: string) => string
  /** Makes the files of a new server, and answers its version. `database`: one to be made for the master user. */
  readonly make: (
    files: DatabaseFiles,
    made: Readonly<{ version: string; login: DatabaseLogin; database: string | undefined }>,
  ) => AsyncResult<string>
  /** Answers when it takes connections. */
  readonly start: (files: DatabaseFiles, server: DatabaseServer) => AsyncResult<RunningDatabase>
  /** Copies the files of a server that does not run. They are encrypted anew where the keys differ. Answers when they are on the disk. */
  readonly copy: (from: DatabaseFiles, to: DatabaseFiles) => AsyncResult<void>
  readonly remove: (id: string) => Promise<void>
  /** Removes the files of all servers but those for which `isNamed` answers true. Answers how many there were. */
  readonly removeUnnamed: (isNamed: (id: string) => boolean) => Promise<number>
  /** Cancels a running download. The caller stops the servers that it started. */
  readonly close: () => void
}

export type HasDatabases = Readonly<{ databases: DatabaseEngine }>
