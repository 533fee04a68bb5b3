import type { Rejection } from '@hsmlab/pkcs11'
import type { ProgramIdentity } from '@hsmlab/ports'
import type { KeyView } from '@hsmlab/protocol'

/** Learns what a program would need again after a restart. Its functions must be cheap. */
export interface NeedsWatch {
  readonly loggedIn: (username: string) => void
  readonly usesKey: (clusterId: string | undefined, key: Pick<KeyView, 'handle' | 'attributes'>) => void
  readonly deletedKey: (clusterId: string | undefined, handle: number) => void
  readonly createsKey: (clusterId: string | undefined) => void
}

/** The program behind a refused call, for `hsmlab why`. */
export type RefusedProgram = Readonly<Partial<Record<'program' | 'caller' | 'keyLabel', string | undefined>>>

/** A call that returns an error. `key` is its key, or that key's handle. */
export type FailedCall = Readonly<{
  call: string
  code: string
  reasonCode?: string | undefined
  key?: Pick<KeyView, 'attributes'> | number | undefined
}>

/** Follows one process at the point where its responses leave hsmlab. */
export interface ProgramWatch extends NeedsWatch {
  /** Lists the process in the status. `tool` is the client SDK that its library has reported. */
  readonly identify: (program: ProgramIdentity | undefined, tool: string | undefined) => void
  /** The label of a token key that the program has used. */
  readonly labelOf: (handle: number) => string | undefined
  /** Counts successful calls: one by default. */
  readonly succeeded: (count?: number) => void
  readonly failed: (call: FailedCall) => RefusedProgram
  /** Rewrites a hint for the configure tool of this program's client SDK. */
  readonly withOwnFix: <A extends Pick<Rejection, 'cure'>>(refusal: A) => A
  readonly disconnected: () => void
}
