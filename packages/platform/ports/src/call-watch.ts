/** State that a running PKCS#11 program can lose. */
export type ProgramLoss = 'sessions' | 'login' | 'handles'

/** The components whose failure can refuse a call. */
export type FailedComponent = 'hsm' | 'controller' | 'audit-sink' | 'client-proxy' | 'region'

/** A return value of PKCS#11 or an error code of AWS. Without `status`, the model of the AWS service decides it. */
export type CallError = Readonly<{
  code: string
  message: string
  /** That of a `Rejection`. */
  reasonCode?: string | undefined
  status?: number | undefined
  reason?: Readonly<{ cause: string; cure?: string | undefined; component?: FailedComponent | undefined }> | undefined
}>

/** The effects of faults on a call at one point, applied in this order: a delay, a loss of program state, an error. */
export type Strike = Readonly<{
  wait: () => Promise<void>
  /** `wait` lasts until the fault is healed. */
  hangs?: boolean
  losses: ReadonlyArray<ProgramLoss>
  /** The loss of an AWS call: all role sessions expire. */
  expiresCredentials?: boolean
  error: CallError | undefined
}>

/** The access of one call to the changes that stale faults hide. Only the service knows the form of a change. */
export type StaleAccess = Readonly<{
  /** Set if the change of this call is to be hidden from later calls. */
  hide: ((change: unknown) => void) | undefined
  /** Newest first. `see` counts a read of the old state, and returns false if the change has become visible. */
  hidden: ReadonlyArray<Readonly<{ change: unknown; see: () => boolean }>>
}>

/** Facts for the record of a call. See `ProgramCall`, which keeps only a fingerprint of the ciphertext. */
export type CallFacts = Readonly<{
  object?: string
  ciphertext?: Uint8Array
  usesHsm?: true
  /** The faults that have struck a call which a service made for this one. */
  faults?: ReadonlyArray<string>
}>

/** `program` is the executable, and `script` what an interpreter runs. */
export type ProgramIdentity = Readonly<{ program: string; script?: string }>

/** Facts for the list of calls. See `FollowedCall`. `error` is what the program gets, if `end` is told something else. */
export type CallDescription = Readonly<
  Partial<Record<'caller' | 'mechanism' | 'key' | 'detail', string | undefined>> & {
    session?: number | undefined
    error?: CallError | undefined
  }
>

/** With `operation` and its `retry`, the HSM does the call's work. Other requests look a key up, or go to all HSMs. */
export type NoteHsm = (hsmId: string, role: 'operation' | 'retry' | 'other') => void

/** A call's line in the list of calls. */
export type CallLine = Readonly<{
  describe: (facts: CallDescription) => void
  /** Runs the call, so that its requests to HSMs find their `NoteHsm`. */
  within: <A>(run: () => A) => A
}>

/** One call from a user's program. At `before` the call has had no effect yet. At `after` only the response remains to be sent. */
export type WatchedCall = Readonly<{
  before: Strike | undefined
  after: Strike | undefined
  stale?: StaleAccess | undefined
  /** The arguments of the faults of single calls that have struck it. The list may grow until the call ends. */
  faults?: ReadonlyArray<string> | undefined
  /** Set only if the call is recorded, or may hit a fault. */
  note?: ((facts: CallFacts) => void) | undefined
  /** Set only while somebody follows the calls. */
  line?: CallLine | undefined
  /** Call it once, with the error that the program gets. */
  end: (error: CallError | undefined) => void
}>

/** The library of one PKCS#11 process. The same object comes with all calls of that process. */
export interface CallingProcess {
  /** The name of its program, and what it holds now. */
  readonly state: () => Readonly<{ program: ProgramIdentity | undefined; sessions: number; sessionKeys: number }>
  /** The number of keys that it created without a usage attribute since the last call of this function, by creating call. */
  readonly takeUnusableKeys: () => Readonly<Record<string, number>>
}

/** What a profile or a recording needs to know about a call, besides its name. */
export type CallDetails = Readonly<{
  process?: CallingProcess
  /** The name of a program without a `process`. */
  program?: string | undefined
  /** The call continues a message that the JCE provider sends as several complete operations. */
  isLaterPart?: boolean
  /** The client library made the call by itself, to restore its state on a new connection. */
  isReplayed?: boolean
  /** hsmlab looks at its own clusters. */
  isOwn?: boolean
  /** Calls with equal arguments have equal fingerprints. See `fingerprintOf`. */
  fingerprint?: () => number
  /** Whether an AWS call is signed with the session of a role. */
  hasSession?: () => boolean
  /** Whether an AWS SDK has marked the request as its own retry. */
  isRetry?: () => boolean
}>

/** A request quota of AWS. `scope` is the account and Region, or the key store, that has the quota. */
export type RequestQuota = Readonly<{ name: string; perSecond: number; scope: string }>

/** Measures the use of request quotas while a profile runs. */
export interface QuotaMeter {
  readonly isOn: () => boolean
  readonly count: (quota: RequestQuota) => void
}

/** Decides the faults of single calls, and records the calls. */
export interface CallWatch {
  /** False: there is no fault, recording, profile or follower, so `begin` need not be called. */
  readonly isOn: () => boolean
  /** Counts a call of a program, by its PKCS#11 function or AWS action. */
  readonly begin: (name: string, details?: CallDetails) => WatchedCall
  /** Begins a call that no fault can select, such as a query for a length. Recordings and profiles get it only if it fails. */
  readonly beginUnnumbered: CallWatch['begin']
  /** Call it when the connection of a process has closed. */
  readonly disconnected: (process: CallingProcess) => void
  /** Begins a call made by a service. It is neither counted nor recorded, and only faults that do not count calls affect it. */
  readonly beginIndirect: (name: string) => WatchedCall
}
