import * as E from 'fp-ts/lib/Either.js'
import type { ClusterMode } from '@hsmlab/domain/cluster'
import type { ServiceApis } from '@hsmlab/operator'
import type { Fixtures } from './fixtures/fixtures-file.ts'
import { makeFixtures } from './fixtures/make-fixtures.ts'
import { makeReadyMade, type ReadyMade, type ReadyMadeDeps } from './ready-made/make-ready-made.ts'
import type { StartFailure } from './start-failure.ts'
import type { ClientSwitches } from './switches/client-switches.ts'
import { writeSwitches } from './switches/write-switches.ts'

/** What a product is to have when it is ready. */
export type SetUp = Readonly<{
  /** Without the ready-made cluster. */
  empty: boolean
  /** Of the ready-made cluster. Without it a new one is in FIPS mode, and an existing one is taken as it is. */
  mode?: ClusterMode | undefined
  switches?: ClientSwitches | undefined
  /** Users, keys and buckets that are to be there. */
  fixtures?: Fixtures | undefined
}>

/** Gives a product whose services run its cluster, its clients' settings and its fixtures. */
export const setUp = async (
  { empty, mode, switches, fixtures }: SetUp,
  deps: ReadyMadeDeps,
  apis: ServiceApis,
): Promise<E.Either<StartFailure, ReadyMade | undefined>> => {
  const made = empty ? E.right(undefined) : await makeReadyMade(deps, mode)
  if (E.isLeft(made)) return made
  const switched = await writeSwitches(deps.dataDirectory, switches)
  if (E.isLeft(switched)) return switched
  const fixed = await makeFixtures(fixtures, { clientSocket: deps.clientSocket, apis, isEmpty: empty })
  return E.isLeft(fixed) ? fixed : made
}
