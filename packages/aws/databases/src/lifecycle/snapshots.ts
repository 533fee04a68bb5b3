import * as E from 'fp-ts/lib/Either.js'
import type { Outcome } from '@hsmlab/aws-front'
import type { AccountRegion } from '@hsmlab/domain/cluster'
import type { DatabaseFailure } from '@hsmlab/ports'
import { change, type Fleet, newest, record } from '../fleet.ts'
import { withoutGrant } from '../keys/file-keys.ts'
import { findSnapshot, hasName, snapshotArn, snapshotsIn } from '../resources/find.ts'
import type { Tags } from '../resources/tags.ts'
import type { DatabaseEventOf, Seal } from '../state/events.ts'
import { type Instance, namedFiles, type Snapshot } from '../state/state.ts'
import { newId } from './new-id.ts'
import { begin, dropFiles, type Step } from './steps.ts'

type SnapshotStart = DatabaseEventOf<'SnapshotStarted'>

/** Without `keptDays`, the snapshot is kept until it is deleted. */
export type SnapshotSpec = Readonly<{ name: string; tags: Tags; keptDays?: number | undefined; isAutomated?: true }>

/** The fields that a snapshot inherits from its source instance or source snapshot. */
type Content = Omit<
  SnapshotStart,
  'arn' | 'files' | 'identifier' | 'isAutomated' | 'keptDays' | 'seal' | 'tags' | 'type'
>

const started = (fleet: Fleet, from: Content, seal: Seal | undefined, spec: SnapshotSpec): Outcome<SnapshotStart> => {
  const { refusals, quotas } = fleet.rules
  const { name, tags, keptDays, isAutomated } = spec
  const others = snapshotsIn(fleet, from)
  if (others.some(hasName(name))) return refusals.snapshotExists(name)
  if (isAutomated === undefined && others.filter((each) => each.isAutomated !== true).length >= quotas.snapshots) {
    return refusals.tooManySnapshots(quotas.snapshots)
  }
  const { service, account, region, resourceId, version, port, masterUser, shown, database, storageGib, source } = from
  return E.right({
    type: 'SnapshotStarted',
    arn: snapshotArn(fleet, from, name, from.instance),
    identifier: name.toLowerCase(),
    files: newId(fleet, 'snap-'),
    class: from.class,
    instance: from.instance,
    instanceCreatedAt: from.instanceCreatedAt,
    service,
    account,
    region,
    resourceId,
    version,
    port,
    masterUser,
    shown,
    tags,
    ...(seal && { seal: withoutGrant(seal) }),
    ...(database && { database }),
    ...(storageGib && { storageGib }),
    ...(source && { source }),
    ...(keptDays && { keptDays }),
    ...(isAutomated && { isAutomated }),
  })
}

/** The event that begins a snapshot of an instance. `finishSnapshots` writes its files. */
export const snapshotStarted = (fleet: Fleet, instance: Instance, spec: SnapshotSpec): Outcome<SnapshotStart> =>
  started(
    fleet,
    { ...instance, instance: instance.identifier, instanceCreatedAt: instance.createdAt },
    instance.seal,
    spec,
  )

/** Records whether the files of a snapshot were written. */
export const settleSnapshot = async (
  fleet: Fleet,
  { arn, files, source }: Pick<Snapshot, 'arn' | 'files' | 'source'>,
  written: E.Either<Pick<DatabaseFailure, 'message'>, void>,
): Promise<void> => {
  if (E.isLeft(written)) {
    fleet.env.logger.log('error', `${fleet.rules.title}: a snapshot could not be written`, {
      arn,
      why: written.left.message,
    })
  }
  // If this write fails, the snapshot is still `creating`, so `resume` settles it.
  void (await record(fleet, { type: 'SnapshotSettled', arn, status: E.isRight(written) ? 'available' : 'failed' }))
  await dropFiles(fleet, files)
  if (source !== undefined) await dropFiles(fleet, source.files)
}

