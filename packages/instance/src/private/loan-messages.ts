import type { Problem } from '@hsmlab/operator-api'
import type { Variable } from '../variables/remote-variables.ts'
import type { CallReply, CallRequest } from './messages.ts'
import type { OwnOptions } from './own-options.ts'

/** The variable that names the socket of the surrounding `hsmlab run` or `hsmlab chaos explore`. */
export const RUN_VARIABLE = 'HSMLAB_RUN'

/** The first message on a connection. `suite`: the id of the test process. The loan ends when the connection closes. */
export type BorrowRequest = Readonly<{ type: 'borrow'; options: OwnOptions; suite: number }>

export type LentInstance = Readonly<{
  dataDirectory: string
  variables: ReadonlyArray<Variable>
  settingsFile?: string | undefined
}>

export type ToLender = BorrowRequest | CallRequest | Readonly<{ type: 'return' }>

export type ToBorrower =
  | Readonly<{ type: 'lent'; instance: LentInstance }>
  | Readonly<{ type: 'failed'; problem: Problem }>
  /** Another process has the only instance. */
  | Readonly<{ type: 'waiting' }>
  /** The lent instance has crashed. The lender disconnects afterwards. */
  | Readonly<{ type: 'crashed'; crash: Problem }>
  | CallReply
