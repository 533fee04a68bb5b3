import * as E from 'fp-ts/lib/Either.js'
import { KMS, type KmsEvent } from '@hsmlab/aws-kms'
import { S3, type S3Event } from '@hsmlab/aws-s3'
import { fromBase64, type Tagged, utf8Text } from '@hsmlab/base'
import { HsmIdCodec } from '@hsmlab/domain'
import { type ControlEvent, decodeControlFact } from '@hsmlab/domain/cluster'
import { decodeHsmFact, type HsmEvent, type HsmFact, type KeyRecord } from '@hsmlab/domain/hsm'
import type { Cause, Fact } from '@hsmlab/event-sourcing'
import { type Fault, type LogName, OWN_USER_AGENT } from '@hsmlab/operator-api'

type Cluster = { clusterId: string }
type Key = { handle: number; label: string }
type User = { username: string }
type KmsKey = { arn: string }
type Store = { storeId: string }
type SomeFault = { id: string; fault: Fault; text: string }

/** The kinds of action that an exercise step can wait for. They contain no secrets, because they are displayed and sent between threads. */
type Kinds = {
  /** An AWS call that changed the resources with these ids. `isOwn` is true if hsmlab sent it, at startup or for a scenario. */
  Asked: { operation: string; ids: ReadonlyArray<string>; isOwn: boolean }
  /** `name` is the cluster's `Name` tag. */
  ClusterStarted: Cluster & { name: string | undefined; hsmType: string; backupId: string | undefined }
  ClusterInitialized: Cluster
  ClusterActivated: Cluster
  TypeChangeStarted: Cluster & { hsmType: string }
  TypeRollbackStarted: Cluster
  TypeChanged: Cluster
  /** The controller has begun to create an HSM. A replacement has no `zone`. */
  HsmPlaced: Cluster & { hsmId: string; zone: string | undefined }
  HsmCreated: Cluster & { hsmId: string }
  BackupTaken: Cluster & { backupId: string }
  /** A generated pair has the handle of its private key, and `publicHandle`. */
  KeyMade: Key & { publicHandle?: number }
  KeyCopied: Key
  KeyDeleted: { handle: number }
  UserCreated: User & { role: string }
  UserDeleted: User
  LoginRefused: User & { role: string }
  QuorumKeyRegistered: User
  QuorumValueSet: { service: string; value: number }
  TokenApproved: User & { service: string; approvals: number }
  KmsKeyMade: KmsKey & { description: string; origin: string; storeId: string | undefined }
  KmsKeyUsed: KmsKey & { operation: string }
  KmsKeyEnabled: KmsKey
  KmsDeletionScheduled: KmsKey
  StoreConnected: Store
  StoreDisconnected: Store
  ObjectStored: { bucket: string; key: string; keyArn: string | undefined }
  /** S3 has had KMS decrypt a data key. */
  DataKeyDecrypted: KmsKey
  /** `isByS3`: S3 made the call for a user. */
  CallRefused: { operation: string; code: string; keyArns: ReadonlyArray<string>; isByS3: boolean }
  FaultBegan: SomeFault
  FaultEnded: SomeFault
  /** The last signature is not older than `lastMicros`. `label` is the key's label, if the key's creation is known. */
  Signed: { handle: number; lastMicros: number; label?: string }
}
export type Kind = keyof Kinds
export type WhatOf<Name extends Kind> = Tagged<Name, Kinds[Name]>
export type ActionDetail = { [Name in Kind]: WhatOf<Name> }[Kind]

/** `untilMicros` is the end of an action with a duration. Times are microseconds of Unix time on the machine's clock. */
export type Action = Readonly<{ atMicros: number; untilMicros?: number; log?: LogName; what: ActionDetail }>

const keyOf = ({ handle, mutable }: KeyRecord) => ({
  handle,
  label: utf8Text(fromBase64(mutable.CKA_LABEL)) ?? '',
})

const onHsm = (event: HsmEvent): ActionDetail | undefined => {
  switch (event.type) {
    case 'KeyGenerated':
    case 'KeyCreated':
      return { _tag: 'KeyMade', ...keyOf(event.record) }
    case 'KeyPairGenerated':
      return { _tag: 'KeyMade', ...keyOf(event.privateRecord), publicHandle: event.publicRecord.handle }
    case 'KeyInserted':
      return { _tag: 'KeyCopied', ...keyOf(event.record) }
    case 'KeyDeleted':
      return event.source === 'client' ? { _tag: 'KeyDeleted', handle: event.tombstone.handle } : undefined
    case 'UserCreated':
    case 'LoginRefused':
      return { _tag: event.type, username: event.username, role: event.role }
    case 'UserDeleted':
    case 'QuorumKeyRegistered':
      return { _tag: event.type, username: event.username }
    case 'QuorumValueSet':
      return { _tag: 'QuorumValueSet', service: event.service, value: event.value }
    case 'QuorumTokenApproved':
      return { _tag: 'TokenApproved', username: event.username, service: event.service, approvals: event.approvals }
    default:
      return undefined
  }
}

