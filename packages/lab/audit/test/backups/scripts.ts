import * as E from 'fp-ts/lib/Either.js'
import type { ClusterId, HsmId } from '@hsmlab/domain'
import { compareIn } from '../../src/backups/compare-backup.ts'
import { CLUSTER, FIRST, memoryLog, provisioned } from '../support/memory-logs.ts'
import { DAMAGE, right } from '../support/results.ts'
import { control, hsm, logsOf, PLACE, type Script, user } from '../support/script.ts'

export const BACKUP = 'backup-aaaaaaaaaaa'
export const LATER = 'backup-bbbbbbbbbbb'

export const backUp = (backupId = BACKUP, hsmId = FIRST, clusterId = CLUSTER): Script => [
  hsm('BackupTaken', { backupId }, hsmId),
  control('BackupTaken', { clusterId, hsmId, backupId, size: 1, digest: btoa(backupId), position: 1 }),
]

export const clusterOf = (letter: string) => `cluster-${letter.repeat(11)}` as ClusterId
export const hsmOf = (letter: string) => `hsm-${letter.repeat(11)}` as HsmId

const SUBNET = { availabilityZone: 'us-east-1a', subnetId: 'subnet-00000000000000000' }
const PEMS = { clusterCertificate: 'PEM', trustAnchor: 'PEM', staticSignature: 'AAAA' }
const SEALED = { maskingKeyId: '0'.repeat(16), sealedMaskingKey: 'AAAA', sealedClusterKey: 'AAAA' }
export const OF_RESTORE = { tags: [{ key: 'hsmlab:restore', value: 'key' }] }

/** A related cluster whose only HSM gets user1 and `keys` from the backup `LATER`. `more` overrides members of its creation. */
export const related = (letter: string, keys: ReadonlyArray<object> = [], more: object = {}): Script => {
  const [clusterId, hsmId] = [clusterOf(letter), hsmOf(letter)]
  return [
    control('ClusterCreationStarted', {
      ...PLACE,
      clusterId,
      backupRetentionDays: 90,
      hsmType: 'hsm2m.medium',
      mode: 'FIPS',
      networkType: 'IPV4',
      securityGroup: 'sg-00000000000000001',
      subnets: [{ ...SUBNET, networkPrefix: '10.0.0.' }],
      tags: [],
      vpcId: 'vpc-00000000000000001',
      source: {
        backupId: LATER,
        size: 1,
        digest: btoa(LATER),
        lineage: CLUSTER,
        certificate: 'PEM',
        trustAnchor: 'PEM',
      },
      ...more,
    }),
    control('ClusterCreated', { clusterId }),
    control('HsmCreationStarted', {
      ...SUBNET,
      clusterId,
      hsmId,
      lane: 3,
      origin: 'first',
      eniId: 'eni-00000000000000003',
      eniIp: '10.0.0.11',
    }),
    hsm('HsmProvisioned', { ...provisioned(hsmId, 3), clusterId }, hsmId),
    hsm('BackupRestoreStarted', { backupId: LATER, ...PEMS, ...SEALED }, hsmId),
    ...[user('admin', 'admin'), user('user1'), user('app_user', 'appliance-user')].map((each) =>
      hsm('UserRestored', { ...each, failures: 0 }, hsmId),
    ),
    ...keys.map((record) => hsm('KeyInserted', { source: 'backup', record }, hsmId)),
    hsm('BackupRestoreFinished', { backupId: LATER }, hsmId),
    control('HsmCreated', { clusterId, hsmId }),
    control('ClusterActivated', { clusterId, hsmId }),
  ]
}

export const removeHsm = (hsmId: HsmId, clusterId = CLUSTER): Script =>
  ['HsmDeletionStarted', 'HsmDeleted'].map((type) => control(type, { clusterId, hsmId }))

export const removeCluster = (letter: string, hsms = letter): Script => [
  ...hsms.split('').flatMap((each) => removeHsm(hsmOf(each), clusterOf(letter))),
  ...['ClusterDeletionStarted', 'ClusterDeleted'].map((type) => control(type, { clusterId: clusterOf(letter) })),
]

/** The logs of a script, with an empty one of KMS. The backups in `damagedBackups` fail their check. */
export const instanceOf = (script: Script, damagedLog?: string, damagedBackups: ReadonlyArray<string> = []) => {
  const logs = logsOf(script, damagedLog)
  return {
    ...logs,
    sources: [...logs.sources, memoryLog('kms', [], damagedLog === 'kms' ? { broken: DAMAGE } : {})],
    verifyBackups: async () => E.right({ checked: 1, damaged: damagedBackups }),
  }
}

export const compared = async (script: Script, damagedLog?: string, clusterId?: string) =>
  right(await compareIn(instanceOf(script, damagedLog), undefined, BACKUP, clusterId))
