import * as E from 'fp-ts/lib/Either.js'
import type { Call } from '@hsmlab/aws-front'
import { type Launch, launch } from '../lifecycle/launch.ts'
import { allValid, checkIdentifier, ifGiven, INSTANCE_NAME_MAX, invalidCombination } from '../refusals.ts'
import { askAboutInstance, askAboutSnapshot, findCompleteSnapshot, namedGroup } from '../resources/find.ts'
import { echoedIn } from '../resources/settings.ts'
import type { Snapshot } from '../state/state.ts'
import * as checks from './checks.ts'
import { answerWith } from './cluster-description.ts'
import type { Input, Redshift, Row } from './rows.ts'
import { checkOffered, settingsOf, ECHOED_DEFAULTS } from './settings.ts'

const OPERATION = 'RestoreFromClusterSnapshot'

/** The cluster gets a cluster key and a database key of its own. The blocks of an encrypted snapshot keep their key. */
const keyFor = (
  { keys, now }: Redshift,
  { seal }: Snapshot,
  input: Input<typeof OPERATION>,
  call: Call,
): Launch['key'] => {
  const { KmsKeyId: keyId = seal?.keyArn } = input
  if (keyId === undefined && input.Encrypted !== true) return undefined
  return async (owner) => {
    const blockKey = seal === undefined ? E.right(undefined) : await keys.openFor(seal, call)
    return E.isLeft(blockKey) ? blockKey : keys.make({ keyId, createdAt: now(), blockKey: blockKey.right }, owner, call)
  }
}

/** The new cluster has the rows and the logins of the snapshot, and its root key unless the request names another one. */
export const restoreCluster = (redshift: Redshift): Row<typeof OPERATION> => ({
  asks: ({ ClusterIdentifier: name, SnapshotIdentifier, SnapshotArn }, call) => [
    askAboutInstance(redshift, OPERATION, call, name),
    askAboutSnapshot(redshift, OPERATION, call, SnapshotIdentifier ?? SnapshotArn),
  ],
  about: ({ ClusterIdentifier: cluster }) => ({ cluster }),
  run: async (input, call) => {
    const place = call.caller.accountRegion
    const { ClusterIdentifier: name, Port: port, SnapshotIdentifier, SnapshotArn } = input
    const [snapshotName, second] = [SnapshotIdentifier, SnapshotArn].filter((given) => given !== undefined)
    if (snapshotName === undefined || second !== undefined)
      return invalidCombination('Give either SnapshotIdentifier or SnapshotArn.')
    // Snapshots are not shared between accounts.
    if ((input.OwnerAccount ?? place.account) !== place.account)
      return redshift.rules.refusals.noSuchSnapshot(snapshotName)
    const found = findCompleteSnapshot(redshift, place, snapshotName)
    if (E.isLeft(found)) return found
    const snapshot = found.right
    const { version, masterUser, database } = snapshot
    const {
      NodeType: nodeType = snapshot.class,
      AutomatedSnapshotRetentionPeriod: backupDays = checks.USUAL_BACKUP_DAYS,
    } = input
    const validated = allValid(
      checkOffered(input),
      checkIdentifier('ClusterIdentifier', name, INSTANCE_NAME_MAX),
      checks.checkNodeType(nodeType),
      checks.checkNodes(undefined, input.NumberOfNodes, settingsOf(snapshot).NumberOfNodes),
      checks.checkBackupDays(backupDays, nodeType),
      ifGiven(port, (given) => checks.checkPort(given, nodeType)),
    )
    if (E.isLeft(validated)) return validated
    const group = namedGroup(redshift, place, input.ClusterSubnetGroupName)
    if (E.isLeft(group)) return group

    const launched = await launch(redshift, place, {
      wanted: {
        identifier: name.toLowerCase(),
        class: nodeType,
        version,
        masterUser,
        backupDays,
        tags: [],
        shown: { ...snapshot.shown, ...echoedIn(ECHOED_DEFAULTS, input) },
        ...(database && { database }),
        ...group.right,
      },
      port,
      from: snapshot,
      key: keyFor(redshift, snapshot, input, call),
    })
    return answerWith(redshift, launched)
  },
})
