import * as E from 'fp-ts/lib/Either.js'
import { type Outcome, refuse } from '@hsmlab/aws-front'
import type { Rotation } from '../keys/redshift-keys.ts'
import { restart } from '../lifecycle/bring-up.ts'
import { begin, checkCondition } from '../lifecycle/steps.ts'
import { snapshotsIn } from '../resources/find.ts'
import type { DatabaseEvent } from '../state/events.ts'
import type { Instance } from '../state/state.ts'
import type { Redshift } from './rows.ts'

const eventsOf = (
  redshift: Redshift,
  cluster: Instance,
  { seal, ofSnapshot }: Rotation,
): ReadonlyArray<DatabaseEvent> => [
  { type: 'KeysRotated', arn: cluster.arn, seal },
  ...snapshotsIn(redshift, cluster).flatMap(({ arn, resourceId, seal: own }): ReadonlyArray<DatabaseEvent> => {
    const moved = resourceId === cluster.resourceId && own !== undefined ? ofSnapshot(own) : undefined
    return moved === undefined ? [] : [{ type: 'KeysRotated', arn, seal: moved }]
  }),
]

/**
 * Gives the cluster and its snapshots a new cluster key, and the cluster a new database key, in one write. Its server restarts:
 * "the cluster is momentarily unavailable" ("Encryption key rotation").
 */
export const rotateKeys = async (redshift: Redshift, cluster: Instance): Promise<Outcome<Instance>> => {
  const ready = checkCondition(redshift, cluster, ['available'])
  if (E.isLeft(ready)) return ready
  if (cluster.seal === undefined) {
    return refuse(
      'UnsupportedOperation',
      `The cluster ${cluster.identifier} is not encrypted, so it has no keys. ModifyCluster encrypts it.`,
    )
  }
  const rotation = await redshift.keys.rotate(cluster.seal, cluster)
  if (E.isLeft(rotation)) return rotation
  return begin(redshift, cluster, {
    from: ['available'],
    phase: 'rotating-keys',
    events: (now) => E.right(eventsOf(redshift, now, rotation.right)),
    run: (now) => restart(redshift, now, rotation.right.fileKey),
  })
}
