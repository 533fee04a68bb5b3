/**
 * Answers who could have a key now. The subject is the key's value (`material.ts`), in whichever cluster and under whichever handle.
 *
 * The times of a key and of a backup do not tell whether the backup contains the key: a backup is taken from one HSM, which may have missed
 * the key's creation or its deletion. The content is therefore that HSM's state at its record of the backup. If that record is unreadable,
 * the backup is listed as one that may contain the key.
 */

import * as E from 'fp-ts/lib/Either.js'
import { awsCommand, countText } from '@hsmlab/base'
import { handleText } from '@hsmlab/domain'
import { type Cluster, hasContent, hsmsOf, lineageOf, restorableFrom } from '@hsmlab/domain/cluster'
import { type KeyRecord, sharedWith } from '@hsmlab/domain/hsm'
import type { BackupCheck, Problem } from '@hsmlab/operator-api'
import { readDocument, ResourcePolicyCodec } from '@hsmlab/policy'
import { callerOf } from '../actions/caller.ts'
import { accessTo, type Backups, backupsIn, endOf, isLeftOver } from '../keys/backups.ts'
import { isPublic, secretKeysOf, type WholeKey } from '../keys/find-key.ts'
import { identityOfRecord, labelOf } from '../keys/hsm-key.ts'
import type { KeysByHandle } from '../keys/hsm-key-sightings.ts'
import type { KeyIndex } from '../keys/key-index.ts'
import type { KmsKeyHistory } from '../keys/kms-keys.ts'
import { firstMicrosOf, type Material } from '../keys/material.ts'
import { sinkGaps } from '../keys/sink-gaps.ts'
import { isOfHsms, logsOf } from '../logs/log-names.ts'
import type { Logs } from '../logs/log-source.ts'
import { momentAtMachineTime } from '../replay/moment.ts'
import { regionNow } from '../replay/when.ts'
import type { ClusterHolder, Custody, HeldKey, KeySource, KmsHolder } from './custody.ts'
import { exportsIn, keyNameOf } from './key-exports.ts'

const heldKey = (record: KeyRecord): HeldKey => ({
  key: handleText(record.handle),
  label: labelOf({ record }),
  owner: record.owner,
  sharedWith: sharedWith(record),
})

const keysIn = (content: KeysByHandle, material: Material): ReadonlyArray<HeldKey> => {
  const records = material.flatMap(({ handle, identity }) => {
    const record = content.get(handle)
    return record !== undefined && identityOfRecord(record) === identity ? record : []
  })
  return [...new Set(records)].map(heldKey)
}

const onHsms = (clusters: ReadonlyArray<Cluster>, material: Material): ReadonlyArray<ClusterHolder> =>
  material.flatMap(({ clusterId, record, holders: hsms, deletedAtMicros, staleShares }) => {
    if (record === undefined || hsms.length === 0) return []
    const cluster = clusters.find((each) => each.clusterId === clusterId)
    const place = cluster && { account: cluster.account, region: cluster.region }
    return {
      ...heldKey(record),
      clusterId,
      ...place,
      hsms,
      ...(staleShares.length > 0 && { staleShares }),
      ...(deletedAtMicros !== undefined && { isDeleted: true }),
    }
  })

const LEFT_OVER = `The key may be in the deleted backups of a restore's clone, which can still be recovered. See: ${awsCommand('cloudhsmv2 describe-backups')}`

type Stored = Pick<Custody, 'clusters' | 'backups' | 'unknown'>

