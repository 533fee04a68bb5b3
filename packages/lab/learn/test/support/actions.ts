import type { AvailabilityZone, HsmId } from '@hsmlab/domain'
import type { Fault } from '@hsmlab/operator-api'
import { type Action, type ActionDetail, EXERCISES, progressOf } from '../../src/index.ts'

export const [A, B, C] = ['hsm-aaaaaaaaaaa', 'hsm-bbbbbbbbbbb', 'hsm-ccccccccccc'] as unknown as readonly [
  HsmId,
  HsmId,
  HsmId,
]
export const SECOND = 1_000_000

/** An action, with the HSM whose log has it. */
export type Logged = ActionDetail | readonly [HsmId, ActionDetail]

/** Builds one action per second. */
export const inTurn = (...all: ReadonlyArray<Logged>): ReadonlyArray<Action> =>
  all.map((each, i) => {
    const atMicros = (i + 1) * SECOND
    return '_tag' in each ? { atMicros, what: each } : { atMicros, log: each[0], what: each[1] }
  })

export const notesOf = (name: string, actions: ReadonlyArray<Action>): ReadonlyArray<string> => {
  const exercise = EXERCISES.find((each) => each.name === name)
  return exercise === undefined ? [] : progressOf(exercise, actions).done.map(({ note }) => note)
}

export const made = (handle: number, label: string): ActionDetail => ({ _tag: 'KeyMade', handle, label })
/** The handle of the public key is 100 higher. */
export const pair = (handle: number, label: string): ActionDetail => ({
  _tag: 'KeyMade',
  handle,
  label,
  publicHandle: handle + 100,
})
export const copied = (handle: number): ActionDetail => ({ _tag: 'KeyCopied', handle, label: 'k' })
export const deleted = (handle: number): ActionDetail => ({ _tag: 'KeyDeleted', handle })
export const signed = (handle: number, label: string, lastMicros = Infinity): ActionDetail => ({
  _tag: 'Signed',
  handle,
  label,
  lastMicros,
})
export const steady = signed(9, 'steady-1')

export const killed = (zone: string): Fault => ({ fault: 'kill-az', zone: zone as AvailabilityZone })
const ofZone = (zone: string, id: string) => ({ id, fault: killed(zone), text: `kill-az ${zone}` })
export const began = (zone: string, id = zone): ActionDetail => ({ _tag: 'FaultBegan', ...ofZone(zone, id) })
export const ended = (zone: string, id = zone): ActionDetail => ({ _tag: 'FaultEnded', ...ofZone(zone, id) })

export const user = (username: string, role = 'crypto-user'): ActionDetail => ({ _tag: 'UserCreated', username, role })

export const cluster = { clusterId: 'cluster-1' }
export const asked = (operation: string, ...ids: ReadonlyArray<string>): ActionDetail => ({
  _tag: 'Asked',
  operation,
  ids,
  isOwn: false,
})
export const started = (
  name: string | undefined,
  hsmType: string,
  backupId?: string,
  clusterId = cluster.clusterId,
): ReadonlyArray<ActionDetail> => [
  asked('CreateCluster', clusterId),
  { _tag: 'ClusterStarted', clusterId, name, hsmType, backupId },
]
export const backupTaken = (backupId = 'backup-1', clusterId = cluster.clusterId): ActionDetail => ({
  _tag: 'BackupTaken',
  clusterId,
  backupId,
})

export const disconnected = (storeId: string): ReadonlyArray<ActionDetail> => [
  asked('DisconnectCustomKeyStore', storeId),
  { _tag: 'StoreDisconnected', storeId },
]
export const ARN = 'arn:1'
export const kmsKey = (description: string, origin = 'AWS_CLOUDHSM', arn = ARN): ActionDetail => ({
  _tag: 'KmsKeyMade',
  arn,
  description,
  origin,
  storeId: origin === 'AWS_CLOUDHSM' ? 'cks-1' : undefined,
})
export const used = (operation: string, arn = ARN): ActionDetail => ({ _tag: 'KmsKeyUsed', arn, operation })
