import type { Problem } from '@hsmlab/protocol/local'
import type { UpOptions } from '../launch/start-here.ts'

/** The hidden command of the process that hosts private products. */
export const HOST_COMMAND = 'host-private-product'

/** What a private product is started with. Its data folder is chosen for it. */
export type PrivateOptions = Omit<UpOptions, 'dataDirectory'>

/** Messages to the host. `pid` is as for kill(2): negative for a process group. */
export type Order =
  /** Removes the product that runs, if any, and starts another one. */
  | Readonly<{ type: 'start'; options: PrivateOptions }>
  /** The host kills these processes when its parent ends. */
  | Readonly<{ type: 'guard'; pid: number }>
  | Readonly<{ type: 'release'; pid: number }>

/** The host's answer to `start`. */
export type Started = Readonly<{ type: 'ready' }> | Readonly<{ type: 'failed'; problem: Problem }>