/** The backups with a material, and the clusters without HSMs that will restore one. Such a cluster outlasts its source backup. */
const storedIn = ({ plane, clusters, contentOf }: Backups, nowMicros: number): ((material: Material) => Stored) => {
  const kept = clusters
    .flatMap((cluster) => cluster.backups.map((backup) => ({ cluster, backup })))
    .filter(({ backup }) => backup.state !== 'DELETED')
    .sort((a, b) => a.backup.takenAt - b.backup.takenAt)
    .map(({ cluster, backup }) => {
      const { backupId, clusterId, account, region, state, takenAt: takenAtMicros } = backup
      const sharedWithAccounts = accessTo(plane, backup).map((access) => access.account)
      const holder = { backupId, clusterId, account, region, state, takenAtMicros, sharedWithAccounts }
      return { cluster, content: contentOf(backup), holder: { ...holder, ...endOf(cluster, backup, nowMicros) } }
    })
  const leftOver = new Set<string>(
    kept.flatMap(({ cluster, holder: { backupId } }) => (isLeftOver(cluster, backupId) ? backupId : [])),
  )
  const empty = clusters.filter((cluster) => cluster.phase !== 'DELETED' && !hsmsOf(cluster).some(hasContent))
  return (material) => {
    const homes = new Set(material.flatMap(({ clusterId, record }) => (record === undefined ? [] : clusterId)))
    const lineages = new Set(clusters.filter(({ clusterId }) => homes.has(clusterId)).map(lineageOf))
    const isRelated = (cluster: Cluster): boolean => lineages.has(lineageOf(cluster))
    const firstMicros = firstMicrosOf(material)
    const holding = kept
      .filter(({ cluster }) => isRelated(cluster))
      .map(({ content, holder }) => ({ ...holder, keys: content === undefined ? null : keysIn(content, material) }))
      .filter(({ keys, takenAtMicros }) => (keys === null ? takenAtMicros >= firstMicros : keys.length > 0))
    const backups = holding.filter(({ backupId }) => !leftOver.has(backupId))
    const unread = backups.filter(({ keys }) => keys === null).length
    const unknown = unread === 0 ? [] : [`The content of ${countText(unread, 'backup')} is in no readable log.`]
    if (backups.length === 0 && holding.length > 0) unknown.push(LEFT_OVER)
    const held = onHsms(clusters, material)
    const waiting = empty.filter(isRelated).flatMap((cluster) => {
      const { clusterId, account, region } = cluster
      const backup = restorableFrom(cluster)
      if (backup === undefined || held.some((each) => each.clusterId === clusterId)) return []
      const content = contentOf(backup)
      if (content === undefined) unknown.push(`The next HSM of ${clusterId} may get the key from ${backup.backupId}.`)
      const place = { clusterId, account, region, hsms: [], fromBackup: backup.backupId }
      return keysIn(content ?? new Map(), material).map((key) => ({ ...key, ...place }))
    })
    return { clusters: [...held, ...waiting], backups, unknown }
  }
}

/** A backup that is missing here is still listed, because somebody may have a copy. */
const withDamage = (stored: Stored, check: E.Either<Problem, BackupCheck> | undefined): Stored => {
  if (check === undefined || stored.backups.length === 0) return stored
  if (E.isLeft(check))
    return { ...stored, unknown: [...stored.unknown, `The backups were not checked. ${check.left.message}`] }
  const { damaged } = check.right
  return {
    ...stored,
    clusters: stored.clusters.filter(({ fromBackup = '' }) => !damaged.includes(fromBackup)),
    backups: stored.backups.map((each) => (damaged.includes(each.backupId) ? { ...each, isDamaged: true } : each)),
  }
}

const SOURCES = { import: 'imported', unwrap: 'unwrapped', derive: 'derived' } as const

const hsmSources = (index: KeyIndex, material: Material): ReadonlyArray<KeySource> => {
  const firstMicros = firstMicrosOf(material)
  return material.flatMap(({ clusterId, steps }) =>
    steps.flatMap(({ event, atMicros, reference, by = '' }) => {
      if (event._tag !== 'Made' || event.how === 'generate' || event.how === 'copy') return []
      // A later unwrap has only brought back one of the exports.
      if (event.how === 'unwrap' && firstMicros > 0 && atMicros > firstMicros) return []
      const through = event.through === undefined ? {} : { through: keyNameOf(index, clusterId, event.through) }
      return { how: SOURCES[event.how], atMicros, reference, by, ...through }
    }),
  )
}

const kmsSources = ({ steps }: KmsKeyHistory): ReadonlyArray<KeySource> =>
  steps
    .filter(({ event }) => event.type === 'KeyMaterialImported')
    .map(({ atMicros, reference, call }) => ({
      how: 'imported',
      atMicros,
      reference,
      by: call ? callerOf(call).by : '',
    }))

const kmsHolder = ({ kms }: KeyIndex, { key: { arn, account, policy } }: KmsKeyHistory): KmsHolder => {
  const read = readDocument(ResourcePolicyCodec, policy)
  const allowed = E.isLeft(read)
    ? ['unknown principals']
    : read.right
        .filter(({ effect }) => effect === 'Allow')
        .flatMap(({ principals: { isExcluded, names } }) => (isExcluded ? '*' : names.map(({ id }) => id)))
  const grantees = (kms.grants.get(arn)?.valuesArray() ?? []).map(({ grantee }) => grantee)
  return { arn, account, principals: [...new Set(allowed)], grantees: [...new Set(grantees)] }
}

