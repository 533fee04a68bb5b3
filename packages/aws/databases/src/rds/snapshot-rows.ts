import * as E from 'fp-ts/lib/Either.js'
import type { Call } from '@hsmlab/aws-front'
import { creationAsks } from '@hsmlab/aws-kit'
import { settled } from '../fleet.ts'
import { deleteSnapshot, takeSnapshot } from '../lifecycle/snapshots.ts'
import { checkIdentifier, SNAPSHOT_NAME_MAX } from '../refusals.ts'
import {
  askAboutInstance,
  askAboutSnapshot,
  findCompleteSnapshot,
  findSnapshot,
  oneOrAll,
  snapshotsIn,
  withInstance,
} from '../resources/find.ts'
import { recordsPage } from '../resources/page.ts'
import { readTags, type Tags } from '../resources/tags.ts'
import type { Instance, Snapshot } from '../state/state.ts'
import { applyFilters, type Filters } from './filters.ts'
import type { Input, Rds, Rows } from './rows.ts'
import { describeSnapshot } from './snapshot-description.ts'

const FILTERS: Filters<Snapshot> = new Map([
  ['db-instance-id', ({ instance }: Snapshot) => [instance]],
  ['db-snapshot-id', ({ identifier, arn }: Snapshot) => [identifier, arn]],
  ['dbi-resource-id', ({ resourceId }: Snapshot) => [resourceId]],
  ['engine', () => ['postgres']],
  ['snapshot-type', () => ['manual']],
])

/** The tags that a snapshot gets from its instance. */
export const inheritedTags = ({ shown, tags }: Instance): Tags => (shown['CopyTagsToSnapshot'] === true ? tags : [])

const isWanted =
  ({
    DBInstanceIdentifier: instance,
    DbiResourceId: resourceId,
    SnapshotType: kind = 'manual',
  }: Input<'DescribeDBSnapshots'>) =>
  (snapshot: Snapshot): boolean =>
    kind === 'manual' &&
    (instance?.toLowerCase() ?? snapshot.instance) === snapshot.instance &&
    (resourceId ?? snapshot.resourceId) === snapshot.resourceId

export const snapshotRows = (
  rds: Rds,
): Rows<
  'CreateDBSnapshot' | 'DeleteDBSnapshot' | 'DescribeDBSnapshotAttributes' | 'DescribeDBSnapshots' | 'ModifyDBSnapshot'
> => {
  const asks =
    (operation: string) =>
    ({ DBSnapshotIdentifier: name }: Readonly<{ DBSnapshotIdentifier?: string | undefined }>, call: Call) => [
      askAboutSnapshot(rds, operation, call, name),
    ]
  return {
    CreateDBSnapshot: {
      asks: ({ DBSnapshotIdentifier: name, DBInstanceIdentifier: instance, Tags }, call) => [
        askAboutInstance(rds, 'CreateDBSnapshot', call, instance),
        ...creationAsks(askAboutSnapshot(rds, 'CreateDBSnapshot', call, name), 'rds:AddTagsToResource', Tags),
      ],
      run: ({ DBSnapshotIdentifier: name, DBInstanceIdentifier, Tags }, call) =>
        withInstance(rds, call, DBInstanceIdentifier, async (instance) => {
          const validated = checkIdentifier('DBSnapshotIdentifier', name, SNAPSHOT_NAME_MAX)
          if (E.isLeft(validated)) return validated
          const tags = readTags(rds, Tags, inheritedTags(instance))
          if (E.isLeft(tags)) return tags
          const taken = await takeSnapshot(
            rds,
            instance,
            { from: ['available', 'stopped'], phase: 'backing-up' },
            { name, tags: tags.right },
          )
          return E.isLeft(taken) ? taken : E.right({ DBSnapshot: describeSnapshot(taken.right) })
        }),
    },
    DescribeDBSnapshots: {
      asks: ({ DBInstanceIdentifier: instance, DBSnapshotIdentifier: name }, call) => [
        askAboutSnapshot(rds, 'DescribeDBSnapshots', call, name),
        ...(instance === undefined ? [] : [askAboutInstance(rds, 'DescribeDBSnapshots', call, instance)]),
      ],
      run: (input, { caller }) => {
        const wanted = snapshotsIn(rds, caller.accountRegion).filter(isWanted(input))
        const named = oneOrAll(wanted, input.DBSnapshotIdentifier, rds.rules.refusals.noSuchSnapshot)
        if (E.isLeft(named)) return settled(rds, named)
        const paged = E.flatMap(applyFilters(named.right, FILTERS, input.Filters), (found) => recordsPage(found, input))
        if (E.isLeft(paged)) return paged
        return settled(
          rds,
          E.right({ DBSnapshots: paged.right.page.map(describeSnapshot), Marker: paged.right.Marker }),
        )
      },
    },
    DescribeDBSnapshotAttributes: {
      asks: asks('DescribeDBSnapshotAttributes'),
      // Snapshots are not shared with other accounts.
      run: (input, { caller }) => {
        const found = findSnapshot(rds, caller.accountRegion, input.DBSnapshotIdentifier)
        if (E.isLeft(found)) return settled(rds, found)
        const DBSnapshotAttributes = [{ AttributeName: 'restore', AttributeValues: [] }]
        const { identifier: DBSnapshotIdentifier } = found.right
        return settled(rds, E.right({ DBSnapshotAttributesResult: { DBSnapshotIdentifier, DBSnapshotAttributes } }))
      },
    },
    ModifyDBSnapshot: {
      asks: asks('ModifyDBSnapshot'),
      // This operation upgrades the engine of old snapshots. hsmlab's snapshots already have the newest version.
      run: (input, { caller }) => {
        const found = findCompleteSnapshot(rds, caller.accountRegion, input.DBSnapshotIdentifier)
        return settled(rds, E.isLeft(found) ? found : E.right({ DBSnapshot: describeSnapshot(found.right) }))
      },
    },
    DeleteDBSnapshot: {
      asks: asks('DeleteDBSnapshot'),
      run: async (input, { caller }) => {
        const found = findSnapshot(rds, caller.accountRegion, input.DBSnapshotIdentifier)
        if (E.isLeft(found)) return found
        const done = await deleteSnapshot(rds, found.right)
        return E.isLeft(done) ? done : E.right({ DBSnapshot: { ...describeSnapshot(found.right), Status: 'deleted' } })
      },
    },
  }
}
