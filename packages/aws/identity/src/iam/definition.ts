import { canonicalText, type ServiceDefinition, sortedEntries } from '@hsmlab/aws-kit'
import type { IamEnv, RunningIam } from './open-iam.ts'
import { type IamEvent, iamFacts } from './state/events.ts'
import { evolveIam } from './state/evolve.ts'
import { emptyState, type Entity, type EntityName, type IamState } from './state/state.ts'

/** `policies` has the names of inline and attached policies. */
type EntitySummary = EntityName &
  Readonly<{ path: string; policies: ReadonlyArray<string>; accessKeyIds: ReadonlyArray<string> }>
type IamSummary = Readonly<{ entities: ReadonlyArray<EntitySummary> }>

const entitiesIn = ({ entities }: IamState): ReadonlyArray<Entity> =>
  sortedEntries(entities).flatMap(([, scope]) => sortedEntries(scope).map(([, entity]) => entity))

export type IamDefinition = ServiceDefinition<IamState, IamEvent, IamEnv, RunningIam, 'iam', IamSummary>

export const IAM: IamDefinition = {
  name: 'iam',
  title: 'IAM',
  facts: iamFacts,
  empty: emptyState,
  evolve: evolveIam,
  stateVersion: 1,
  canonical: (state) => canonicalText({ entities: entitiesIn(state) }),
  summary: (state) => ({
    entities: entitiesIn(state).map(({ account, kind, path, name, inline, attached, keys }) => ({
      account,
      kind,
      path,
      name,
      policies: [...inline.map((policy) => policy.name), ...attached],
      accessKeyIds: keys.map(({ accessKeyId }) => accessKeyId),
    })),
  }),
  internalError: { code: 'ServiceFailure', status: 500 },
  load: () => import('./open-iam.ts'),
}
