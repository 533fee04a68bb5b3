import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { replay } from '@hsmlab/event-sourcing'
import { specify } from '@hsmlab/event-sourcing/spec'
import type { ClusterFact } from '../../src/cluster/messages.ts'
import type { BackupId, ClusterId } from '../../src/index.ts'
import {
  type BackupReport,
  type BackupRequest,
  backupArn,
  clusterDecider,
  findBackup,
  neededBackups,
  newestBackup,
} from '../../src/cluster/index.ts'
import {
  active,
  backup,
  backupId,
  clusterId,
  createCluster,
  createHsm,
  fact,
  first,
  hsmStarted,
  report,
  second,
  withSecondHsm,
  accountRegion,
} from './samples.ts'

const decider = clusterDecider()
const { given } = specify(decider)
const DAY = 100
const newer = 'backup-bbbbbbbbbbb' as BackupId
const copyId = 'backup-ccccccccccc' as BackupId
const clone = 'cluster-bbbbbbbbbbb' as ClusterId
const stranger = '111111111111'

const ask = <Type extends BackupRequest['type']>(type: Type, more: object): BackupRequest =>
  ({ type, at: 1, ...accountRegion, ...more }) as unknown as BackupRequest
const reportOf = <Type extends BackupReport['type']>(type: Type, at: number, more: object = {}): BackupReport =>
  ({ type, at, clusterId, backupId, dayMicros: DAY, ...more }) as unknown as BackupReport

const pending = fact({ type: 'BackupDeletionStarted', clusterId, backupId, deletesAt: 701 })
const deleted: ClusterFact = { at: 701, event: { type: 'BackupDeleted', clusterId, backupId } }
const newerTaken: ClusterFact = { at: 2, event: { type: 'BackupTaken', clusterId, ...backup, backupId: newer } }
const copyStarted = fact({
  type: 'BackupCopyStarted',
  clusterId,
  backupId: copyId,
  sourceBackup: backupId,
  destinationRegion: 'eu-west-1',
  tags: [],
})
const copied = fact({ type: 'BackupCopied', clusterId, backupId: copyId })

// Deleting, restoring, keeping
test(
  'a deleted backup is recoverable for seven days',
  given(...active)
    .when(ask('DeleteBackup', { backupId, dayMicros: DAY }))
    .thenEvents(pending),
)
test(
  'a backup cannot be deleted twice',
  given(...active, pending)
    .when(ask('DeleteBackup', { backupId, dayMicros: DAY }))
    .thenRejected({ _tag: 'BackupStateForbids', backupId, state: 'PENDING_DELETION', operation: 'DeleteBackup' }),
)
test(
  'a backup that is pending deletion can be restored',
  given(...active, pending)
    .when(ask('RestoreBackup', { backupId }))
    .thenEvents(fact({ type: 'BackupRecovered', clusterId, backupId })),
)
test(
  'a READY backup cannot be undeleted',
  given(...active)
    .when(ask('RestoreBackup', { backupId }))
    .thenRejected({ _tag: 'BackupStateForbids', backupId, state: 'READY', operation: 'RestoreBackup' }),
)
test(
  'a permanently deleted backup is not found',
  given(...active, pending, deleted)
    .when(ask('RestoreBackup', { backupId }))
    .thenRejected({ _tag: 'BackupNotFound', backupId }),
)
test(
  'a backup of another account is not found',
  given(...active)
    .when(ask('DeleteBackup', { backupId, dayMicros: DAY, account: stranger }))
    .thenRejected({ _tag: 'BackupNotFound', backupId }),
)
test(
  'a backup is not permanently deleted before seven days have passed',
  given(...active, pending)
    .when(reportOf('CompleteBackupDeletion', 700))
    .thenEvents(),
)
test(
  'a backup is permanently deleted after seven days',
  given(...active, pending)
    .when(reportOf('CompleteBackupDeletion', 701))
    .thenEvents(deleted),
)

