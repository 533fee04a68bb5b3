import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { replay } from '@hsmlab/event-sourcing'
import { specify } from '@hsmlab/event-sourcing/spec'
import { decodeClusterFact, encodeClusterFact } from '../../src/cluster/codec.ts'
import type { ClusterFact } from '../../src/cluster/messages.ts'
import type { BackupId, HsmId } from '../../src/index.ts'
import { type ClusterCommand, clusterDecider, expiryOf, hsmsOf, stateOf, typeOfHsm } from '../../src/cluster/index.ts'
import {
  active,
  backup,
  changeHsmType,
  clusterId,
  createCluster,
  createHsm,
  creating,
  deleteHsm,
  fact,
  first,
  hsmStarted,
  members,
  ofHsm1,
  report,
  second,
  third,
  withSecondHsm,
} from './samples.ts'

const decider = clusterDecider()
const { given } = specify(decider)
const DAY = 86_400_000_000

const old = ofHsm1(active)
const started = { type: 'HsmTypeChangeStarted', clusterId, hsmType: 'hsm2m.medium' } as const

const clusterAfter = (history: ReadonlyArray<ClusterFact>) => {
  const cluster = replay(decider, history).clusters[clusterId]
  if (cluster === undefined) throw new Error('the sample has no cluster')
  return cluster
}
/** The log after these commands, all of which must be accepted. */
const after = (history: ReadonlyArray<ClusterFact>, ...commands: ReadonlyArray<ClusterCommand>) =>
  commands.reduce<ReadonlyArray<ClusterFact>>((log, next) => {
    const decision = decider.decide(next, replay(decider, log))
    if (E.isLeft(decision)) throw new Error(`${next.type}: ${decision.left._tag}`)
    return [...log, ...decision.right]
  }, history)

// hsm1.medium
const allowing = specify(clusterDecider({ clustersPerRegion: 4, hsmsPerRegion: 6, allowsRetiredTypes: true }))
const hsm1 = { ...createCluster, hsmType: 'hsm1.medium', mode: undefined }
test(
  'if retired types are allowed, an hsm1.medium cluster is created in FIPS mode',
  allowing
    .given()
    .when(hsm1)
    .thenEvents(...ofHsm1(creating)),
)
test(
  'hsm1.medium supports only FIPS mode',
  allowing
    .given()
    .when({ ...hsm1, mode: 'NON_FIPS' })
    .thenRejected({ _tag: 'ModeUnsupported', hsmType: 'hsm1.medium', mode: 'NON_FIPS' }),
)
test(
  'hsm1.medium has no IPv6',
  allowing
    .given()
    .when({ ...hsm1, networkType: 'DUALSTACK' })
    .thenRejected({ _tag: 'NetworkTypeUnsupported', hsmType: 'hsm1.medium', networkType: 'DUALSTACK' }),
)

// ModifyCluster
test(
  'a change begins with a membership that forbids writing',
  given(...old)
    .when(changeHsmType('hsm2m.medium'))
    .thenEvents(fact(started), fact(members(2, first))),
)
test(
  'changing a cluster to its current type changes nothing',
  given(...old)
    .when(changeHsmType('hsm1.medium'))
    .thenEvents(),
)
test(
  'hsm2m.medium cannot be changed to hsm1.medium',
  given(...active)
    .when(changeHsmType('hsm1.medium'))
    .thenRejected({ _tag: 'HsmTypeChangeUnsupported', from: 'hsm2m.medium', to: 'hsm1.medium' }),
)
test(
  'a type change is refused for a cluster that has been unused for a week',
  given(...old)
    .when(changeHsmType('hsm2m.medium', 8 * DAY, false))
    .thenRejected({ _tag: 'ClusterUnused', clusterId, days: 7 }),
)
test('a cluster that has been unused for two weeks needs no client for a type change', (t) => {
  t.is(stateOf(clusterAfter(after(old, changeHsmType('hsm2m.medium', 15 * DAY, false)))), 'MODIFY_IN_PROGRESS')
})
test(
  'a type change needs room for one more HSM in the cluster',
  given(
    ...old,
    ...Array.from({ length: 27 }, (_, i) => {
      const hsmId = `hsm-${String.fromCharCode(97 + (i % 26)).repeat(10)}${i < 26 ? 'z' : 'y'}` as HsmId
      return [fact(hsmStarted(hsmId, 10 + i, 20 + i, 'backup')), fact({ type: 'HsmCreated', clusterId, hsmId })]
    }).flat(),
  )
    .when(changeHsmType('hsm2m.medium'))
    .thenRejected({ _tag: 'HsmCountForbids', clusterId, count: 28, limit: 27 }),
)

const modifying = after(old, changeHsmType('hsm2m.medium'))
const forbidden = (operation: string) =>
  ({ _tag: 'ClusterStateForbids', clusterId, state: 'MODIFY_IN_PROGRESS', operation }) as const
test(
  'no HSM can be added during a type change',
  given(...modifying)
    .when(createHsm(third, 9))
    .thenRejected(forbidden('CreateHsm')),
)
test(
  'no HSM can be deleted during a type change',
  given(...modifying)
    .when(deleteHsm(first))
    .thenRejected(forbidden('DeleteHsm')),
)
test(
  'a type change is refused while another is running',
  given(...modifying)
    .when(changeHsmType('hsm1.medium'))
    .thenRejected(forbidden('ModifyCluster')),
)