export const materialOf = (index: KeyIndex, key: WholeKey): Material =>
  [...new Set(secretKeysOf(key).map(index.materialOf))].flat()

/** Logs that ended before the value existed do not matter. */
export const unreadOf = (logs: Logs, { broken, moves }: KeyIndex, material: Material): ReadonlyArray<string> => {
  const firstMicros = firstMicrosOf(material)
  const { hostLosses = E.right([]), unreadWitnesses = [] } = logs
  const unread = broken
    .filter(({ log, departure }) => isOfHsms(log) && (departure?.atMicros ?? Infinity) >= firstMicros)
    .map(
      ({ log }) =>
        `Copies, shares and wraps in ${log}: its log cannot be read in full. The audit sink may have them: hsmlab audit show`,
    )
    .concat(sinkGaps(logs, moves).flatMap(({ toMicros, why }) => (toMicros >= firstMicros ? why : [])))
    .concat(unreadWitnesses.map(({ message }) => message))
  if (E.isLeft(hostLosses)) return [...unread, hostLosses.left.message]
  const lost = hostLosses.right
    .filter(({ service }) => service === 'controller' || logsOf(service).some(isOfHsms))
    .filter(({ atMicros }) => momentAtMachineTime(moves, atMicros).regionMicros >= firstMicros)
  return [...unread, ...lost.map(({ service }) => `The data of ${service} was given up or replaced by another copy.`)]
}

const unrecordedOf = ({ resetRecord }: Logs, material: Material): ReadonlyArray<string> => {
  const open = material.filter(({ record, deletedAtMicros }) => record === undefined && deletedAtMicros === undefined)
  return [
    ...(material.length === 0 || firstMicrosOf(material) === 0
      ? ['No readable log has the creation of the HSM key.']
      : []),
    ...(open.length === 0 ? [] : [`The value was in ${countText(open.length, 'session key')}, which may still exist.`]),
    ...(material.some(isPublic) ? ['Every crypto user can read a public key, and no log records that.'] : []),
    ...(resetRecord === undefined ? [] : ['Exports in discarded history are not listed. See: hsmlab audit findings']),
  ]
}

/** Reads the logs once, and returns the function that answers for each of `keys`. This also runs in a browser. */
export const custodyIn = async (
  logs: Logs,
  index: KeyIndex,
  keys: ReadonlyArray<WholeKey>,
): Promise<(key: WholeKey) => Custody> => {
  const materials = new Set(keys.flatMap(({ hsm }) => hsm).map(index.materialOf))
  const exportsOf = await exportsIn(logs, index, materials)
  const backups = await backupsIn(logs, index)
  const storedOf =
    E.isRight(backups) && backups.right.clusters.length > 0
      ? storedIn(backups.right, regionNow(index.moves))
      : (material: Material): Stored => ({
          clusters: onHsms([], material),
          backups: [],
          unknown: ["Backups and accounts: the controller's log cannot be read."],
        })
  // Reading all backups is slow, and matters only if a key would have to return from one.
  const needsBackup = keys.some(({ hsm }) =>
    hsm.some(({ record, holders }) => record !== undefined && holders.length === 0),
  )
  const check = needsBackup ? await logs.verifyBackups?.() : undefined
  const replicas = Map.groupBy(index.kmsKeys, ({ key }) => key.keyId)
  const unreadKms = index.broken
    .filter(({ log }) => log === 'kms')
    .map(() => 'KMS keys and grants: the log kms cannot be read.')
  return (key) => {
    const material = materialOf(index, key)
    const [kms] = key.kms === undefined ? material.flatMap((each) => index.kmsKeyOf(each) ?? []) : [key.kms]
    const inKms = replicas.get(kms?.key.keyId ?? '') ?? []
    const [stored, { exports, unknown }] = [withDamage(storedOf(material), check), exportsOf(material)]
    const isInHsms = material.length > 0 || kms?.key.backing !== undefined
    const ofHsms = isInHsms
      ? [...unreadOf(logs, index, material), ...stored.unknown, ...unknown, ...unrecordedOf(logs, material)]
      : []
    return {
      kmsKeys: inKms
        .filter(({ deletedAtMicros }) => deletedAtMicros === undefined)
        .map((each) => kmsHolder(index, each)),
      clusters: stored.clusters,
      sources: [...inKms.flatMap(kmsSources), ...hsmSources(index, material)],
      exports,
      backups: stored.backups,
      unknown: [...new Set([...ofHsms, ...unreadKms])],
    }
  }
}
