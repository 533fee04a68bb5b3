import type { ServiceDefinition } from '@hsmlab/aws-kit'
import type { CloudTrailEnv, RunningCloudTrail } from './open-cloudtrail.ts'
import { type TrailEvent, trailFacts } from './trails/events.ts'
import { canonicalTrails, evolveTrails } from './trails/evolve.ts'
import { emptyState, type TrailState } from './trails/state.ts'

/** The log with the records of AWS calls. */
export const EVENTS_LOG = 'cloudtrail-events'

type TrailSummary = Readonly<{ trails: ReadonlyArray<Readonly<{ arn: string; bucket: string; isLogging: boolean }>> }>

export type CloudTrailDefinition = ServiceDefinition<
  TrailState,
  TrailEvent,
  CloudTrailEnv,
  RunningCloudTrail,
  'cloudtrail',
  TrailSummary
>

export const CLOUDTRAIL: CloudTrailDefinition = {
  name: 'cloudtrail',
  title: 'CloudTrail',
  facts: trailFacts,
  empty: emptyState,
  evolve: evolveTrails,
  stateVersion: 2,
  canonical: canonicalTrails,
  summary: ({ trails }) => ({
    trails: [...trails.values()]
      .map(({ arn, settings, isLogging }) => ({ arn, bucket: settings.bucket, isLogging }))
      .sort((a, b) => (a.arn < b.arn ? -1 : 1)),
  }),
  dependants: ({ trails }) =>
    [...trails.values()].flatMap(({ arn: name, settings: { kmsKeyArn: keyArn } }) =>
      keyArn === '' ? [] : [{ keyArn, kind: 'trail', name } as const],
    ),
  internalError: { code: 'InternalFailure', status: 500 },
  otherLogs: [EVENTS_LOG],
  load: () => import('./open-cloudtrail.ts'),
}
