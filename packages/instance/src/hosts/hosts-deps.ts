import * as E from 'fp-ts/lib/Either.js'
import { systemReason } from '@hsmlab/adapter-node/local'
import type { CallResult, OperatorAddress, ServiceCredentials } from '@hsmlab/operator-api'
import type { Logger } from '@hsmlab/ports'
import type { Instance } from '../data-folder/instance-folder.ts'
import { credentialsOf, type ServiceSettings } from '../link/credentials.ts'
import type { Links } from '../link/hub.ts'
import { hashOf, type Roster } from '../link/roster.ts'
import type { Service } from '../services/service.ts'
import type { Ledger } from '../watermarks/ledger.ts'
import { refuse } from './refusals.ts'

/** The dependencies for managing services on other hosts. */
export type HostsDeps = Readonly<{
  instance: Instance
  logger: Logger
  version: string
  roster: () => Roster
  /** Stores the roster. Rejects with the system's error, and then leaves the roster unchanged. */
  keep: (roster: Roster) => Promise<void>
  /** Runs changes of the roster one after another. */
  inTurn: <A>(work: () => Promise<A>) => Promise<A>
  /** Announces that a service has another address. `keep` does so for changes of the roster. */
  notify: () => void
  ledger: Ledger
  /** Titles of services that have volumes of their own. */
  inContainers?: ReadonlyArray<string>
  links: () => Links
  /** Where other hosts reach the operator. */
  operator: () => OperatorAddress
  /** The settings of a service that apply on every host. */
  settings: (service: Service) => Pick<ServiceSettings, 'nats' | 'variables'>
  /** For `hsmlab env` on other hosts. `undefined`: the AWS endpoint does not listen yet. */
  shell: (roster: Roster) => ServiceSettings['shell']
  /** Stops and starts a service's process on this host. Missing if the services are containers. */
  home?: Readonly<{ stop: (service: Service) => Promise<void>; start: (service: Service) => Promise<void> }> | undefined
}>

export const changeRoster = async (
  { keep, roster, instance }: HostsDeps,
  change: (before: Roster) => Partial<Roster>,
): CallResult<void> => {
  try {
    return E.right(await keep({ ...roster(), ...change(roster()) }))
  } catch (cause) {
    return refuse('RosterNotWritten', `The operator cannot write to ${instance.paths.keys}: ${systemReason(cause)}.`)
  }
}

/** The digest excludes the values that only `hsmlab env` prints, so that changing them restarts no service. */
export const credentialsFor = (
  deps: HostsDeps,
  service: Service,
  title: string,
  secret: string,
): ServiceCredentials => {
  const shell = deps.shell(deps.roster())
  const own = credentialsOf(deps.instance, service, {
    title,
    secret,
    operator: deps.operator(),
    ...deps.settings(service),
  })
  return { ...own, ...(shell && { shell }), digest: hashOf(JSON.stringify([own, deps.version])) }
}