const takenFrom = (hsmId: HsmId, letter: string) =>
  report('RecordBackup', { ...backup, hsmId, backupId: `backup-${letter.repeat(11)}` as BackupId })
/** The steps for one HSM: handover, backup, replacement, and the creation of its successor. */
const change = (hsmId: HsmId, replacementId: HsmId, lane: number): ReadonlyArray<ClusterCommand> => [
  report('RecordHandOver', { hsmId }),
  takenFrom(hsmId, String.fromCharCode(97 + (lane % 26))),
  report('ReplaceHsm', { hsmId, replacementId, eniId: 'eni-unused', lane }),
  report('RecordHsmProvisioning', { hsmId: replacementId, serialNumber: '1', identityKey: 'AAAA' }),
  report('RecordRestore', { hsmId: replacementId, backupId: 'backup-aaaaaaaaaaa' }),
  report('CompleteHsmCreation', { hsmId: replacementId }),
]
const fourth = 'hsm-ddddddddddd' as HsmId

test('an HSM is replaced only after its handover and backup', (t) => {
  const replace = report('ReplaceHsm', { hsmId: first, replacementId: third, eniId: 'eni-unused', lane: 9 })
  t.deepEqual(after(modifying, replace), modifying)
  const left = after(modifying, report('RecordHandOver', { hsmId: first }))
  t.deepEqual(after(left, replace), left)
  t.true(third in clusterAfter(after(left, takenFrom(first, 'b'), replace)).hsms)
})

test("a successor has its predecessor's address and the new type", (t) => {
  const cluster = clusterAfter(after(modifying, ...change(first, third, 9)))
  const [hsm] = hsmsOf(cluster)
  t.is(hsm?.hsmId, third)
  t.deepEqual(hsm?.place, clusterAfter(old).hsms[first]?.place)
  t.is(hsm && typeOfHsm(cluster, hsm), 'hsm2m.medium')
  t.is(cluster.hsmType, 'hsm1.medium')
})

const two = after(ofHsm1(withSecondHsm), changeHsmType('hsm2m.medium'))
const changed = after(two, ...change(first, third, 9), ...change(second, fourth, 10), report('CompleteHsmTypeChange'))

test('the cluster has the new type when all HSMs have it', (t) => {
  const half = after(two, ...change(first, third, 9))
  t.deepEqual(after(half, report('CompleteHsmTypeChange')), half)
  const cluster = clusterAfter(changed)
  t.is(stateOf(cluster), 'ACTIVE')
  t.is(cluster.hsmType, 'hsm2m.medium')
  t.is(cluster.typeChange?.startedAt, 1)
})

test('a failed type change is rolled back with the reason', (t) => {
  const half = after(two, ...change(first, third, 9))
  const log = after(half, report('FailHsmTypeChange', { reason: 'It took too long.' }))
  const cluster = clusterAfter(log)
  t.is(stateOf(cluster), 'ROLLBACK_IN_PROGRESS')
  t.is(cluster.stateMessage, 'It took too long.')
  t.is(cluster.incarnation, undefined, 'nothing was written meanwhile: all HSMs have the same to tell')
  const back = [report('RecordHandOver', { hsmId: third }), ...change(third, fourth, 11).slice(2)]
  const done = clusterAfter(after(log, ...back, report('CompleteHsmTypeChange')))
  t.is(stateOf(done), 'ACTIVE')
  t.is(done.hsmType, 'hsm1.medium')
  t.deepEqual(new Set(hsmsOf(done).map((hsm) => typeOfHsm(done, hsm))), new Set(['hsm1.medium']))
})

test('a customer can roll back to the earlier content within a day', (t) => {
  const cluster = clusterAfter(after(changed, changeHsmType('hsm1.medium', DAY)))
  t.is(stateOf(cluster), 'ROLLBACK_IN_PROGRESS')
  t.is(cluster.incarnation, 1)
  t.is(cluster.typeChange?.backupId, `backup-${'k'.repeat(11)}` as BackupId, 'of the last HSM of the old type')
})
test(
  'a rollback is refused after a day',
  given(...changed)
    .when(changeHsmType('hsm1.medium', DAY + 1))
    .thenRejected({ _tag: 'HsmTypeRollbackExpired', clusterId, hsmType: 'hsm1.medium' }),
)

test('the newest hsm1.medium backup of a migrated cluster does not expire', (t) => {
  const migrated = clusterAfter(changed)
  const [newest = t.fail()] = migrated.backups.slice(-1)
  const later = { ...newest, backupId: `backup-${'z'.repeat(11)}` as BackupId, hsmType: 'hsm2m.medium' }
  const cluster = { ...migrated, backups: [...migrated.backups, later] }
  const kept = cluster.backups.filter((each) => expiryOf(cluster, each, DAY) === undefined)
  t.deepEqual(kept, [newest, later])
  t.is(newest.hsmType, 'hsm1.medium')
})

test('the events of a type change survive encoding and decoding', (t) => {
  const log = after(changed, changeHsmType('hsm1.medium'), report('RecordHandOver', { hsmId: third }))
  const read = log.map((each) => decodeClusterFact(encodeClusterFact(each)))
  t.deepEqual(
    read.map((each) => (E.isRight(each) ? each.right : each.left)),
    [...log],
  )
})