const onController = (event: ControlEvent): ActionDetail | undefined => {
  switch (event.type) {
    case 'ClusterCreationStarted':
      return {
        _tag: 'ClusterStarted',
        clusterId: event.clusterId,
        name: event.tags.find(({ key }) => key === 'Name')?.value,
        hsmType: event.hsmType,
        backupId: event.source?.backupId,
      }
    case 'ClusterInitialized':
    case 'ClusterActivated':
      return { _tag: event.type, clusterId: event.clusterId }
    case 'HsmTypeChanged':
      return { _tag: 'TypeChanged', clusterId: event.clusterId }
    case 'HsmTypeChangeStarted':
      return { _tag: 'TypeChangeStarted', clusterId: event.clusterId, hsmType: event.hsmType }
    case 'HsmTypeRollbackStarted':
      return { _tag: 'TypeRollbackStarted', clusterId: event.clusterId }
    case 'HsmCreationStarted':
      return { _tag: 'HsmPlaced', clusterId: event.clusterId, hsmId: event.hsmId, zone: event.availabilityZone }
    case 'HsmReplacementStarted':
      return { _tag: 'HsmPlaced', clusterId: event.clusterId, hsmId: event.replacementId, zone: undefined }
    case 'HsmCreated':
      return { _tag: 'HsmCreated', clusterId: event.clusterId, hsmId: event.hsmId }
    case 'BackupTaken':
      return { _tag: 'BackupTaken', clusterId: event.clusterId, backupId: event.backupId }
    default:
      return undefined
  }
}

/** KMS records uses a few seconds after they happen. */
const usesIn = ({ event }: Fact<KmsEvent>): ReadonlyArray<Action> =>
  event.type === 'KeysUsed'
    ? event.uses.map(({ arn, operation, usedAt }) => ({
        atMicros: usedAt,
        log: 'kms',
        what: { _tag: 'KmsKeyUsed', arn, operation },
      }))
    : []

const onKms = ({ event }: Fact<KmsEvent>): ActionDetail | undefined => {
  switch (event.type) {
    case 'KeyCreated':
      return {
        _tag: 'KmsKeyMade',
        arn: event.arn,
        description: event.description,
        origin: event.origin,
        storeId: event.backing?.storeId,
      }
    case 'KeyEnabled':
      return { _tag: 'KmsKeyEnabled', arn: event.arn }
    case 'KeyDeletionScheduled':
      return { _tag: 'KmsDeletionScheduled', arn: event.arn }
    case 'KeyStoreConnected':
      return { _tag: 'StoreConnected', storeId: event.storeId }
    case 'KeyStoreDisconnected':
      return { _tag: 'StoreDisconnected', storeId: event.storeId }
    default:
      return undefined
  }
}

const onS3 = ({ event }: Fact<S3Event>): ActionDetail | undefined => {
  if (event.type !== 'ObjectStored') return undefined
  const { bucket, key, seal } = event
  return { _tag: 'ObjectStored', bucket, key, keyArn: seal?.type === 'customer' ? undefined : seal?.keyArn }
}

/** The fields of a CloudTrail record that identify the operation and the client. */
type Request = Readonly<{ eventName: string; userAgent: string }>

const askedIn = (cause: Cause | undefined): ActionDetail | undefined => {
  const [line = ''] = cause?.records.split('\n') ?? []
  if (cause === undefined || line === '') return undefined
  const { eventName, userAgent } = JSON.parse(line) as Request
  const ids = cause.changes.flatMap(({ type: _type, ...named }) => Object.values(named))
  return { _tag: 'Asked', operation: eventName, ids, isOwn: userAgent === OWN_USER_AGENT }
}

/** Converts a fact of an HSM's log to an action, if it is relevant to exercises. */
export const hsmAction = (log: LogName, { at, event }: HsmFact): Action | undefined => {
  const what = onHsm(event)
  return what === undefined ? undefined : { atMicros: at, log, what }
}

/** Converts a log record to actions. Their times use the log's own clock. */
export const actionsIn = (log: LogName, payload: Uint8Array): ReadonlyArray<Action> => {
  const actionsOf = ({ at, cause }: Fact<unknown>, done: ActionDetail | undefined): ReadonlyArray<Action> =>
    [askedIn(cause), done].flatMap((what) => (what === undefined ? [] : [{ atMicros: at, log, what }]))
  switch (log) {
    case 'controller': {
      const fact = decodeControlFact(payload)
      return E.isRight(fact) ? actionsOf(fact.right, onController(fact.right.event)) : []
    }
    case 'kms': {
      const fact = KMS.facts.decode(payload)
      return E.isRight(fact) ? [...actionsOf(fact.right, onKms(fact.right)), ...usesIn(fact.right)] : []
    }
    case 's3': {
      const fact = S3.facts.decode(payload)
      return E.isRight(fact) ? actionsOf(fact.right, onS3(fact.right)) : []
    }
    default: {
      if (!HsmIdCodec.is(log)) return []
      const fact = decodeHsmFact(payload)
      const action = E.isRight(fact) ? hsmAction(log, fact.right) : undefined
      return action === undefined ? [] : [action]
    }
  }
}
