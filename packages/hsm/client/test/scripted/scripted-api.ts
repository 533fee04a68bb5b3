import type { Primitives } from '@hsmlab/crypto'
import type { KeyRecord, MtlsPolicy, Tombstone } from '@hsmlab/domain/hsm'
import { CKR, type CkrName, type ReasonCode } from '@hsmlab/pkcs11'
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

/** `undefined` means that the HSM does not reply. */
export type ScriptedReply = Omit<SessionReply, 'requestId'> | undefined

export const refuse = (tag: CkrName, hsmReturn = 0, message = '', reasonCode?: ReasonCode): ScriptedReply => ({
  ckr: CKR[tag],
  hsmReturn,
  body: reasonBody({ message, ...(reasonCode && { reasonCode }) }),
})
export const accept = (body: Uint8Array = new Uint8Array(0)): ScriptedReply => ({ ckr: 0, hsmReturn: 0, body })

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

/** The state shared by the HSMs of one scripted cluster. */
export type SharedByHsms = Readonly<{
  bus: Bus
  clock: Clock
  random: Random
  engine: Primitives
  clusterId: string
  clusterCertificate: string
  /** Signs with the key of the cluster certificate. */
  signByCluster: (statement: Uint8Array) => Uint8Array
}>

export interface ScriptedHsm {
  readonly member: Member
  readonly users: Map<string, ScriptedUser>
  readonly keys: Map<number, KeyRecord>
  readonly tombstones: Map<number, Tombstone>
  /** All received requests, in order. A resent request appears only once. */
  readonly asked: Array<SessionRequest & Readonly<{ name: string }>>
  readonly counts: (name: OperationName) => number
  /** Overrides the HSM's reply, unless it returns 'usual'. */
  script: (name: string, request: SessionRequest) => ScriptedReply | 'usual'
  membership: SignedMembership
  membershipVersion: number
  serving: boolean
  sendsHeartbeats: boolean
  /** At the level `cluster`, the HSM refuses a handshake unless the client certificate contains the text of an anchor. */
  mtls: MtlsPolicy
  staticKeySigner: (statement: Uint8Array) => Uint8Array
  /** The HSM keeps running, but is disconnected in both directions. */
  cut: boolean
  /** Messages to the HSM are lost, but its own messages arrive. */
  deaf: boolean
  /** Channel frames are lost in both directions, but bus requests are answered. */
  muted: boolean
  /** Called for each hello request. */
  onHello: () => void
  /** Loses channels and sessions, keeps keys and users. */
  readonly restart: () => void
  readonly stop: () => void
  /** Sends raw bytes to every proxy, as any bus participant could. */
  readonly sendRaw: (frame: Uint8Array) => void
  /** The last frames that the HSM sent. */
  readonly sent: ReadonlyArray<Uint8Array>
  readonly sessions: ReadonlyMap<number, ScriptedSession>
}
