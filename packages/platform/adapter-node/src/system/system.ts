import type { ChildProcess } from 'node:child_process'
import type { Socket } from 'node:net'

/** The users who may connect to a socket. `everybody` means every user with access to its folder. */
export type SocketUsers = 'owner' | 'everybody'

/** Local sockets: socket files, or the named pipes of Windows. Node opens both by their `path`. */
export interface Sockets {
  /** Whether sockets are files. Socket files can be shared with other users and containers, and p11-kit's module needs one. */
  readonly areFiles: boolean
  /** The path of socket `name` in a data folder. Socket files whose path would be too long go into `runtimeDirectory`. */
  readonly pathOf: (dataDirectory: string, name: string, runtimeDirectory?: string) => string
  /** Prepares the path for a new socket. No server may be listening there. */
  readonly prepare: (path: string) => Promise<void>
  /** Sets which users may connect to a listening socket. */
  readonly restrict: (path: string, users: SocketUsers) => Promise<void>
  /** Calls `accept` once the peer is known to be allowed. */
  readonly admit: (socket: Socket, accept: () => void) => void
}

/** File operations. All of them reject with the system's error. */
export interface Files {
  /** Makes a file, or the entries of a folder, durable. docs/operate/systems.md has the guarantees on systems that cannot sync folders. */
  readonly sync: (path: string) => Promise<void>
  /** The `open` flag that makes each write durable when it returns. If there is none, the writer must sync. */
  readonly syncedWrites: number | undefined
  /** Renames a file or folder, and replaces a file of that name. */
  readonly rename: (from: string, to: string) => Promise<void>
  /** Restricts a new folder to its owner, on systems where mode 0700 does not. */
  readonly makePrivate: (folder: string) => Promise<void>
}

/** Actions that run when this process exits, even after SIGKILL. */
export type CleanupActions = Readonly<{
  /** A program with its arguments. It runs first. */
  run?: ReadonlyArray<string>
  /** A folder to remove. */
  remove?: string
}>

export type CleanupHook = Readonly<{
  /**
   * Adds the process group of `pid` to be killed on cleanup. A SIGKILL between the start of that process and this call leaves it running.
   */
  concerns: (pid: number) => void
  revoke: () => void
}>

/** A _group_ is a process and its descendants. All functions ignore processes that have already exited. */
export interface Processes {
  /** Options of `spawn` for a process that leads a group. */
  readonly ownGroup: Readonly<{ detached: boolean }>
  /** Sends a signal like kill(2): a negative `pid` names a group. Windows terminates the group immediately for any signal. */
  readonly signal: (pid: number, name: NodeJS.Signals) => void
  /** Kills the remaining processes of a group whose leader has exited. */
  readonly sweep: (pid: number) => void
  /** Whether SIGSTOP and SIGCONT exist. */
  readonly canPause: boolean
  /** Requests a graceful shutdown of a forked service, even if it is paused. */
  readonly askToEnd: (child: ChildProcess) => void
  /** Call it before creating the resources to clean up, because the hook's process takes milliseconds to start. */
  readonly cleanupHook: (actions: CleanupActions) => CleanupHook
  /** One line that distinguishes this process from a later process with the same PID. Empty if unavailable. */
  readonly ownIdentity: () => Promise<string>
  readonly hasIdentity: (pid: number, identity: string) => Promise<boolean>
  /** The program, with its first arguments, that opens an address in the user's browser. */
  readonly browser: ReadonlyArray<string>
}

/** hsmlab's C libraries. */
export interface Libraries {
  /** The file of the PKCS#11 module. */
  readonly module: string
  /** The file extension of the other libraries, including the dot. */
  readonly ending: string
  /** The hint to show when no module can be loaded. */
  readonly cure: string
}

/** AWS's client on this system, which `hsmlab install-client` replaces. */
export interface AwsClient {
  /** The folder with `bin`, `lib` and `java`. */
  readonly prefix: string
  /** The folder with the certificate, and the settings in `data`. Missing where both are in `etc` below the prefix. */
  readonly sharedFolder?: string
  /** The folder from which Windows loads key storage providers. Missing on other systems. */
  readonly systemFolder?: string
  /** The file of the PKCS#11 library. */
  readonly module: string
  /** Whether commands are `.cmd` files, because the system has no shebang lines. */
  readonly hasBatchFiles: boolean
  /** A hint on getting permission to change these folders, as a sentence without its full stop. */
  readonly permissionCure: string
}

/** The differences between Linux, macOS and Windows. */
export interface System {
  /** The display name. */
  readonly name: string
  /** The format of `hsmlab env` for its usual shell. */
  readonly shell: 'shell' | 'powershell'
  /** How to pass a shell command line where a program is expected. */
  readonly shellLine: string
  /** A hint on running features that need Linux, as a sentence without its full stop. Absent on Linux. */
  readonly wayToLinux?: string
  readonly libraries: Libraries
  readonly awsClient: AwsClient
  readonly sockets: Sockets
  readonly files: Files
  readonly processes: Processes
}
