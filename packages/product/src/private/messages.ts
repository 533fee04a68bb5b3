import type { Problem } from '@hsmlab/protocol/local'

/** Messages to a host process. `pid` is as for kill(2): negative for a process group. */
export type HostRequest<Options> =
  /** Removes the running instance, if any, and starts another one. */
  | Readonly<{ type: 'start'; options: Options }>
  /** Stops the running instance, if any. The host replies when it has stopped. */
  | Readonly<{ type: 'stop' }>
  /** The host kills these processes when its parent exits. */
  | Readonly<{ type: 'guard'; pid: number }>
  | Readonly<{ type: 'release'; pid: number }>

/** The host's reply to `start`. */
export type StartReply<Ready> =
  Readonly<{ type: 'ready'; ready: Ready }> | Readonly<{ type: 'failed'; problem: Problem }>