/** The snapshots of an instance that were started but have no files yet. */
export const unfinishedSnapshots = ({ log }: Fleet, instance: Instance): ReadonlyArray<Snapshot> =>
  [...log.state().snapshots.values()].filter(
    ({ status, source, resourceId }) =>
      status === 'creating' && source === undefined && resourceId === instance.resourceId,
  )

/** Writes the files of unfinished snapshots. The files of a stopped server are copied unchanged, so their key is not needed. */
export const finishSnapshots = async (fleet: Fleet, seen: Instance): Promise<void> => {
  const { databases, servers } = fleet
  const instance = newest(fleet, seen) ?? seen
  for (const snapshot of unfinishedSnapshots(fleet, instance)) {
    const written = await (servers.running(instance)?.copyTo(snapshot.files) ??
      databases.copy({ id: instance.files, dataKey: undefined }, { id: snapshot.files, dataKey: undefined }))
    await settleSnapshot(fleet, snapshot, written)
  }
}

/** Resolves with the status `creating`, while the files are still being written. */
export const takeSnapshot = async (
  fleet: Fleet,
  instance: Instance,
  when: Pick<Step, 'from' | 'phase'>,
  spec: SnapshotSpec,
): Promise<Outcome<Snapshot>> => {
  const begun = await begin(fleet, instance, {
    ...when,
    events: (now) => E.map((event: SnapshotStart) => [event])(snapshotStarted(fleet, now, spec)),
    run: (now) => finishSnapshots(fleet, now),
  })
  return E.isLeft(begun) ? begun : findSnapshot(fleet, instance, spec.name)
}

/** `from` and `to` are the old and new file keys if the copy is re-encrypted. */
export type CopyKeys = Readonly<{ seal: Seal | undefined; from?: Uint8Array | undefined; to?: Uint8Array }>

/** Each snapshot copy has its own task queue. */
export const copyQueueOf = ({ arn, files }: Snapshot): Pick<Instance, 'arn' | 'resourceId'> => ({
  arn,
  resourceId: files,
})

/** Copies a snapshot to `place`. Resolves while the files are still being written. */
export const copySnapshot = async (
  fleet: Fleet,
  source: Snapshot,
  place: AccountRegion,
  spec: SnapshotSpec,
  { seal, from, to }: CopyKeys,
): Promise<Outcome<Snapshot>> => {
  const { arn, files } = source
  if (!namedFiles(fleet.log.state()).has(files)) return fleet.rules.refusals.noSuchSnapshot(source.identifier)
  const event = started(fleet, { ...source, ...place, source: { arn, files } }, seal, spec)
  if (E.isLeft(event)) return event
  const copy: Snapshot = { ...event.right, createdAt: fleet.now(), status: 'creating' }
  const written = record(fleet, event.right)
  void fleet.servers.work(copyQueueOf(copy), undefined, async () => {
    if (E.isLeft(await written)) return
    await settleSnapshot(
      fleet,
      copy,
      await fleet.databases.copy({ id: files, dataKey: from }, { id: copy.files, dataKey: to }),
    )
  })
  const done = await written
  return E.isLeft(done) ? done : E.right(copy)
}

/** A restore or copy that is reading the snapshot's files continues. */
export const deleteSnapshot = async (fleet: Fleet, { arn, identifier, files }: Snapshot): Promise<Outcome<void>> => {
  const { refusals } = fleet.rules
  const done = await change(fleet, ({ snapshots }) => {
    const now = snapshots.get(arn)
    if (now?.files !== files) return refusals.noSuchSnapshot(identifier)
    return now.status === 'creating'
      ? refusals.wrongSnapshotState(identifier, now.status)
      : E.right([{ type: 'SnapshotDeleted', arn }])
  })
  if (E.isRight(done)) await dropFiles(fleet, files)
  return done
}
