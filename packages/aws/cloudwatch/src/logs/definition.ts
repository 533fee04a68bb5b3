import type { RunningService, ServiceDefinition } from '@hsmlab/aws-kit'
import type { LogGroupsEnv } from './open-log-groups.ts'
import { canonicalGroups, evolveGroups, type GroupEvent, groupFacts, type GroupsState, noGroups } from './state.ts'

type GroupsSummary = Readonly<{
  groups: ReadonlyArray<Readonly<{ arn: string; retentionDays?: number; keyArn?: string }>>
}>

export type LogGroupsDefinition = ServiceDefinition<
  GroupsState,
  GroupEvent,
  LogGroupsEnv,
  RunningService,
  'log-groups',
  GroupsSummary
>

/** The log groups that users create, and their settings. The audit sink stores the events of the clusters' groups. */
export const LOG_GROUPS: LogGroupsDefinition = {
  name: 'log-groups',
  title: 'CloudWatch Logs',
  facts: groupFacts,
  empty: noGroups,
  evolve: evolveGroups,
  stateVersion: 1,
  canonical: canonicalGroups,
  summary: ({ groups }) => ({
    groups: groups.valuesArray().map(({ arn, settings: { retentionDays, keyArn } }) => ({
      arn,
      ...(retentionDays > 0 && { retentionDays }),
      ...(keyArn !== '' && { keyArn }),
    })),
  }),
  dependants: ({ groups }) =>
    groups
      .valuesArray()
      .flatMap(({ arn: name, settings: { keyArn } }) =>
        keyArn === '' ? [] : [{ keyArn, kind: 'log group', name } as const],
      ),
  internalError: { code: 'ServiceUnavailableException', status: 500 },
  load: () => import('./open-log-groups.ts'),
  onDemandApis: ['CloudWatch Logs'],
}
