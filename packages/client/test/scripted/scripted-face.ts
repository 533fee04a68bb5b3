import type { Primitives } from '@hsmlab/crypto'
import type { KeyRecord, Tombstone } from '@hsmlab/domain/hsm'
import { CKR, type CkrName } from '@hsmlab/pkcs11'
import type { Bus, Clock, Random } from '@hsmlab/ports'
import {
  type KeyView,
  type Member,
  reasonBody,
  type OperationName,
  type SessionReply,
  type SessionRequest,
  type SignedMembership,
} from '@hsmlab/protocol'

/** `undefined`: no answer. */
export type ScriptedAnswer = Omit<SessionReply, 'requestId'> | undefined

export const refuse = (tag: CkrName, hsmReturn = 0, message = ''): ScriptedAnswer => ({
  ckr: CKR[tag],
  hsmReturn,
  body: reasonBody({ message }),
})
export const accept = (body: Uint8Array = new Uint8Array(0)): ScriptedAnswer => ({ ckr: 0, hsmReturn: 0, body })

export type ScriptedUser = {
  role: 'admin' | 'crypto-user' | 'unactivated-admin'
  password: string
  failures: number
  changedAt?: number | undefined
}
export type ScriptedSession = {
  channel: string
  user: string | undefined
  keys: Map<number, { view: KeyView; tag: number }>
}

/** What the HSMs of one scripted cluster share. */
export type SharedByHsms = Readonly<{
  bus: Bus
  clock: Clock
  random: Random
  engine: Primitives
  clusterId: string
  clusterCertificate: string
  /** By the key of the cluster certificate. */
  signByCluster: (statement: Uint8Array) => Uint8Array
}>

export interface ScriptedHsm {
  readonly member: Member
  readonly users: Map<string, ScriptedUser>
  readonly keys: Map<number, KeyRecord>
  readonly tombstones: Map<number, Tombstone>
  /** Everything that was asked, in order; a repeated request id stands here once. */
  readonly asked: Array<SessionRequest & Readonly<{ name: string }>>
  readonly counts: (name: OperationName) => number
  /** Answers instead of the HSM when it gives something else than 'usual'. */
  script: (name: string, request: SessionRequest) => ScriptedAnswer | 'usual'
  membership: SignedMembership
  membershipVersion: number
  serving: boolean
  staticKeySigner: (statement: Uint8Array) => Uint8Array
  /** Off the network, both ways; it goes on living. */
  cut: boolean
  /** Messages to it are lost. Its own messages arrive. */
  deaf: boolean
  /** Its frames are lost both ways. Requests to it are answered. */
  muted: boolean
  /** Called when somebody asks for a hello. */
  onHello: () => void
  /** Loses channels and sessions, keeps keys and users. */
  readonly restart: () => void
  readonly stop: () => void
  /** Sends bytes to every proxy there is, as anybody on the bus can. */
  readonly sendRaw: (frame: Uint8Array) => void
  /** The last frames it sent. */
  readonly sent: ReadonlyArray<Uint8Array>
  readonly sessions: ReadonlyMap<number, ScriptedSession>
}
