import type { ChildProcess } from 'node:child_process'
import type { Socket } from 'node:net'

/** Who may connect to a socket: `everybody` is every user who reaches its folder. */
export type SocketUsers = 'owner' | 'everybody'

/** Local sockets: socket files, or the named pipes of Windows. Node opens both by their `path`. */
export interface Sockets {
  /** Other users and containers can be given a socket file, and p11-kit's module needs one. */
  readonly areFiles: boolean
  /** The path of socket `name` of a data folder. `runtimeDirectory` takes socket files whose path would be too long. */
  readonly pathOf: (dataDirectory: string, name: string, runtimeDirectory?: string) => string
  /** Makes room for a socket at which nobody answers. */
  readonly prepare: (path: string) => Promise<void>
  /** Sets who may connect to a socket that listens. */
  readonly restrict: (path: string, users: SocketUsers) => Promise<void>
  /** Calls `accept` once the peer is known to be allowed. */
  readonly admit: (socket: Socket, accept: () => void) => void
}

/** All reject with the system's error. */
export interface Files {
  /** Makes a file, or the names in a folder, durable. docs/systems.md says what holds where folders cannot be synced. */
  readonly sync: (path: string) => Promise<void>
  /** The flag of `open` by which each write is durable when it returns. Without one, the writer syncs. */
  readonly syncedWrites: number | undefined
  /** Renames a file or folder, and replaces a file of that name. */
  readonly rename: (from: string, to: string) => Promise<void>
  /** Closes a new folder to other users, where mode 0700 has not. */
  readonly makePrivate: (folder: string) => Promise<void>
}

/** What is done if this process ends, also by SIGKILL. */
export type CleanupActions = Readonly<{
  /** A program with its arguments. It runs first. */
  run?: ReadonlyArray<string>
  /** A folder to remove. */
  remove?: string
}>

export type CleanupHook = Readonly<{
  /** Also kills the group of this process. A SIGKILL between the start of that process and this call leaves it running. */
  concerns: (pid: number) => void
  revoke: () => void
}>

/** A _group_ is a process with what it has started. Processes that have ended are ignored everywhere. */
export interface Processes {
  /** Options of `spawn` for a process that leads a group. */
  readonly ownGroup: Readonly<{ detached: boolean }>
  /** Sends a signal as kill(2) does: a negative `pid` names a group. Windows ends the group at once, whatever the signal. */
  readonly signal: (pid: number, name: NodeJS.Signals) => void
  /** Kills what is left of a group whose leader has ended. */
  readonly sweep: (pid: number) => void
  /** Whether SIGSTOP and SIGCONT exist. */
  readonly canPause: boolean
  /** Has a service that was forked end in good order, also a paused one. */
  readonly askToEnd: (child: ChildProcess) => void
  /** Call it before you make what the will removes: its executor takes milliseconds to start. */
  readonly cleanupHook: (will: CleanupActions) => CleanupHook
  /** One line that tells this process from a later one of the same number. Empty where there is none. */
  readonly ownIdentity: () => Promise<string>
  readonly hasIdentity: (pid: number, identity: string) => Promise<boolean>
  /** The program, with its first arguments, that opens an address in the user's browser. */
  readonly browser: ReadonlyArray<string>
}

/** hsmlab's libraries in C. */
export interface Libraries {
  /** The file of the PKCS#11 module. */
  readonly module: string
  /** The ending of the others, with its dot. */
  readonly ending: string
  /** What to do where no module loads. */
  readonly cure: string
}

/** AWS's client on this system, which `hsmlab install-client` replaces. */
export interface AwsClient {
  /** The folder with `bin`, `lib` and `java`. */
  readonly prefix: string
  /** The folder with the certificate, and the settings in `data`. Missing where both are in `etc` below the prefix. */
  readonly sharedFolder?: string
  /** The file of the PKCS#11 library. */
  readonly module: string
  /** Commands are `.cmd` files, because no file can name its interpreter. */
  readonly hasBatchFiles: boolean
  /** How to get the right to change these folders, as a sentence without its full stop. */
  readonly permissionCure: string
}

/** What differs between Linux, macOS and Windows. */
export interface System {
  /** As people say it. */
  readonly name: string
  /** The format of `hsmlab env` for its usual shell. */
  readonly shell: 'shell' | 'powershell'
  /** How to give a line of shell syntax where a program is expected. */
  readonly shellLine: string
  /** Where to turn for what needs Linux, as a sentence without its full stop. Missing on Linux. */
  readonly wayToLinux?: string
  readonly libraries: Libraries
  readonly awsClient: AwsClient
  readonly sockets: Sockets
  readonly files: Files
  readonly processes: Processes
}