// Retention
const expired = 1 + 90 * DAY
test(
  'the newest backup never expires',
  given(...active)
    .when(reportOf('ExpireBackup', expired))
    .thenEvents(),
)
test(
  'an older backup becomes PENDING_DELETION when its retention ends',
  given(...active, newerTaken)
    .when(reportOf('ExpireBackup', expired))
    .thenEvents({
      at: expired,
      event: { type: 'BackupDeletionStarted', clusterId, backupId, deletesAt: expired + 7 * DAY },
    }),
)
test(
  'a backup does not expire before its retention ends',
  given(...active, newerTaken)
    .when(reportOf('ExpireBackup', expired - 1))
    .thenEvents(),
)
test(
  'a backup marked as never expiring does not expire',
  given(...active, newerTaken, fact({ type: 'BackupAttributesModified', clusterId, backupId, neverExpires: true }))
    .when(reportOf('ExpireBackup', expired))
    .thenEvents(),
)
test(
  'a copy does not expire',
  given(...active, copyStarted, copied, newerTaken)
    .when(reportOf('ExpireBackup', expired, { backupId: copyId }))
    .thenEvents(),
)
test(
  'a shorter retention also applies to existing backups',
  given(...active, newerTaken, fact({ type: 'BackupRetentionModified', clusterId, backupRetentionDays: 7 }))
    .when(reportOf('ExpireBackup', 1 + 7 * DAY))
    .thenEvents({
      at: 1 + 7 * DAY,
      event: { type: 'BackupDeletionStarted', clusterId, backupId, deletesAt: 1 + 14 * DAY },
    }),
)

// Copies
test(
  'a copy is created in the destination Region, with the tags of its source',
  given(...active)
    .when(ask('CopyBackupToRegion', { backupId, copyId, destinationRegion: 'eu-west-1', tags: undefined }))
    .thenEvents(copyStarted),
)
test(
  'a backup cannot be copied to its own Region',
  given(...active)
    .when(ask('CopyBackupToRegion', { backupId, copyId, destinationRegion: 'us-east-1', tags: undefined }))
    .thenRejected({ _tag: 'DestinationIsSource', region: 'us-east-1' }),
)
test(
  'a backup cannot be copied to another partition',
  given(...active)
    .when(ask('CopyBackupToRegion', { backupId, copyId, destinationRegion: 'us-gov-west-1', tags: undefined }))
    .thenRejected({ _tag: 'PartitionsDiffer', region: 'us-east-1', destinationRegion: 'us-gov-west-1' }),
)
test(
  'a copy that fails is deleted',
  given(...active, copyStarted)
    .when(reportOf('FailBackupCopy', 1, { backupId: copyId }))
    .thenEvents(fact({ type: 'BackupDeleted', clusterId, backupId: copyId })),
)
test('a copy is not used to restore an HSM of its source cluster', (t) => {
  const cluster = replay(decider, [...active, copyStarted, copied, pending]).clusters[clusterId]
  t.is(newestBackup(cluster ?? { backups: [] }), undefined)
})

// Clusters from backups
const fromBackup = {
  ...createCluster,
  clusterId: clone,
  source: { backupId, owner: undefined, isSharedThroughRam: false },
}
const { size, digest } = backup
const source = { backupId, size, digest, lineage: clusterId, certificate: 'CERT', trustAnchor: 'CA' }
const cloneEvents = (history: ReadonlyArray<ClusterFact>): ReadonlyArray<ClusterFact> => {
  const decision = decider.decide(fromBackup, replay(decider, history))
  return E.isRight(decision) ? decision.right : []
}
const restoring = [...active, ...cloneEvents(active), fact({ type: 'ClusterCreated', clusterId: clone })]
const restored = [...restoring, fact({ type: 'ClusterRestored', clusterId: clone })]

