import { canonicalText, type ServiceDefinition } from '@hsmlab/aws-kit'
import { type AlarmEvent, alarmFacts, type AlarmState } from './alarms/events.ts'
import { type AlarmsState, emptyState, evolve } from './alarms/state.ts'
import type { CloudWatchEnv, RunningCloudWatch } from './open-cloudwatch.ts'

type Summary = Readonly<{ alarms: ReadonlyArray<Readonly<{ arn: string; name: string; state: AlarmState }>> }>

export type CloudWatchDefinition = ServiceDefinition<
  AlarmsState,
  AlarmEvent,
  CloudWatchEnv,
  RunningCloudWatch,
  'cloudwatch',
  Summary
>

export const CLOUDWATCH: CloudWatchDefinition = {
  name: 'cloudwatch',
  title: 'CloudWatch',
  facts: alarmFacts,
  empty: emptyState,
  evolve,
  stateVersion: 2,
  // The details of a change only repeat an earlier state of its alarm.
  canonical: ({ alarms, changes }) =>
    canonicalText({
      alarms: alarms.valuesArray(),
      changes: changes.valuesArray().map(({ details: _details, ...change }) => change),
    }),
  summary: ({ alarms }) => ({
    alarms: alarms.valuesArray().map(({ arn, settings, state }) => ({ arn, name: settings.AlarmName, state })),
  }),
  internalError: { code: 'InternalServiceError', status: 500 },
  load: () => import('./open-cloudwatch.ts'),
}
