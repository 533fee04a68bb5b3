import * as E from 'fp-ts/lib/Either.js'
import { type Outcome, refuse } from '@hsmlab/aws-front'
import { creationAsks } from '@hsmlab/aws-kit'
import { newest, settled } from '../fleet.ts'
import { copySnapshot, deleteSnapshot, takeSnapshot, type SnapshotSpec } from '../lifecycle/snapshots.ts'
import { checkIdentifier, ifGiven, invalidCombination, SNAPSHOT_NAME_MAX } from '../refusals.ts'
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
import type { Snapshot } from '../state/state.ts'
import { checkKeptDays } from './checks.ts'
import type { Input, Redshift, Rows } from './rows.ts'
import { settingsOf } from './settings.ts'
import { describeSnapshot, snapshotTypeOf } from './snapshot-description.ts'
import { hasWantedTag } from './tag-rows.ts'

/** Validates a request for a manual snapshot. `parameter` is the request member that contains the snapshot's name. */
export const wantedSnapshot = (
  parameter: string,
  name: string,
  days: number | undefined,
  tags: Tags,
): Outcome<SnapshotSpec> => {
  const keptDays = E.flatMap(checkIdentifier(parameter, name, SNAPSHOT_NAME_MAX), () => checkKeptDays(days))
  return E.isLeft(keptDays) ? keptDays : E.right({ name, tags, keptDays: keptDays.right })
}

const isWanted =
  (redshift: Redshift, input: Input<'DescribeClusterSnapshots'>) =>
  (snapshot: Snapshot): boolean => {
    const { ClusterIdentifier: cluster, StartTime = 0, EndTime = Infinity } = input
    const facts: ReadonlyArray<readonly [asked: unknown, own: unknown]> = [
      [cluster?.toLowerCase(), snapshot.instance],
      [input.SnapshotType, snapshotTypeOf(snapshot)],
      [input.OwnerAccount, snapshot.account],
      [input.ClusterExists, newest(redshift, snapshot) !== undefined],
    ]
    return (
      facts.every(([asked, own]) => (asked ?? own) === own) &&
      snapshot.createdAt >= StartTime &&
      snapshot.createdAt <= EndTime &&
      hasWantedTag(input)(snapshot)
    )
  }

export const snapshotRows = (
  redshift: Redshift,
): Rows<'CopyClusterSnapshot' | 'CreateClusterSnapshot' | 'DeleteClusterSnapshot' | 'DescribeClusterSnapshots'> => {
  const answer = E.map((snapshot: Snapshot) => ({ Snapshot: describeSnapshot(redshift, snapshot) }))
  return {
    CreateClusterSnapshot: {
      asks: ({ SnapshotIdentifier: name, ClusterIdentifier: cluster, Tags }, call) => [
        askAboutInstance(redshift, 'CreateClusterSnapshot', call, cluster),
        ...creationAsks(
          askAboutSnapshot(redshift, 'CreateClusterSnapshot', call, name, cluster),
          'redshift:CreateTags',
          Tags,
        ),
      ],
      run: (input, call) =>
        withInstance(redshift, call, input.ClusterIdentifier, async (cluster) => {
          const {
            SnapshotIdentifier: name,
            ManualSnapshotRetentionPeriod: days = settingsOf(cluster).ManualSnapshotRetentionPeriod,
          } = input
          const wanted = E.flatMap(readTags(redshift, input.Tags), (tags) =>
            wantedSnapshot('SnapshotIdentifier', name, days, tags),
          )
          return E.isLeft(wanted)
            ? wanted
            : answer(await takeSnapshot(redshift, cluster, { from: ['available'] }, wanted.right))
        }),
    },
    // Copying preserves the automated backup of a cluster that lost its key, after that cluster is deleted.
    CopyClusterSnapshot: {
      asks: ({ SourceSnapshotIdentifier: name }, call) => [
        askAboutSnapshot(redshift, 'CopyClusterSnapshot', call, name),
      ],
      run: async (input, { caller: { accountRegion: place } }) => {
        const found = findCompleteSnapshot(redshift, place, input.SourceSnapshotIdentifier)
        if (E.isLeft(found)) return found
        const source = found.right
        if (source.isAutomated !== true) {
          return refuse(
            'InvalidClusterSnapshotState',
            `The snapshot ${source.identifier} is a manual one. Only automated ones are copied.`,
          )
        }
        const { TargetSnapshotIdentifier: name, ManualSnapshotRetentionPeriod: days } = input
        const wanted = wantedSnapshot('TargetSnapshotIdentifier', name, days, source.tags)
        return E.isLeft(wanted)
          ? wanted
          : answer(await copySnapshot(redshift, source, place, wanted.right, { seal: source.seal }))
      },
    },
    DescribeClusterSnapshots: {
      asks: ({ ClusterIdentifier: name }, call) => [askAboutInstance(redshift, 'DescribeClusterSnapshots', call, name)],
      run: (input, { caller }) => {
        const sorted = ifGiven(input.SortingEntities, () =>
          invalidCombination('SortingEntities: hsmlab lists snapshots by their names.'),
        )
        if (E.isLeft(sorted)) return sorted
        const name = input.SnapshotIdentifier ?? input.SnapshotArn
        const named = oneOrAll(
          snapshotsIn(redshift, caller.accountRegion),
          name,
          redshift.rules.refusals.noSuchSnapshot,
        )
        const paged = E.flatMap(named, (found) => recordsPage(found.filter(isWanted(redshift, input)), input))
        if (E.isLeft(paged)) return settled(redshift, paged)
        const { page, Marker } = paged.right
        return settled(redshift, E.right({ Snapshots: page.map((each) => describeSnapshot(redshift, each)), Marker }))
      },
    },
    DeleteClusterSnapshot: {
      asks: ({ SnapshotIdentifier: name }, call) => [askAboutSnapshot(redshift, 'DeleteClusterSnapshot', call, name)],
      run: async ({ SnapshotIdentifier: name }, { caller }) => {
        const found = findSnapshot(redshift, caller.accountRegion, name)
        if (E.isLeft(found)) return found
        if (found.right.isAutomated === true) {
          return refuse(
            'InvalidClusterSnapshotState',
            `The snapshot ${name} is an automated snapshot. It is deleted with its cluster.`,
          )
        }
        const done = await deleteSnapshot(redshift, found.right)
        return E.isLeft(done)
          ? done
          : E.right({ Snapshot: { ...describeSnapshot(redshift, found.right), Status: 'deleted' } })
      },
    },
  }
}
