import * as E from 'fp-ts/lib/Either.js'
import type { Operation, Outcome } from '@hsmlab/aws-front'
import { settled } from '../fleet.ts'
import { reboot, start, stop } from '../lifecycle/power.ts'
import { remove } from '../lifecycle/remove.ts'
import { invalidCombination } from '../refusals.ts'
import { askAboutInstance, askAboutSnapshot, instancesIn, oneOrAll, withInstance } from '../resources/find.ts'
import { recordsPage } from '../resources/page.ts'
import type { Instance } from '../state/state.ts'
import { answerWith, describeCluster } from './cluster-description.ts'
import type { DeleteClusterResult } from './model.ts'
import { rotateKeys } from './rotate-keys.ts'
import type { Input, Redshift, Rows } from './rows.ts'
import { settingsOf } from './settings.ts'
import { wantedSnapshot } from './snapshot-rows.ts'
import { hasWantedTag } from './tag-rows.ts'

type OnCluster = 'DeleteCluster' | 'PauseCluster' | 'RebootCluster' | 'ResumeCluster' | 'RotateEncryptionKey'

const deleteCluster = async (
  redshift: Redshift,
  cluster: Instance,
  input: Input<'DeleteCluster'>,
): Promise<Outcome<Instance>> => {
  const { FinalClusterSnapshotIdentifier: name, SkipFinalClusterSnapshot: skips = false } = input
  if (skips === (name !== undefined)) {
    return invalidCombination(
      skips
        ? 'FinalClusterSnapshotIdentifier cannot be specified when SkipFinalClusterSnapshot is enabled.'
        : 'FinalClusterSnapshotIdentifier is required unless SkipFinalClusterSnapshot is specified.',
    )
  }
  if (name === undefined) return remove(redshift, cluster)
  const { FinalClusterSnapshotRetentionPeriod: days = settingsOf(cluster).ManualSnapshotRetentionPeriod } = input
  const last = wantedSnapshot('FinalClusterSnapshotIdentifier', name, days, [])
  return E.isLeft(last) ? last : remove(redshift, cluster, last.right)
}

/** Operations on existing clusters, except ModifyCluster. */
export const clusterRows = (redshift: Redshift): Rows<OnCluster | 'DescribeClusters' | 'DescribeLoggingStatus'> => {
  const row = <Name extends OnCluster>(
    operation: Name,
    run: (cluster: Instance, input: Input<Name>) => Promise<Outcome<Instance>>,
  ): Operation<Input<Name>, DeleteClusterResult> => ({
    asks: ({ ClusterIdentifier: name }, call) => [askAboutInstance(redshift, operation, call, name)],
    about: ({ ClusterIdentifier: cluster }) => ({ cluster }),
    run: (input, call) =>
      withInstance(redshift, call, input.ClusterIdentifier, async (cluster) =>
        answerWith(redshift, await run(cluster, input)),
      ),
  })
  return {
    DeleteCluster: {
      ...row('DeleteCluster', (cluster, input) => deleteCluster(redshift, cluster, input)),
      asks: ({ ClusterIdentifier: name, FinalClusterSnapshotIdentifier: snapshot }, call) => [
        askAboutInstance(redshift, 'DeleteCluster', call, name),
        ...(snapshot === undefined ? [] : [askAboutSnapshot(redshift, 'CreateClusterSnapshot', call, snapshot, name)]),
      ],
    },
    PauseCluster: row('PauseCluster', (cluster) => stop(redshift, cluster)),
    ResumeCluster: row('ResumeCluster', (cluster) => start(redshift, cluster, ['stopped'])),
    RebootCluster: row('RebootCluster', (cluster) => reboot(redshift, cluster)),
    RotateEncryptionKey: row('RotateEncryptionKey', (cluster) => rotateKeys(redshift, cluster)),
    DescribeClusters: {
      asks: ({ ClusterIdentifier: name }, call) => [askAboutInstance(redshift, 'DescribeClusters', call, name)],
      run: (input, { caller }) => {
        const all = instancesIn(redshift, caller.accountRegion)
        const named = oneOrAll(all, input.ClusterIdentifier, redshift.rules.refusals.noSuchInstance)
        const paged = E.flatMap(named, (found) => recordsPage(found.filter(hasWantedTag(input)), input))
        if (E.isLeft(paged)) return settled(redshift, paged)
        const { page, Marker } = paged.right
        return settled(
          redshift,
          E.right({ Clusters: page.map((cluster) => describeCluster(redshift, cluster)), Marker }),
        )
      },
    },
    // Terraform calls this for every cluster. hsmlab does not support EnableLogging.
    DescribeLoggingStatus: {
      asks: ({ ClusterIdentifier: name }, call) => [askAboutInstance(redshift, 'DescribeLoggingStatus', call, name)],
      run: ({ ClusterIdentifier: name }, call) =>
        withInstance(redshift, call, name, () => E.right({ LoggingEnabled: false })),
    },
  }
}
