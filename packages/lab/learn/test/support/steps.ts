import type { HsmId } from '@hsmlab/domain'
import type { ActionDetail } from '../../src/index.ts'
import {
  A,
  ARN,
  asked,
  B,
  backupTaken,
  began,
  C,
  cluster,
  copied,
  deleted,
  disconnected,
  ended,
  kmsKey,
  type Logged,
  made,
  pair,
  signed,
  started,
  steady,
  used,
  user,
} from './actions.ts'

type Actions = ReadonlyArray<Logged>

/** The actions that complete a step, and its near misses. Each near miss follows the actions of the earlier steps. */
export type StepCases = readonly [done: Actions, misses: Readonly<Record<string, Actions>>]

const [ZONE_A, ZONE_B, ZONE_C] = ['us-east-1a', 'us-east-1b', 'us-east-1c'] as const
const OTHER = 'cluster-2'

const placed = (hsmId: HsmId, zone: string, clusterId = cluster.clusterId): ActionDetail => ({
  _tag: 'HsmPlaced',
  clusterId,
  hsmId,
  zone,
})
const hsmCreated = (hsmId: HsmId, zone: string, clusterId = cluster.clusterId): Actions => [
  asked('CreateHsm', clusterId, hsmId),
  placed(hsmId, zone, clusterId),
  { _tag: 'HsmCreated', clusterId, hsmId },
]
const initialized = (clusterId: string): Actions => [
  asked('InitializeCluster', clusterId),
  { _tag: 'ClusterInitialized', clusterId },
]
const activated = (clusterId: string): ActionDetail => ({ _tag: 'ClusterActivated', clusterId })
const typeChange = (hsmType: string, clusterId = cluster.clusterId): Actions => [
  asked('ModifyCluster', clusterId),
  { _tag: 'TypeChangeStarted', clusterId, hsmType },
]
const typeChanged = (clusterId = cluster.clusterId): ActionDetail => ({ _tag: 'TypeChanged', clusterId })
const backup = (backupId: string, clusterId = cluster.clusterId): Actions => [
  asked('CreateHsm', clusterId),
  backupTaken(backupId, clusterId),
]
const clone = (backupId: string | undefined, name = 'learn-restored'): Actions =>
  started(name, 'hsm2m.medium', backupId, OTHER)

const admin = (name: string): ActionDetail => user(name, 'admin')
const userDeleted = (username: string): ActionDetail => ({ _tag: 'UserDeleted', username })
const registered = (username: string): ActionDetail => ({ _tag: 'QuorumKeyRegistered', username })
const quorumValue = (service: string, value: number): ActionDetail => ({ _tag: 'QuorumValueSet', service, value })
const approved = (username: string, service: string, approvals: number): ActionDetail => ({
  _tag: 'TokenApproved',
  username,
  service,
  approvals,
})
const loginRefused = (username: string, role = 'crypto-user'): ActionDetail => ({
  _tag: 'LoginRefused',
  username,
  role,
})

const connected = (storeId: string): Actions => [
  asked('ConnectCustomKeyStore', storeId),
  { _tag: 'StoreConnected', storeId },
]
const refused = (changes: Partial<Extract<ActionDetail, { _tag: 'CallRefused' }>> = {}): ActionDetail => ({
  _tag: 'CallRefused',
  operation: 'Decrypt',
  code: 'KMSInvalidStateException',
  keyArns: [ARN],
  isByS3: false,
  ...changes,
})
const stored = (keyArn: string | undefined): ActionDetail => ({ _tag: 'ObjectStored', bucket: 'b', key: 'o', keyArn })
const onKey = (_tag: 'KmsDeletionScheduled' | 'KmsKeyEnabled' | 'DataKeyDecrypted', arn = ARN): ActionDetail => ({
  _tag,
  arn,
})

