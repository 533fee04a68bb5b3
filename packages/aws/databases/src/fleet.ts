import * as E from 'fp-ts/lib/Either.js'
import type { CallService, Outcome } from '@hsmlab/aws-front'
import { decisions, type ServiceLog } from '@hsmlab/aws-kit'
import type { SealedSecrets } from '@hsmlab/event-store'
import type { DatabaseEngine, HasClock, HasLogger, HasRandom, Strictness } from '@hsmlab/ports'
import type { FileKeys } from './keys/file-keys.ts'
import type { Servers } from './lifecycle/servers.ts'
import type { ServiceRules } from './service-rules.ts'
import type { DatabaseEvent } from './state/events.ts'
import type { DatabasesState, Instance } from './state/state.ts'

/** How long a key may be unusable before its database server is stopped, in milliseconds. */
export type KeyTimeouts = Readonly<{
  /** KMS refuses the key: the key is disabled, or its key store is disconnected. */
  refused: number
  /** KMS gets no response for the key, for example because no HSM is reachable. */
  silent: number
}>

/** The instances of one service and the dependencies of its operations. RDS and Redshift differ only in `rules` and `keys`. */
export type Fleet<Keys extends FileKeys = FileKeys> = Readonly<{
  rules: ServiceRules
  keys: Keys
  env: HasClock & HasRandom & HasLogger
  log: ServiceLog<DatabasesState, DatabaseEvent>
  databases: DatabaseEngine
  servers: Servers
  secrets: SealedSecrets
  /** Addresses that are reserved for an instance, but not yet written to the log. */
  addresses: Set<string>
  keyTimeouts: KeyTimeouts
  callService: CallService
  strictness: Strictness
  /** The Region's time in microseconds. */
  now: () => number
}>

type HasLog = Pick<Fleet, 'log'>

const logged = decisions<DatabasesState, DatabaseEvent>()

export const { settled } = logged

/** Decides synchronously on the latest state, and resolves when the events are durable. */
export const change = (
  fleet: HasLog,
  decide: (state: DatabasesState) => Outcome<ReadonlyArray<DatabaseEvent>>,
): Promise<Outcome<void>> =>
  logged.change(fleet, (state) => {
    const events = decide(state)
    return E.isLeft(events) ? events : logged.decided(events.right, undefined)
  })

export const record = (fleet: HasLog, ...events: ReadonlyArray<DatabaseEvent>): Promise<Outcome<void>> =>
  change(fleet, () => E.right(events))

/** The instances of this service, in all accounts and Regions. */
export const instancesOf = ({ log, rules }: Fleet): ReadonlyArray<Instance> =>
  [...log.state().instances.values()].filter(({ service }) => service === rules.name)

/** The latest state of an instance, or `undefined` if it was deleted. */
export const newest = ({ log }: HasLog, { resourceId }: Pick<Instance, 'resourceId'>): Instance | undefined =>
  [...log.state().instances.values()].find((each) => each.resourceId === resourceId)
