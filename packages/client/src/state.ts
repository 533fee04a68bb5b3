import type { Either } from 'fp-ts/lib/Either.js'
import type { Primitives } from '@hsmlab/crypto'
import type { Stamp, Username } from '@hsmlab/domain'
import type { Base64 } from '@hsmlab/event-sourcing'
import type { Rejection } from '@hsmlab/pkcs11'
import type {
  Datagrams,
  DropCounter,
  HasCertificateVerifier,
  HasClock,
  HasLogger,
  HasRandom,
  MayTrace,
  Requests,
  Subject,
  TraceContext,
} from '@hsmlab/ports'
import type { LoggedInRole, Member, Membership, Role } from '@hsmlab/protocol'
import type { CallTracker, CallNotes, HsmVisit } from './calls/call-notes.ts'
import type { ClusterSettings } from './face.ts'
import type { TrafficCounter } from './link/traffic.ts'
import type { UseCounter } from './use-counter.ts'

/** The ports that a client uses. */
export type ClientEnv = HasClock &
  HasRandom &
  HasLogger &
  HasCertificateVerifier &
  MayTrace &
  Readonly<{
    bus: Requests & Datagrams
    engine: Primitives
    /** Left out: no notes are taken on calls. */
    callTracker?: CallTracker | undefined
    /** Left out: uses of keys are not counted. */
    uses?: UseCounter | undefined
  }>

/** Seals and opens the frames of one Noise channel. */
export interface FrameChannel {
  readonly seal: (plaintext: Uint8Array) => Uint8Array
  /** `undefined`: forged, stale, or of another channel. */
  readonly open: (frame: Uint8Array) => Uint8Array | undefined
}

/** The reason why a request has no answer. */
export type Loss =
  /** Its HSM has been silent for longer than it waits. */
  | 'silent'
  /** Its channel has been replaced. */
  | 'channel'
  | 'deadline'
  /** The client, or its link to the HSM, was closed. */
  | 'closed'

/** The answer of an HSM. `ckr` 0: success. */
export type Reply = Readonly<{ ckr: number; hsmReturn: number; body: Uint8Array }>
export type Outcome = Readonly<{ reply: Reply } | { loss: Loss }>

/**
 * The common part of all requests. Times are monotonic milliseconds. `requestId` is 0 while the request is on no link.
 */
type OnItsWay = {
  readonly operation: number
  readonly body: Uint8Array
  session: number
  requestId: number
  /** The time when the request was put on its link. */
  postedAt: number
  resendAt: number
  resendWait: number
  readonly deadline: number
  /** The step of a traced call that sent it. */
  readonly trace: TraceContext | undefined
}

/** A request to one HSM and no other. */
export type Ask = OnItsWay & {
  readonly _tag: 'ask'
  /** Silence of the HSM, in milliseconds, after which the client gives up. */
  readonly silenceTimeout: number
  /** The client wipes the body and the frame after use. */
  readonly secret: boolean
  readonly resolve: (outcome: Outcome) => void
}

/** An idempotent request for any HSM with the key, such as `sign`. Each call is one object and one promise. */
export type Call = OnItsWay & {
  readonly _tag: 'call'
  readonly application: ApplicationState
  notes: CallNotes | undefined
  /** Notes on the request that is under way. */
  visit: HsmVisit | undefined
  /** 0: no key. */
  readonly handle: number
  slot: SessionSlot | undefined
  /** HSMs that have reported the key as missing. */
  tried: ReadonlyArray<Link>
  moves: number
  lookUps: number
  /** Too few HSMs held the key when it was looked up for this call. */
  wasShort: boolean
  throttled: number
  /** A parked call is not tried before this time. */
  notBefore: number
  readonly resolve: (result: Either<Rejection, Uint8Array>) => void
}

export type Request = Ask | Call

/** The connection to one HSM. */
export type Link = {
  readonly member: Member
  /** The time of its first appearance in a membership, in monotonic milliseconds. */
  readonly joinedAt: number
  /** The subject on which the HSM receives frames. */
  readonly framesTo: Subject
  /** The id by which the HSM addresses this link. Each link has its own, so channel numbers cannot collide. */
  readonly proxyId: Uint8Array
  readonly pending: Map<number, Request>
  outbox: Request[]
  beatDue: boolean
  flushing: boolean
  channel: FrameChannel | undefined
  /** The number of channels so far. */
  generation: number
  nextRequestId: number
  /** Heard within SUSPECT_MILLIS. */
  alive: boolean
  heard: boolean
  /** Milliseconds since the HSM was heard, as far as this process was awake. */
  silence: number
  /** The HSM serves keys, according to its heartbeats. */
  serving: boolean
  asksMembership: boolean
  connecting: boolean
  /** A first attempt to connect has ended, either way. */
  attempted: boolean
  connectAt: number
  connectWait: number
  closed: boolean
  /** Dropped frames: forged, stale or garbled. */
  readonly drops: DropCounter
  readonly traffic: TrafficCounter
  /** Requests whose times the HSM has not sent yet. */
  readonly timed: Map<number, HsmVisit>
  unsubscribe: () => void
}

/** One application's session on one HSM. */
export type SessionSlot = {
  readonly link: Link
  /** 0: none. */
  session: number
  /** The channel that `session` belongs to. */
  generation: number
  /** The number of sessions so far. A session key belongs to one of them. */
  incarnation: number
  loggedIn: boolean
  /** The number of the login that this HSM has refused. */
  refusedLogin: number
  opening: Promise<boolean> | undefined
  restoring: boolean
  retryAt: number
  /** The HSM's challenge for the user's signature. */
  challenge: Base64 | undefined
}

/** The known holders of a token key. */
export type Placement = { holders: ReadonlyArray<Link> }

export type SessionKey = Readonly<{ slot: SessionSlot; incarnation: number; tag: number }>

/** `isSigned`: the login needed a signature too, so the client cannot repeat it on returning HSMs. */
export type Identity = Readonly<{
  username: Username
  role: Role
  loggedInAs: LoggedInRole
  password: Uint8Array
  isSigned: boolean
  /** The login ends when the connections to all HSMs are lost. */
  endsWithConnection?: true
}>

export type ApplicationState = {
  readonly cluster: Cluster
  readonly name: string
  readonly keyAvailabilityCheck: boolean
  /** No request is sent again after its connection was lost. */
  readonly strict: boolean
  /** A call that one HSM leaves undone goes to another. */
  readonly failsOver: boolean
  /** Warns the user of a successful call that missed an HSM. */
  readonly warn: (text: string) => void
  slots: ReadonlyArray<SessionSlot>
  identity: Identity | undefined
  loggingIn: boolean
  /** The number of logins and logouts so far. Work that started under another number is void. */
  loginNumber: number
  readonly placements: Map<number, Placement>
  readonly sessionKeys: Map<number, SessionKey>
  /** The HSM that makes all session keys, and the session that owns them. */
  sessionHome: Readonly<{ slot: SessionSlot; incarnation: number }> | undefined
  /** The HSM with the quorum approval for a key. It runs the approved operation. */
  approvedOn: SessionSlot | undefined
  /** Calls that wait for the holders of a key. */
  readonly lookUps: Map<number, Call[]>
  turn: number
  /** The cluster's `now` at the last call that has chosen an HSM. */
  turnedAt: number
  /** Changes with the login. */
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
  /** The latest keys deleted through this client. An HSM that was away may still report them. */
  readonly deleted: Set<number>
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
  /** The HSMs whose disk was full when the controller was last asked, and the time of the next question. */
  readonly fullDisks: { hsmIds: ReadonlyArray<string>; askAt: number }
  closed: boolean
}
