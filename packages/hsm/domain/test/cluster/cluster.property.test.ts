import { fc, testProp } from '@fast-check/ava'
import * as E from 'fp-ts/lib/Either.js'
import { replay } from '@hsmlab/event-sourcing'
import { lineageOf } from '../../src/cluster/backups.ts'
import { decodeClusterFact, encodeClusterFact } from '../../src/cluster/codec.ts'
import type { ClusterFact } from '../../src/cluster/messages.ts'
import type { BackupId, ClusterId, HsmId } from '../../src/index.ts'
import {
  canonicalControlPlane,
  type ClusterCommand,
  clusterDecider,
  hsmsOf,
  isMember,
} from '../../src/cluster/index.ts'
import {
  active,
  backup,
  backupId,
  certificates,
  changeHsmType,
  createCluster,
  createHsm,
  deleteCluster,
  deleteHsm,
  initialize,
  ofHsm1,
  withFirstHsm,
  withSecondHsm,
  accountRegion,
  zones,
} from './samples.ts'

const limits = { clustersPerRegion: 2, hsmsPerRegion: 4, allowsRetiredTypes: true }
const decider = clusterDecider(limits)

const clusterId = fc.constantFrom('a', 'b', 'c').map((letter) => `cluster-${letter.repeat(11)}` as ClusterId)
const hsmId = fc.constantFrom(...'abcdefg').map((letter) => `hsm-${letter.repeat(11)}` as HsmId)
const lane = fc.integer({ min: 1, max: 12 })
const region = fc.constantFrom('us-east-1', 'us-east-1', 'us-east-1', 'eu-west-1')
const zone = fc.constantFrom(...zones)
const hsmType = fc.constantFrom('hsm1.medium', 'hsm2m.medium')
const clusterReports = [
  'CompleteClusterCreation',
  'CompleteInitialization',
  'FailInitialization',
  'CompleteClusterDeletion',
  'CompleteHsmTypeChange',
  'FailHsmTypeChange',
] as const
const hsmReports = [
  'RecordHsmProvisioning',
  'RecordRestore',
  'CompleteHsmCreation',
  'FailHsmCreation',
  'RecordActivation',
  'RecordBackup',
  'RecordHandOver',
  'DismissHsm',
  'CompleteHsmDeletion',
  'RecordDecommission',
  'ReportHsmDegraded',
  'ReportHsmRecovered',
  'ReplaceHsm',
] as const

const facts = { serialNumber: '1', identityKey: 'AAAA', certificates, reason: 'why', eniId: 'eni-00000000000000002' }
const report = fc
  .oneof(
    { weight: 1, arbitrary: fc.record({ type: fc.constantFrom(...clusterReports), clusterId }) },
    {
      weight: 4,
      arbitrary: fc
        .record({ type: fc.constantFrom(...hsmReports), clusterId, hsmId, replacementId: hsmId, lane })
        .map((drawn) => ({ ...backup, ...facts, ...drawn })),
    },
  )
  .map((drawn) => ({ at: 1, ...facts, ...drawn }) as unknown as ClusterCommand)

const backups = fc.constantFrom(backupId, ...'xyz'.split('').map((letter) => `backup-${letter.repeat(11)}` as BackupId))
const aboutBackups = fc
  .record({
    type: fc.constantFrom(
      'DeleteBackup',
      'RestoreBackup',
      'ModifyBackupAttributes',
      'CopyBackupToRegion',
      'ModifyBackupRetention',
      'TagResource',
      'UntagResource',
      'CompleteBackupCopy',
      'FailBackupCopy',
      'ExpireBackup',
      'CompleteBackupDeletion',
      'CompleteClusterRestore',
    ),
    at: fc.integer({ min: 1, max: 2000 }),
    backupId: backups,
    copyId: backups,
    neverExpires: fc.boolean(),
    region,
    clusterId,
  })
  .map((drawn) => {
    const common = { ...accountRegion, dayMicros: 1, destinationRegion: 'eu-west-1', backupRetentionDays: 7 }
    const tags = [{ key: 'k', value: 'v' }]
    return { ...common, resourceId: drawn.backupId, tags, keys: ['k'], ...drawn }
  })