test('a cluster from a backup inherits its certificate, CA and lineage', (t) => {
  t.like(cloneEvents(active)[0]?.event, { type: 'ClusterCreationStarted', clusterId: clone, source })
})
test('a cluster from a backup becomes ACTIVE without HSM, certificate or activation', (t) => {
  t.is(replay(decider, restoring).clusters[clone]?.phase, 'INITIALIZE_IN_PROGRESS')
  t.like(replay(decider, restored).clusters[clone], { phase: 'ACTIVE', certificate: 'CERT', trustAnchor: 'CA' })
})
test(
  'the creation of a cluster from a backup completes automatically',
  given(...restoring)
    .when(report('CompleteClusterRestore', { clusterId: clone }))
    .thenEvents(fact({ type: 'ClusterRestored', clusterId: clone })),
)
test(
  'the first HSM of a cluster from a backup is restored from that backup',
  given(...restored)
    .when(createHsm(second, 2, { clusterId: clone }))
    .thenEvents(fact({ ...hsmStarted(second, 2, 11, 'backup'), clusterId: clone })),
)
test(
  'a clone cannot use a lane of its source cluster',
  given(...restored)
    .when(createHsm(second, 1, { clusterId: clone }))
    .thenRejected({ _tag: 'LaneTaken', lane: 1 }),
)
test(
  'a source cluster cannot use a lane of its clone',
  given(...restored, fact({ ...hsmStarted(second, 2, 11, 'backup'), clusterId: clone }))
    .when(createHsm('hsm-ccccccccccc' as never, 2))
    .thenRejected({ _tag: 'LaneTaken', lane: 2 }),
)
test(
  'a backup in another mode is refused',
  given(...active)
    .when({ ...fromBackup, mode: 'NON_FIPS' })
    .thenRejected({
      _tag: 'BackupIncompatible',
      backupId,
      from: { hsmType: 'hsm2m.medium', mode: 'FIPS' },
      to: { hsmType: 'hsm2m.medium', mode: 'NON_FIPS' },
    }),
)
test('a backup of hsm1.medium can be restored to hsm2m.medium in FIPS mode', (t) => {
  const old = active.map((each): ClusterFact =>
    each.event.type === 'ClusterCreationStarted' ? { ...each, event: { ...each.event, hsmType: 'hsm1.medium' } } : each,
  )
  t.is(cloneEvents(old).length, 1)
})
test(
  'no cluster can be created from a backup that is pending deletion',
  given(...active, pending)
    .when(fromBackup)
    .thenRejected({ _tag: 'BackupStateForbids', backupId, state: 'PENDING_DELETION', operation: 'CreateCluster' }),
)
test('the bytes of a deleted backup stay while a cluster without one of its own needs them', (t) => {
  const history = [...restored, pending, deleted]
  t.true(neededBackups(replay(decider, history)).has(backupId))
  const own = { type: 'BackupTaken', ...backup, clusterId: clone, backupId: newer } as const
  t.false(neededBackups(replay(decider, [...history, fact(own)])).has(backupId))
})

