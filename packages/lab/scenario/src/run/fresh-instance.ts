import * as E from 'fp-ts/lib/Either.js'
import { withoutNatsCredentials } from '@hsmlab/adapter-nats/testing'
import { homeRegionAt } from '@hsmlab/adapter-node/local'
import { DEFAULT_LIMITS } from '@hsmlab/domain/cluster'
import { withHosts, type PrivateOptions } from '@hsmlab/instance'
import type { Problem } from '@hsmlab/operator-api'
import { exploreStepOf } from '../file/recipe.ts'
import type { Scenario } from '../file/scenario.ts'
import { wantsStrict } from '../file/uses.ts'
import type { RunningInstance } from '../ports/instance.ts'
import { type NatsServers, startNatsServers } from './nats-servers.ts'
import type { SearchPort, SetupResult } from './search-port.ts'

/** Parses arguments of `hsmlab up`. `hasCopies`: ports and folders of the settings file are ignored. Left: they are invalid. */
export type ParseUpArguments = (
  args: ReadonlyArray<string>,
  hasCopies: boolean,
) => Promise<E.Either<Problem, PrivateOptions>>

type InstanceCallback<A> = (
  dataDirectory: string,
  around: (instance: RunningInstance) => RunningInstance,
) => Promise<E.Either<Problem, A>>

/** AWS raises its quota of HSMs on request. The scenario's own options come later, and can override this. */
export const quotaArguments = ({ setup: { hsms = 0 } = {} }: Pick<Scenario, 'setup'>): ReadonlyArray<string> =>
  hsms > DEFAULT_LIMITS.hsmsPerRegion ? [`--hsm-quota=${hsms}`] : []

const upArguments = (scenario: Scenario, nats: NatsServers | undefined): ReadonlyArray<string> => [
  ...quotaArguments(scenario),
  ...(scenario.setup?.options ?? []),
  ...(scenario.setup?.product === 'empty' ? ['--empty'] : []),
  ...(wantsStrict(scenario) ? ['--strict'] : []),
  ...(scenario.strict === false && scenario.setup?.options?.includes('--strict') !== true ? ['--no-strict'] : []),
  ...(nats?.args ?? []),
  '--port=0',
]

/**
 * Starts the instance that a scenario needs, with NATS servers if it requires them.
 * Calls `use`, and then removes everything. `setup` replaces the fixtures and the saved state of the options.
 */
export const withFreshInstance = async <A>(
  scenario: Scenario,
  setup: SetupResult | undefined,
  { parseUpArguments, search }: Readonly<{ search: SearchPort; parseUpArguments: ParseUpArguments }>,
  use: InstanceCallback<A>,
): Promise<E.Either<Problem, A>> => {
  const servers = scenario.requires === 'nats' ? await startNatsServers() : E.right(undefined)
  if (E.isLeft(servers)) return servers
  const nats = servers.right
  try {
    return await withHosts(async (open) => {
      const host = open(nats && withoutNatsCredentials())
      const options = await parseUpArguments(upArguments(scenario, nats), exploreStepOf(scenario) !== undefined)
      if (E.isLeft(options)) return options
      const started = await host.start({
        ...options.right,
        ...(setup?.stateFile !== undefined && { stateFile: setup.stateFile, fixturesFile: undefined }),
      })
      if (E.isLeft(started)) return started
      const restored = await setup?.restoreFiles(host.dataDirectory)
      if (restored !== undefined && E.isLeft(restored)) return restored
      const explore = search.exploreStepOn(host.dataDirectory, options.right)
      const region = await homeRegionAt(host.dataDirectory)
      if (E.isLeft(region)) return region
      return use(host.dataDirectory, (instance) => nats?.around(instance, region.right) ?? { ...instance, explore })
    })
  } finally {
    await nats?.stop()
  }
}
