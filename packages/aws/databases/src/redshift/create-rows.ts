import * as E from 'fp-ts/lib/Either.js'
import { creationAsks } from '@hsmlab/aws-kit'
import { launch } from '../lifecycle/launch.ts'
import { allValid, checkIdentifier, ifGiven, INSTANCE_NAME_MAX, invalidValue, VALID } from '../refusals.ts'
import { askAboutInstance, namedGroup } from '../resources/find.ts'
import { echoedIn } from '../resources/settings.ts'
import { readTags } from '../resources/tags.ts'
import * as checks from './checks.ts'
import { answerWith } from './cluster-description.ts'
import type { Redshift, Row } from './rows.ts'
import { checkOffered, ECHOED_DEFAULTS } from './settings.ts'

const USUAL_DATABASE = 'dev'

export const createCluster = (redshift: Redshift): Row<'CreateCluster'> => ({
  asks: ({ ClusterIdentifier: name, Tags }, call) =>
    creationAsks(askAboutInstance(redshift, 'CreateCluster', call, name), 'redshift:CreateTags', Tags),
  hides: ['MasterUserPassword'],
  about: ({ ClusterIdentifier: cluster }) => ({ cluster }),
  run: async (input, call) => {
    const place = call.caller.accountRegion
    const { ClusterIdentifier: name, NodeType: nodeType, Port: port, DBName: database = USUAL_DATABASE } = input
    const { AutomatedSnapshotRetentionPeriod: backupDays = checks.USUAL_BACKUP_DAYS } = input
    const validated = allValid(
      checkOffered(input),
      checkIdentifier('ClusterIdentifier', name, INSTANCE_NAME_MAX),
      checks.checkNodeType(nodeType),
      checks.checkUser(input.MasterUsername),
      checks.checkDatabase(database),
      checks.checkBackupDays(backupDays, nodeType),
      ifGiven(port, (given) => checks.checkPort(given, nodeType)),
      input.Encrypted === false
        ? invalidValue(
            'New clusters are encrypted. Leave Encrypted out; ModifyCluster can decrypt the cluster afterwards.',
          )
        : VALID,
    )
    if (E.isLeft(validated)) return validated
    const nodes = checks.checkNodes(input.ClusterType, input.NumberOfNodes, ECHOED_DEFAULTS.NumberOfNodes)
    if (E.isLeft(nodes)) return nodes
    const password = checks.checkPassword(input.MasterUserPassword)
    if (E.isLeft(password)) return password
    const tags = readTags(redshift, input.Tags)
    if (E.isLeft(tags)) return tags
    const group = namedGroup(redshift, place, input.ClusterSubnetGroupName)
    if (E.isLeft(group)) return group
    const version = await redshift.databases.findVersion(undefined)
    if (E.isLeft(version)) return invalidValue(version.left.message)

    const launched = await launch(redshift, place, {
      wanted: {
        identifier: name.toLowerCase(),
        class: nodeType,
        version: version.right,
        masterUser: input.MasterUsername,
        database,
        backupDays,
        tags: tags.right,
        shown: { ...echoedIn(ECHOED_DEFAULTS, input), NumberOfNodes: nodes.right },
        ...group.right,
      },
      port,
      from: { password: password.right },
      key: (owner) => redshift.keys.make({ keyId: input.KmsKeyId, createdAt: redshift.now() }, owner, call),
    })
    return answerWith(redshift, launched)
  },
})
