import { RDS_RULES } from './rds/rules.ts'
import { REDSHIFT_RULES } from './redshift/rules.ts'
import type { ServiceName } from './state/events.ts'
import type { DatabasesState, Instance, Snapshot } from './state/state.ts'

type DatabaseSummary = Readonly<{
  service: ServiceName
  identifier: string
  region: string
  status: string
  keyArn?: string
}>

/** Instances and snapshots, with the status names of their services. Without `keyArn` the files are not encrypted. */
export type DatabasesSummary = Readonly<{
  /** `version` is the PostgreSQL version. */
  instances: ReadonlyArray<DatabaseSummary & Readonly<{ version: string }>>
  snapshots: ReadonlyArray<DatabaseSummary & Readonly<{ instance: string }>>
}>

const RULES = { rds: RDS_RULES, redshift: REDSHIFT_RULES }

const named = ({ service, identifier, region, seal }: Instance | Snapshot, status: string): DatabaseSummary => ({
  service,
  identifier,
  region,
  status,
  ...(seal && { keyArn: seal.keyArn }),
})

/** The summary that `hsmlab replay` prints. */
export const summaryOf = ({ instances, snapshots }: DatabasesState): DatabasesSummary => ({
  instances: [...instances.values()].map((each) => ({
    ...named(each, RULES[each.service].statusNames[each.status]),
    version: each.version,
  })),
  snapshots: [...snapshots.values()].map((each) => ({ ...named(each, each.status), instance: each.instance })),
})