// Sharing
const theirs = {
  ...fromBackup,
  account: stranger,
  source: { backupId, owner: accountRegion, isSharedThroughRam: false },
}
const arn = backupArn({ ...accountRegion, backupId })
const policy = JSON.stringify({
  Version: '2012-10-17',
  Statement: { Effect: 'Allow', Principal: { AWS: stranger }, Action: 'cloudhsm:CreateCluster', Resource: arn },
})
const shared = [...active, fact({ type: 'ResourcePolicyPut', clusterId, backupId, policy })]
test(
  'another account cannot use a backup that is not shared',
  given(...active)
    .when(theirs)
    .thenRejected({ _tag: 'BackupAccessDenied', backupId }),
)
test('a resource policy or a RAM share lets another account use a backup', (t) => {
  t.true(E.isRight(decider.decide(theirs, replay(decider, shared))))
  const throughRam = { ...theirs, source: { ...theirs.source, isSharedThroughRam: true } }
  t.true(E.isRight(decider.decide(throughRam, replay(decider, active))))
})
test(
  'a shared backup stops being shared when its owner deletes it',
  given(...shared, pending)
    .when(theirs)
    .thenRejected({ _tag: 'BackupAccessDenied', backupId }),
)
test(
  'a shared backup must be referenced by its ARN',
  given(...shared)
    .when({ ...theirs, source: { ...theirs.source, owner: undefined } })
    .thenRejected({ _tag: 'BackupNotFound', backupId }),
)
test(
  'a backup policy may contain only grantable actions',
  given(...active)
    .when(ask('PutResourcePolicy', { backupId, policy: policy.replace('CreateCluster', 'DeleteBackup') }))
    .thenRejected({
      _tag: 'ResourcePolicyInvalid',
      why: 'The action cloudhsm:DeleteBackup cannot be granted. Use cloudhsm:CreateCluster, cloudhsm:DescribeBackups.',
    }),
)
const statement = { Effect: 'Allow', Principal: { AWS: stranger }, Action: 'cloudhsm:CreateCluster', Resource: arn }
for (const [what, change, why] of [
  ['no JSON', '{', /^Line 1: /],
  ['no principal', { Principal: undefined }, /^Line 1: .*a statement has either Principal or NotPrincipal\.$/],
  [
    'a service as principal',
    { Principal: { Service: 'ec2.amazonaws.com' } },
    /^The principal ec2\.amazonaws\.com is not/,
  ],
  ['everybody but some', { Principal: undefined, NotPrincipal: { AWS: stranger } }, /not NotAction, NotPrincipal/],
  ['another resource', { Resource: arn.replace('backup/', 'cluster/') }, /^The resource .* is not the backup/],
  ['a condition', { Condition: { Bool: { 'aws:SecureTransport': true } } }, /^Conditions are not supported\.$/],
] as const) {
  test(`a policy with ${what} is refused`, (t) => {
    const text = typeof change === 'string' ? change : JSON.stringify({ Statement: { ...statement, ...change } })
    const refused = decider.decide(ask('PutResourcePolicy', { backupId, policy: text }), replay(decider, active))
    const left = E.isLeft(refused) ? refused.left : undefined
    t.regex(left?._tag === 'ResourcePolicyInvalid' ? left.why : 'it was taken', why)
  })
}
for (const [what, statements, isShared] of [
  ['everybody', [{ Principal: '*' }], true],
  ['a role of the account', [{ Principal: { AWS: `arn:aws:iam::${stranger}:role/deploy` } }], true],
  ['a third account', [{ Principal: { AWS: '333333333333' } }], false],
  ['everybody, and denies the account', [{ Principal: '*' }, { Effect: 'Deny' }], false],
  ['the account for another action', [{ Action: 'cloudhsm:DescribeBackups' }], false],
] as const) {
  test(`a policy that allows ${what} ${isShared ? 'shares' : 'does not share'} the backup`, (t) => {
    const text = JSON.stringify({ Statement: statements.map((each) => ({ ...statement, ...each })) })
    const history = [...active, fact({ type: 'ResourcePolicyPut', clusterId, backupId, policy: text })]
    t.is(E.isRight(decider.decide(theirs, replay(decider, history))), isShared)
  })
}
test('deleting a backup policy revokes the access', (t) => {
  const history = [...shared, fact({ type: 'ResourcePolicyDeleted', clusterId, backupId })]
  t.is(findBackup(replay(decider, history), backupId)?.policy, undefined)
})

// Tags
const stage = (value: string) => ({ key: 'stage', value })
test('a tag replaces the tag with the same key, and leaves the others', (t) => {
  const history = [
    fact({ type: 'ResourceTagged', clusterId, backupId, tags: [stage('test'), { key: 'team', value: 'a' }] }),
    fact({ type: 'ResourceTagged', clusterId, backupId, tags: [stage('live')] }),
    fact({ type: 'ResourceTagged', clusterId, tags: [stage('cluster')] }),
  ]
  const plane = replay(decider, [...withSecondHsm, ...history])
  t.deepEqual(findBackup(plane, backupId)?.tags, [stage('live'), { key: 'team', value: 'a' }])
  t.deepEqual(plane.clusters[clusterId]?.tags, [stage('cluster')])
})
test(
  'a resource has fifty tags at most',
  given(...active)
    .when(
      ask('TagResource', {
        resourceId: clusterId,
        tags: Array.from({ length: 51 }, (_, i) => ({ key: `key${i}`, value: '' })),
      }),
    )
    .thenRejected({ _tag: 'TagLimitExceeded', limit: 50 }),
)
test(
  'removing tags that do not exist changes nothing',
  given(...active)
    .when(ask('UntagResource', { resourceId: backupId, keys: ['stage'] }))
    .thenEvents(),
)
test(
  'an HSM cannot be tagged',
  given(...active)
    .when(ask('TagResource', { resourceId: first, tags: [] }))
    .thenRejected({ _tag: 'ClusterNotFound', clusterId: first }),
)
