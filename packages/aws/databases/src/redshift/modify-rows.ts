import * as E from 'fp-ts/lib/Either.js'
import type { Call, Outcome } from '@hsmlab/aws-front'
import { newest } from '../fleet.ts'
import { modify } from '../lifecycle/modify.ts'
import { newId } from '../lifecycle/new-id.ts'
import { checkCondition } from '../lifecycle/steps.ts'
import { allValid, checkIdentifier, ifGiven, INSTANCE_NAME_MAX, invalidCombination } from '../refusals.ts'
import { askAboutInstance, withInstance } from '../resources/find.ts'
import { echoedIn } from '../resources/settings.ts'
import type { Storage } from '../state/events.ts'
import type { Instance } from '../state/state.ts'
import * as checks from './checks.ts'
import { answerWith } from './cluster-description.ts'
import type { Input, Redshift, Row } from './rows.ts'
import { checkOffered, settingsOf, ECHOED_DEFAULTS } from './settings.ts'

type ModifyRequest = Input<'ModifyCluster'>

const checkAll = (redshift: Redshift, cluster: Instance, request: ModifyRequest): Outcome<void> => {
  const { NodeType: nodeType = cluster.class } = request
  return allValid(
    checkOffered(request),
    checks.checkNodeType(nodeType),
    ifGiven(request.Port, (port) => checks.checkPort(port, nodeType)),
    ifGiven(request.AutomatedSnapshotRetentionPeriod, (days) => checks.checkBackupDays(days, nodeType)),
    ifGiven(request.MasterUserPassword, checks.checkPassword),
    ifGiven(request.NewClusterIdentifier, (name) => checkIdentifier('NewClusterIdentifier', name, INSTANCE_NAME_MAX)),
    checkCondition(redshift, cluster, ['available']),
  )
}

/** The folder and keys to migrate to ("Changing cluster encryption"), or `undefined` if the encryption does not change. */
const targetOf = async (
  redshift: Redshift,
  cluster: Instance,
  request: ModifyRequest,
  call: Call,
): Promise<Outcome<Storage | undefined>> => {
  const { seal, createdAt } = cluster
  const { KmsKeyId: keyId, Encrypted: isEncrypted = keyId !== undefined || seal !== undefined } = request
  const files = newId(redshift, 'db-')
  if (!isEncrypted) {
    if (keyId !== undefined) return invalidCombination('KmsKeyId needs Encrypted: without it the cluster is decrypted.')
    return E.right(seal && { files })
  }
  const root = keyId === undefined ? E.right(seal?.keyArn) : await redshift.keys.rootOf(keyId, call)
  if (E.isLeft(root)) return root
  if (seal !== undefined && root.right === seal.keyArn) return E.right(undefined)
  const created = await redshift.keys.make({ keyId: root.right, createdAt }, cluster, call)
  return E.isLeft(created) ? created : E.right({ files, seal: created.right.seal })
}

/** All changes apply immediately. Changing or removing the root key migrates the files, and the cluster is `resizing` meanwhile. */
export const modifyCluster = (redshift: Redshift): Row<'ModifyCluster'> => ({
  asks: ({ ClusterIdentifier: name }, call) => [askAboutInstance(redshift, 'ModifyCluster', call, name)],
  hides: ['MasterUserPassword'],
  about: ({ ClusterIdentifier: cluster }) => ({ cluster }),
  run: (input, call) =>
    withInstance(redshift, call, input.ClusterIdentifier, async (cluster) => {
      const validated = checkAll(redshift, cluster, input)
      if (E.isLeft(validated)) return validated
      const nodes = checks.checkNodes(input.ClusterType, input.NumberOfNodes, settingsOf(cluster).NumberOfNodes)
      if (E.isLeft(nodes)) return nodes
      const found = await targetOf(redshift, cluster, input, call)
      if (E.isLeft(found)) return found
      const target = found.right
      const { NodeType: nodeType, AutomatedSnapshotRetentionPeriod: backupDays } = input
      const modified = await modify(redshift, cluster, {
        from: ['available'],
        settings: {
          shown: { ...echoedIn(ECHOED_DEFAULTS, input), NumberOfNodes: nodes.right },
          ...(nodeType && { class: nodeType }),
          ...(backupDays !== undefined && { backupDays }),
        },
        name: input.NewClusterIdentifier,
        port: input.Port,
        password: input.MasterUserPassword,
        target,
      })
      // After a failed write the migration may still proceed, and then it needs its grant.
      if (
        E.isLeft(modified) &&
        target?.seal !== undefined &&
        newest(redshift, cluster)?.target?.files !== target.files
      ) {
        await redshift.keys.release(target.seal, cluster)
      }
      return answerWith(redshift, modified)
    }),
})
