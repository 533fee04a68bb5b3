import type { Dependant, RunningService, ServiceDefinition } from '@hsmlab/aws-kit'
import { databasesEndingBy } from './lifecycle/endings.ts'
import type { DatabasesEnv } from './open-databases.ts'
import { canonicalDatabases } from './state/canonical.ts'
import { type DatabaseEvent, databaseFacts } from './state/events.ts'
import { evolveDatabases } from './state/evolve.ts'
import { type DatabasesState, emptyState } from './state/state.ts'
import { type DatabasesSummary, summaryOf } from './summary.ts'

export type DatabasesDefinition = ServiceDefinition<
  DatabasesState,
  DatabaseEvent,
  DatabasesEnv,
  RunningService,
  'databases',
  DatabasesSummary
>

function* dependants({ instances, snapshots }: DatabasesState): Generator<Dependant> {
  for (const [name, { seal }] of instances) if (seal) yield { keyArn: seal.keyArn, kind: 'database', name }
  for (const [name, { seal }] of snapshots) if (seal) yield { keyArn: seal.keyArn, kind: 'database snapshot', name }
}

/** RDS and Redshift, which share one log. */
export const DATABASES: DatabasesDefinition = {
  name: 'databases',
  title: 'The database service (RDS and Redshift)',
  facts: databaseFacts,
  empty: emptyState,
  evolve: evolveDatabases,
  stateVersion: 1,
  canonical: canonicalDatabases,
  summary: summaryOf,
  dependants,
  endingBy: databasesEndingBy,
  internalError: { code: 'InternalFailure', status: 500 },
  makesRoom: ({ type }) => ['InstanceDeletionStarted', 'InstanceDeleted', 'SnapshotDeleted'].includes(type),
  filesFolder: 'files',
  load: () => import('./open-databases.ts'),
  onDemandApis: ['RDS', 'Redshift'],
}
