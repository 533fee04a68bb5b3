import type { Either } from 'fp-ts/lib/Either.js'
import type { Base64 } from '@hsmlab/base'
import type { Primitives } from '@hsmlab/crypto'
import type { Stamp, Username } from '@hsmlab/domain'
import type { Rejection } from '@hsmlab/pkcs11'
import type {
  Datagrams,
  DropCounter,
  HasCertificateVerifier,
  HasClock,
  HasLogger,
  HasRandom,
  MayTrace,
  NoteHsm,
  Requests,
  Strictness,
  Subject,
  TraceContext,
} from '@hsmlab/ports'
import type { ListenerIdentity, LoggedInRole, Member, Membership, Role } from '@hsmlab/protocol'
import type { CallHold } from './call-hold.ts'
import type { CallTracker, CallNotes, HsmAttempt } from './calls/call-notes.ts'
import type { ClusterSettings } from './api.ts'
import type { ClusterFollower } from './follow-clusters.ts'
import type { KeySyncDelay } from './key-sync-delay.ts'
import type { ExcessCall, ThrottleFault } from './throttle-fault.ts'
import type { TrafficCounter } from './link/traffic.ts'
import type { UseCounter } from './use-counter.ts'
import type { NeedsWatch } from './program-watch.ts'

/** The ports that a client uses. */
export type ClientEnv = HasClock &
  HasRandom &
  HasLogger &
  HasCertificateVerifier &
  MayTrace &
  Readonly<{
    bus: Requests & Datagrams
    engine: Primitives
    /** If omitted, a client without an address needs the controller to start. */
    clusters?: ClusterFollower | undefined
    /** The first hex digits of the client's ids on the bus. The others are random. */
    proxyIdPrefix?: string
    /** If omitted, calls are not traced. */
    callTracker?: CallTracker | undefined
    /** If omitted, key uses are not counted. */
    uses?: UseCounter | undefined
    /** True if the HSMs are being thrown away, so that a closing client need not wait for its sessions to end. */
    isDiscarding?: (() => boolean) | undefined
    /** Returns the receiver of the running call's HSMs, while somebody follows the calls. */
    noteHsmOfCall?: (() => NoteHsm | undefined) | undefined
    /** If omitted, no call is held. */
    hold?: CallHold | undefined
    /** If omitted, new keys are never late. */
    keySyncDelay?: KeySyncDelay | undefined
    /** If omitted, only HSMs with a full queue throttle calls. */
    throttle?: ThrottleFault | undefined
  }>

/** Seals and opens the frames of one Noise channel. */
export interface FrameChannel {
  readonly seal: (plaintext: Uint8Array) => Uint8Array
  /** Returns `undefined` if the frame is forged, stale, or from another channel. */
  readonly open: (frame: Uint8Array) => Uint8Array | undefined
}

/** The reason why a request has no answer. */
export type Loss =
  /** The HSM has been unresponsive for longer than the request's timeout. */
  | 'silent'
  /** The request's channel has been replaced. */
  | 'channel'
  | 'deadline'
  /** The client, or its link to the HSM, was closed. */
  | 'closed'

/** An HSM's reply. `ckr` is 0 on success. */
export type Reply = Readonly<{ ckr: number; hsmReturn: number; body: Uint8Array }>
export type Outcome = Readonly<{ reply: Reply } | { loss: Loss }>

/** The fields common to all requests. Times are monotonic milliseconds. `requestId` is 0 while the request is not pending on a link. */
type RequestBase = {
  readonly operation: number
  readonly body: Uint8Array
  session: number
  requestId: number
  /** The time when the request was put on its link. */
  postedAt: number
  resendAt: number
  resendWait: number
  readonly deadline: number
  /** The span of the traced call that sent the request. */
  readonly trace: TraceContext | undefined
  /** Set if the fault `throttle` has chosen the request. */
  readonly excess: ExcessCall | undefined
}

/** A request to one specific HSM, without failover. */
export type Ask = RequestBase & {
  readonly _tag: 'ask'
  /** The client gives up when the HSM has been unresponsive for this many milliseconds. */
  readonly silenceTimeout: number
  /** The client wipes the body and the frame after use. */
  readonly secret: boolean
  readonly resolve: (outcome: Outcome) => void
}

/** An idempotent request, such as `sign`, that any HSM with the key can serve. Each call allocates only one object and one promise. */
export type Call = RequestBase & {
  readonly _tag: 'call'
  readonly application: ApplicationState
  readonly noteHsm: NoteHsm | undefined
  notes: CallNotes | undefined
  /** The trace entry of the current attempt. */
  attempt: HsmAttempt | undefined
  /** 0 if the call uses no key. */
  readonly handle: number
  hsmSession: HsmSession | undefined
  /** HSMs that have reported the key as missing. */
  tried: ReadonlyArray<Link>
  moves: number
  lookUps: number
  /** Too few HSMs were known to serve the key, and the call has been parked once for that reason. */
  hasWaitedForHolders: boolean
  throttled: number
  /** A parked call is not tried before this time. */
  notBefore: number
  readonly resolve: (result: Either<Rejection, Uint8Array>) => void
}

export type Request = Ask | Call

