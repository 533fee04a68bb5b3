import * as E from 'fp-ts/lib/Either.js'
import type { ClusterMode } from '@hsmlab/domain/cluster'
import type { ServiceApis } from '@hsmlab/operator-api'
import type { Fixtures } from './fixtures/fixtures-file.ts'
import { makeFixtures } from './fixtures/make-fixtures.ts'
import { makeReadyMade, type ReadyMade, type ReadyMadeDeps } from './ready-made/make-ready-made.ts'
import type { StartFailure } from './start-failure.ts'
import type { ClientSwitches } from './switches/client-switches.ts'
import { writeSwitches } from './switches/write-switches.ts'

/** The resources that an instance must have when it is ready. */
export type SetUp = Readonly<{
  /** Skips the ready-made cluster. */
  empty: boolean
  /** The mode of the ready-made cluster. Without it a new cluster uses FIPS mode, and an existing cluster is accepted in any mode. */
  mode?: ClusterMode | undefined
  hsms?: ReadyMadeDeps['hsms']
  switches?: ClientSwitches | undefined
  /** Users, keys and buckets to create. */
  fixtures?: Fixtures | undefined
}>

/** Creates the cluster, the clients' settings and the fixtures, after the services have started. */
export const setUp = async (
  { empty, mode, hsms, switches, fixtures }: SetUp,
  deps: ReadyMadeDeps,
  apis: ServiceApis,
): Promise<E.Either<StartFailure, ReadyMade | undefined>> => {
  // A request that fails is repeated with the next poll of the cluster.
  const hurry: ReadyMadeDeps['hurry'] = (clusterId) => apis.controller.hurry({ clusterId })
  const created = empty ? E.right(undefined) : await makeReadyMade({ ...deps, hurry, hsms }, mode)
  if (E.isLeft(created)) return created
  const switched = await writeSwitches(deps.dataDirectory, switches)
  if (E.isLeft(switched)) return switched
  const fixed = await makeFixtures(fixtures, { clientSocket: deps.clientSocket, apis, isEmpty: empty })
  return E.isLeft(fixed) ? fixed : created
}