const command: fc.Arbitrary<ClusterCommand> = fc.oneof(
  { weight: 1, arbitrary: fc.record({ clusterId, region }).map((drawn) => ({ ...createCluster, ...drawn })) },
  {
    weight: 2,
    arbitrary: fc.tuple(clusterId, backups).map(([id, source]) => ({
      ...createCluster,
      clusterId: id,
      source: { backupId: source, isSharedThroughRam: false },
    })),
  },
  {
    weight: 3,
    arbitrary: fc
      .record({ clusterId, region, hsmId, lane, zone })
      .map(({ hsmId, lane, zone, ...drawn }) => ({ ...createHsm(hsmId, lane, { availabilityZone: zone }), ...drawn })),
  },
  { weight: 1, arbitrary: fc.record({ clusterId, region }).map((drawn) => ({ ...initialize, ...drawn })) },
  { weight: 1, arbitrary: fc.tuple(clusterId, hsmId).map(([id, hsm]) => ({ ...deleteHsm(hsm), clusterId: id })) },
  { weight: 1, arbitrary: clusterId.map((id) => ({ ...deleteCluster, clusterId: id })) },
  { weight: 1, arbitrary: hsmType.map((wanted) => changeHsmType(wanted)) },
  { weight: 12, arbitrary: report },
  { weight: 4, arbitrary: aboutBackups },
)
const manyCommands = fc.array(command, { maxLength: 120, size: 'max' })

/** The log that `commands` produce. A rejected command adds no events. */
const logAfter = (
  commands: ReadonlyArray<ClusterCommand>,
  before: ReadonlyArray<ClusterFact> = [],
): ReadonlyArray<ClusterFact> => {
  const log = [...before]
  let state = replay(decider, log)
  for (const next of commands) {
    const decision = decider.decide(next, state)
    for (const fact of E.isRight(decision) ? decision.right : []) {
      log.push(fact)
      state = decider.evolve(state, fact)
    }
  }
  return log
}

const changing = logAfter([changeHsmType('hsm2m.medium')], ofHsm1(withSecondHsm))

/** Random command sequences rarely reach an active cluster, so some start from one. */
const history = fc
  .record({
    before: fc.constantFrom([], withFirstHsm, active, withSecondHsm, ofHsm1(withSecondHsm), changing),
    commands: manyCommands,
  })
  .map(({ before, commands }) => logAfter(commands, before))

testProp("no command sequence exceeds a Region's quotas or gives two HSMs the same address", [history], (t, log) => {
  const { clusters } = replay(decider, log)
  for (const region of ['us-east-1', 'eu-west-1']) {
    const own = Object.values(clusters).filter((cluster) => cluster.region === region)
    const hsms = own.flatMap(hsmsOf)
    t.true(own.filter(({ phase }) => phase !== 'DELETED').length <= limits.clustersPerRegion)
    t.true(hsms.length <= limits.hsmsPerRegion)
    t.is(new Set(hsms.map(({ place }) => place.eniIp)).size, hsms.length)
  }
})

testProp('a cluster never reuses a lane, and HSM ids are never reused', [history], (t, log) => {
  const names = log.flatMap(({ event }) => {
    if (event.type === 'HsmCreationStarted') return [{ id: event.hsmId, lane: `${event.clusterId} ${event.lane}` }]
    if (event.type !== 'HsmReplacementStarted') return []
    return [{ id: event.replacementId, lane: `${event.clusterId} ${event.lane}` }]
  })
  t.is(new Set(names.map(({ id }) => id)).size, names.length)
  t.is(new Set(names.map(({ lane }) => lane)).size, names.length)
})

testProp('clusters with the same keys never share a lane', [history], (t, log) => {
  const given = Object.values(replay(decider, log).clusters).flatMap((cluster) =>
    cluster.lanes.map((lane) => `${lineageOf(cluster)} ${lane}`),
  )
  t.is(new Set(given).size, given.length)
})

testProp('a repeated report adds no event', [history, report], (t, log, again) => {
  const once = logAfter([again], log)
  // A recovery may follow a degradation again, but no report follows itself.
  t.deepEqual(logAfter([again], once), once)
})

testProp('membership versions grow by one, and members are HSMs of their cluster', [history], (t, log) => {
  const violations: string[] = []
  let state = replay(decider, [])
  for (const fact of log) {
    const before = state.clusters[fact.event.clusterId]?.membership.version ?? 0
    state = decider.evolve(state, fact)
    if (fact.event.type === 'MembershipChanged' && fact.event.version !== before + 1) violations.push('version')
  }
  for (const cluster of Object.values(state.clusters)) {
    if (!cluster.membership.members.every((member) => member in cluster.hsms)) violations.push('stranger')
    if (hsmsOf(cluster).some((hsm) => hsm.state === 'ACTIVE' && !isMember(cluster, hsm.hsmId)))
      violations.push('outsider')
    if (cluster.phase === 'ACTIVE' && cluster.certificate === undefined) violations.push('uncertified')
  }
  t.deepEqual(violations, [])
})

testProp('a log folds to the same state after encoding and decoding', [history], (t, log) => {
  const again = log.map((fact) => decodeClusterFact(encodeClusterFact(fact)))
  const read = again.flatMap((decoded) => (E.isRight(decoded) ? [decoded.right] : []))
  t.is(canonicalControlPlane(replay(decider, read)), canonicalControlPlane(replay(decider, log)))
})