/** The cases of each exercise, in the order of its steps. */
export const STEP_CASES: Readonly<Record<string, ReadonlyArray<StepCases>>> = {
  'make-a-cluster': [
    [
      started('learn-cluster', 'hsm2m.medium'),
      { 'another name': started('production', 'hsm2m.medium'), 'no name': started(undefined, 'hsm2m.medium') },
    ],
    [
      hsmCreated(A, ZONE_A),
      { 'another cluster': hsmCreated(A, ZONE_A, OTHER), 'an unfinished HSM': hsmCreated(A, ZONE_A).slice(0, -1) },
    ],
    [
      initialized(cluster.clusterId),
      { 'another cluster': initialized(OTHER), 'a rejected certificate': initialized(cluster.clusterId).slice(0, 1) },
    ],
    [[activated(cluster.clusterId)], { 'another cluster': [activated(OTHER)] }],
    [
      [[A, user('alice')]],
      {
        'an admin': [[A, admin('alice')]],
        'another user': [[A, user('alice_2')]],
        'another cluster': [placed(C, ZONE_A, OTHER), [C, user('alice')]],
      },
    ],
    [
      hsmCreated(B, ZONE_B),
      {
        'the same zone': hsmCreated(B, ZONE_A),
        'another cluster': hsmCreated(B, ZONE_B, OTHER),
        'an HSM that nobody asked for': hsmCreated(B, ZONE_B).slice(1),
      },
    ],
  ],
  'sign-a-file': [
    [
      [[A, pair(1, 'contract-7')]],
      { 'a single key': [[A, made(1, 'contract-7')]], 'another label': [[A, pair(1, 'contract')]] },
    ],
    [
      [[B, copied(1)]],
      { 'another key': [[B, copied(2)]], 'the public key only': [[B, copied(101)]], 'the same HSM': [[A, copied(1)]] },
    ],
    [[signed(1, 'contract-7')], { 'another key with the label': [signed(2, 'contract-7')] }],
    [
      [deleted(1), deleted(101)],
      {
        'the private key only': [deleted(1)],
        'the public key only': [deleted(101)],
        'the private key on two HSMs': [
          [A, deleted(1)],
          [B, deleted(1)],
        ],
        'the public key of another pair': [deleted(1), deleted(102)],
      },
    ],
  ],
  'lose-a-zone': [
    [[steady], { 'another key': [signed(9, 'tls')], 'a key that does not sign': [pair(9, 'steady-1')] }],
    [[began(ZONE_A)], { 'another zone': [began(ZONE_B)] }],
    [
      [steady],
      {
        'another key': [signed(1, 'tls')],
        'a signature from before the fault': [signed(9, 'steady-1', 0)],
        'a signature after the healing': [ended(ZONE_A), steady],
      },
    ],
    [
      [[B, made(2, 'away-7')]],
      {
        'another label': [[B, made(2, 'other-7')]],
        'a key after the healing': [ended(ZONE_A), [B, made(2, 'away-7')]],
      },
    ],
    [
      [ended(ZONE_A)],
      {
        'another zone': [began(ZONE_B), ended(ZONE_B)],
        'a second fault in the zone': [began(ZONE_A, 'again'), ended(ZONE_A)],
      },
    ],
    [
      [placed(A, ZONE_A), [A, copied(2)]],
      { 'another key': [[A, copied(3)]], 'an HSM that was never away': [placed(C, ZONE_C), [C, copied(2)]] },
    ],
  ],
  'key-on-one-hsm': [
    [
      [began(ZONE_B), began(ZONE_C)],
      {
        'one zone': [began(ZONE_B)],
        'other zones': [began(ZONE_A), began(ZONE_B)],
        'all zones': [began(ZONE_A), began(ZONE_B), began(ZONE_C)],
        'one zone after the other': [began(ZONE_B), ended(ZONE_B), began(ZONE_C)],
      },
    ],
    [
      [[A, made(4, 'lonely')]],
      { 'another label': [[A, made(4, 'lonely-2')]], 'a key after a healing': [ended(ZONE_B), [A, made(4, 'lonely')]] },
    ],
    [[ended(ZONE_B), ended(ZONE_C)], { 'one zone': [ended(ZONE_C)] }],
    [[[B, copied(4)]], { 'another key': [[B, copied(5)]], 'the same HSM': [[A, copied(4)]] }],
  ],
  quorum: [
    [
      [admin('ben'), admin('anna')],
      {
        'one admin': [admin('ben')],
        'a crypto user as the second': [admin('anna'), user('ben')],
        'a crypto user as the first': [user('anna'), admin('ben')],
        'an admin who was deleted': [admin('anna'), userDeleted('anna'), admin('ben')],
        'another name': [admin('anna'), admin('ben_2')],
      },
    ],
    [
      [registered('anna'), registered('ben')],
      {
        'one key': [registered('ben')],
        'the key of another admin': [registered('admin'), registered('ben')],
        'the key of a deleted admin': [registered('anna'), userDeleted('anna'), admin('anna'), registered('ben')],
      },
    ],
    [
      [quorumValue('user', 2)],
      { 'another service': [quorumValue('quorum', 2)], 'one approval': [quorumValue('user', 1)] },
    ],
    [
      [approved('admin', 'user', 2)],
      {
        'one approval': [approved('admin', 'user', 1)],
        'another service': [approved('admin', 'quorum', 2)],
        'another requester': [approved('anna', 'user', 2)],
      },
    ],
    [
      [user('carol')],
      {
        'an admin': [admin('carol')],
        'another user': [user('eve')],
        'a user without a quorum': [quorumValue('user', 1), user('carol')],
      },
    ],
  ],
  'restore-a-backup': [
    [
      [backupTaken('older'), placed(A, ZONE_A), [A, made(5, 'precious-7')]],
      { 'another label': [[A, made(5, 'precious')]] },
    ],
    [
      backup('backup-1'),
      {
        'a daily backup': [backupTaken()],
        'another cluster': backup('backup-1', OTHER),
        'a backup after the deletion': [deleted(5), ...backup('backup-1')],
      },
    ],
    [[deleted(5)], { 'another key': [deleted(6)] }],
    [
      clone('backup-1'),
      {
        'no backup': clone(undefined),
        'a backup from before the key': clone('older'),
        'a backup from after the deletion': [backupTaken('newer'), ...clone('newer')],
        'an unknown backup': clone('unknown'),
        'another name': clone('backup-1', 'production'),
      },
    ],
    [hsmCreated(C, ZONE_A, OTHER), { 'the old cluster': hsmCreated(C, ZONE_A) }],
  ],
  'key-store-disconnected': [
    [
      [kmsKey('learn-letter'), used('Encrypt')],
      {
        'a key outside the HSMs': [kmsKey('learn-letter', 'AWS_KMS'), used('Encrypt')],
        'no encryption': [kmsKey('learn-letter')],
        'another operation': [kmsKey('learn-letter'), used('GenerateDataKey')],
        'an encryption with another key': [
          kmsKey('payroll', 'AWS_CLOUDHSM', 'arn:2'),
          kmsKey('learn-letter'),
          used('Encrypt', 'arn:2'),
        ],
      },
    ],
    [
      disconnected('cks-1'),
      { 'another store': disconnected('cks-2'), 'a refused call': disconnected('cks-1').slice(0, 1) },
    ],
    [
      [refused()],
      {
        'another key': [refused({ keyArns: ['arn:2'] })],
        'another operation': [refused({ operation: 'Encrypt' })],
        'a missing permission': [refused({ code: 'AccessDenied' })],
        'a refusal after the store was connected': [...connected('cks-1'), refused()],
      },
    ],
    [
      connected('cks-1'),
      { 'another store': connected('cks-2'), 'a failed connection': connected('cks-1').slice(0, 1) },
    ],
    [
      [used('Decrypt')],
      { 'an encryption': [used('Encrypt')], 'another key': [used('Decrypt', 'arn:2')], 'a refused call': [refused()] },
    ],
  ],
  'object-without-key': [
    [
      [kmsKey('learn-diary', 'AWS_KMS')],
      {
        'another description': [kmsKey('payroll', 'AWS_KMS')],
        'a key in a key store': [kmsKey('learn-diary')],
        'a key without material': [kmsKey('learn-diary', 'EXTERNAL')],
      },
    ],
    [[stored(ARN)], { 'another key': [stored('arn:2')], 'no KMS key': [stored(undefined)] }],
    [[onKey('KmsDeletionScheduled')], { 'another key': [onKey('KmsDeletionScheduled', 'arn:2')] }],
    [
      [refused({ isByS3: true })],
      {
        'a direct call to KMS': [refused()],
        'an upload': [refused({ isByS3: true, operation: 'GenerateDataKey' })],
        'a missing permission': [refused({ isByS3: true, code: 'AccessDenied' })],
        'another key': [refused({ isByS3: true, keyArns: ['arn:2'] })],
      },
    ],
    [[onKey('KmsKeyEnabled')], { 'another key': [onKey('KmsKeyEnabled', 'arn:2')] }],
    [
      [onKey('DataKeyDecrypted')],
      {
        'a direct call to KMS': [used('Decrypt')],
        'another key': [onKey('DataKeyDecrypted', 'arn:2')],
        'a refused call': [refused({ isByS3: true })],
      },
    ],
  ],
  'read-the-audit': [
    [[user('auditor_7')], { 'an admin': [admin('auditor_7')], 'another user': [user('auditor')] }],
    [
      [loginRefused('auditor_7')],
      { 'another user': [loginRefused('user1')], 'a wrong role': [loginRefused('auditor_7', 'admin')] },
    ],
    [[made(6, 'trace-7')], { 'another label': [made(6, 'trace')], 'a copy': [copied(6)] }],
    [[deleted(6)], { 'another key': [deleted(7)] }],
  ],
  'from-hsm1-to-hsm2m': [
    [
      started('learn-hsm1', 'hsm1.medium'),
      { 'the new type': started('learn-hsm1', 'hsm2m.medium'), 'another name': started('production', 'hsm1.medium') },
    ],
    [
      [activated(cluster.clusterId)],
      { 'another cluster': [activated(OTHER)], 'no admin yet': initialized(cluster.clusterId) },
    ],
    [
      hsmCreated(B, ZONE_B),
      {
        'another cluster': hsmCreated(B, ZONE_B, OTHER),
        'an HSM that nobody asked for': hsmCreated(B, ZONE_B).slice(1),
      },
    ],
    [
      typeChange('hsm2m.medium'),
      { 'the old type': typeChange('hsm1.medium'), 'another cluster': typeChange('hsm2m.medium', OTHER) },
    ],
    [
      [typeChanged()],
      {
        'a rollback': [{ _tag: 'TypeRollbackStarted', ...cluster }, typeChanged()],
        'another cluster': [...typeChange('hsm2m.medium', OTHER), typeChanged(OTHER)],
      },
    ],
  ],
}