/** The connection to one HSM. */
export type Link = {
  readonly member: Member
  /** When the HSM first appeared in a membership, in monotonic milliseconds. */
  readonly joinedAt: number
  /** The subject on which the HSM receives frames. */
  readonly framesTo: Subject
  /** The id by which the HSM addresses this link. Each link has its own, so channel numbers cannot collide. */
  readonly proxyId: Uint8Array
  readonly pending: Map<number, Request>
  outbox: Request[]
  /** The id of the pending request that a `CallHold` keeps from being sent, or 0. */
  heldId: number
  beatDue: boolean
  flushing: boolean
  channel: FrameChannel | undefined
  /** The number of channels so far. */
  generation: number
  nextRequestId: number
  /** True if the HSM has sent a frame within SUSPECT_MILLIS. */
  alive: boolean
  heard: boolean
  /** Milliseconds since the HSM's last frame, not counting time in which this process was suspended. */
  silence: number
  /** The HSM serves keys, according to its heartbeats. */
  serving: boolean
  /** The channel is new and has had no heartbeat, so the HSM may serve although `serving` is false. */
  awaitsBeat: boolean
  asksMembership: boolean
  connecting: boolean
  /** The first connection attempt has succeeded or failed. */
  attempted: boolean
  /** Set if the HSM refused the client's certificate at the latest attempt. */
  refusal: ListenerIdentity | undefined
  connectAt: number
  connectWait: number
  closed: boolean
  /** Dropped frames: forged, stale or garbled. */
  readonly drops: DropCounter
  readonly traffic: TrafficCounter
  /** Requests whose timings the HSM has not sent yet. */
  readonly timed: Map<number, HsmAttempt>
  unsubscribe: () => void
}

/** One application's session on one HSM. The object is reused when the session is reopened. */
export type HsmSession = {
  readonly link: Link
  /** The HSM's session id, or 0 if no session is open. */
  session: number
  /** The generation of the channel on which `session` was opened. */
  generation: number
  /** Counts how often the session was opened. A session key is valid in only one incarnation. */
  incarnation: number
  loggedIn: boolean
  /** The `loginNumber` of the login that this HSM has refused. */
  refusedLogin: number
  opening: Promise<boolean> | undefined
  restoring: boolean
  retryAt: number
  /** The HSM's challenge for the user's signature. */
  challenge: Base64 | undefined
}

/** The HSMs that are known to have a token key. The other HSMs are not queried again before `refreshAt`. */
export type Placement = { holders: ReadonlyArray<Link>; refreshAt: number }

/** A key's deletion: its time, the cluster's HSMs at that time, and the HSMs that have confirmed it. */
export type Deletion = Readonly<{ at: number; members: ReadonlyArray<Link>; confirmedBy: Set<Link> }>

export type SessionKey = Readonly<{ hsmSession: HsmSession; incarnation: number; tag: number }>

/** `isSigned` means that the login also needed a signature, so the client cannot repeat it when an HSM reconnects. */
export type Identity = Readonly<{
  username: Username
  role: Role
  loggedInAs: LoggedInRole
  password: Uint8Array
  isSigned: boolean
  /** In strict mode, the login ends when the connections to all HSMs are lost. */
  endsWithConnection?: true
}>

export type ApplicationState = {
  readonly cluster: Cluster
  readonly name: string
  /** See `ApplicationSettings.isOwn`. */
  readonly isOwn: boolean
  readonly keyAvailabilityCheck: boolean
  readonly needs: NeedsWatch | undefined
  /** In strict mode, no request is sent again after its connection was lost. */
  readonly strictness: Strictness
  /** The login that was kept although all its connections were lost. */
  keptIdentity?: Identity
  /** A call that fails on one HSM moves to another HSM. */
  readonly failsOver: boolean
  /** Warns the user of a successful call that missed an HSM. */
  readonly warn: (text: string) => void
  hsmSessions: ReadonlyArray<HsmSession>
  identity: Identity | undefined
  loggingIn: boolean
  /** The number of logins and logouts so far. Work that started under an earlier number is discarded. */
  loginNumber: number
  readonly placements: Map<number, Placement>
  /** The token keys that have passed the availability check in this application. */
  readonly checkedKeys: Set<number>
  /** The keys that this application deleted most recently. An HSM that was offline may still report them. */
  readonly deletedKeys: Map<number, Deletion>
  readonly sessionKeys: Map<number, SessionKey>
  /** The HSM that hosts all of the application's session keys, and the session that owns them. */
  sessionKeyHost: Readonly<{ hsmSession: HsmSession; incarnation: number }> | undefined
  /** The HSM with the quorum approval for a key. It runs the approved operation. */
  approvedOn: HsmSession | undefined
  /** Calls that wait for a key look-up, by handle. */
  readonly lookUps: Map<number, Call[]>
  turn: number
  /** The value of `cluster.now` when a call last chose an HSM. */
  turnedAt: number
  /** The counter of the current user. It is replaced at login and logout. */
  calls: CallCount
  closed: boolean
}

/** Answered and failed calls of all programs of one kind and user. */
export type CallCount = { readonly name: string; readonly username?: string; done: number; failed: number }

export type Cluster = {
  readonly env: ClientEnv
  readonly settings: ClusterSettings
  clusterId: string | undefined
  membership: Membership | undefined
  /** In the order of the membership document. */
  links: ReadonlyArray<Link>
  readonly applications: Set<ApplicationState>
  readonly callCounts: Map<string, CallCount>
  parked: Call[]
  calls: number
  highestStamp: Stamp | undefined
  /** The time of this client's last change of an account, in microseconds of Unix time. */
  lastChangedAt: number
  /** Monotonic milliseconds at the last tick. */
  now: number
  /** The last time when all HSMs were silent. */
  awakeSince: number
  waiters: Array<() => void>
  /** The HSMs send no steady heartbeats, and the ticks pause (cluster/ticker.ts). */
  isIdle: boolean
  bootstrapping: boolean
  bootstrapAt: number
  bootstrapWait: number
  /** The HSMs with a full disk at the last query to the controller, and the time of the next query. */
  readonly fullDisks: { hsmIds: ReadonlyArray<string>; askAt: number }
  closed: boolean
}
