import * as E from 'fp-ts/lib/Either.js'
import { type ClusterId, ClusterIdCodec } from '@hsmlab/domain'
import type { CliCommand, CommandContext, CommandResult } from '../command.ts'
import type { CliArguments, CliOption } from '../../syntax/syntax.ts'
import { decodedOf } from '../../syntax/given.ts'
import { keySummary, keyView } from '../key/view.ts'
import { FILTER, ROLE, USERNAME } from '../options.ts'
import { ask } from './ask.ts'
import { findKeys, refuseOnKey, selectKey } from './select-key.ts'
import { userArguments } from './user-arguments.ts'
import { userView } from './user-view.ts'

const CLUSTERS: ReadonlyArray<CliOption> = [
  { name: 'source-cluster-id', value: 'SOURCE_CLUSTER_ID', summary: 'Cluster to replicate from', required: true },
  {
    name: 'destination-cluster-id',
    value: 'DESTINATION_CLUSTER_ID',
    summary: 'Cluster to replicate to: a clone of the source cluster',
    required: true,
  },
]

/** The id of the destination cluster, and the contexts of both clusters. */
const clustersOf = (
  { on }: CommandContext,
  args: CliArguments,
): E.Either<string, Readonly<{ destinationClusterId: ClusterId; source: CommandContext; there: CommandContext }>> => {
  const rule = 'cluster- and 11 to 16 letters and digits'
  const source = decodedOf(args, 'source-cluster-id', ClusterIdCodec, rule)
  if (E.isLeft(source)) return source
  const destination = decodedOf(args, 'destination-cluster-id', ClusterIdCodec, rule)
  if (E.isLeft(destination)) return destination
  return E.right({
    destinationClusterId: destination.right,
    source: on(source.right),
    there: on(destination.right),
  })
}

const replicateKey = async (context: CommandContext, args: CliArguments): Promise<CommandResult> => {
  const clusters = clustersOf(context, args)
  if (E.isLeft(clusters)) return clusters
  const { destinationClusterId, source, there } = clusters.right
  const purpose = { operation: 'replicate' } as const
  const selected = await selectKey(source, args, purpose)
  if (E.isLeft(selected)) return selected
  if (selected.right.coverage !== 'full') {
    return refuseOnKey(source, args, purpose, 'The selected key is not synchronized throughout the cluster')
  }
  const { handle } = selected.right.key
  const done = await ask(source, 'replicateKey', { handle, destinationClusterId })
  if (E.isLeft(done)) return done
  const found = await findKeys(there, { handle }, 0, 1)
  if (E.isLeft(found)) return found
  const [key = selected.right] = found.right.keys
  // An admin cannot read the attributes of a secret or private key.
  const view = key.key.attributes.CKA_CLASS === undefined ? keySummary : keyView
  return E.right({ key: view(key), message: 'Successfully replicated key' })
}

const replicateUser = async (context: CommandContext, args: CliArguments): Promise<CommandResult> => {
  const user = userArguments(args)
  if (E.isLeft(user)) return user
  const clusters = clustersOf(context, args)
  if (E.isLeft(clusters)) return clusters
  const { destinationClusterId, source, there } = clusters.right
  const { username, role } = user.right
  const known = await ask(source, 'listUsers', {})
  if (E.isLeft(known)) return known
  const here = known.right.users.find((other) => other.username === username)
  if (here !== undefined && [here.role, here.locked, here.mfa, here.coverage].includes('inconsistent')) {
    return E.left('Specified user is inconsistent across the cluster')
  }
  const done = await ask(source, 'replicateUser', { username, role, destinationClusterId })
  if (E.isLeft(done)) return done
  const listed = await ask(there, 'listUsers', {})
  if (E.isLeft(listed)) return listed
  const replica = listed.right.users.find((other) => other.username === username)
  return E.right({
    ...(replica === undefined ? {} : { user: userView(replica) }),
    message: 'Successfully replicated user',
  })
}

export const replicateCommands: ReadonlyArray<CliCommand> = [
  {
    path: ['key', 'replicate'],
    summary: 'Replicate a key to a clone of its cluster',
    needsLogin: true,
    options: [FILTER, ...CLUSTERS],
    run: replicateKey,
  },
  {
    path: ['user', 'replicate'],
    summary: 'Replicate a user to a clone of their cluster',
    needsLogin: true,
    options: [USERNAME, ROLE, ...CLUSTERS],
    run: replicateUser,
  },
]
