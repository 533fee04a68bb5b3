import type { ServiceDefinition } from '@hsmlab/aws-kit'
import { s3EndingBy } from './lifecycle/endings.ts'
import type { RunningS3, S3Env } from './open-s3.ts'
import { canonicalS3 } from './state/canonical.ts'
import { s3Dependants } from './state/dependants.ts'
import { type S3Event, s3Facts } from './state/events.ts'
import { evolveS3 } from './state/evolve.ts'
import { emptyState, type S3State } from './state/state.ts'

type S3Summary = Readonly<{
  buckets: ReadonlyArray<Readonly<Record<'name' | 'owner' | 'region', string>> & Readonly<{ keys: number }>>
}>

export type S3Definition = ServiceDefinition<S3State, S3Event, S3Env, RunningS3, 's3', S3Summary>

export const S3: S3Definition = {
  name: 's3',
  title: 'S3',
  facts: s3Facts,
  empty: emptyState,
  evolve: evolveS3,
  stateVersion: 3,
  canonical: canonicalS3,
  summary: ({ buckets }) => ({
    buckets: [...buckets.values()]
      .map(({ name, owner, region, objects }) => ({ name, owner, region, keys: objects.size }))
      .sort((a, b) => (a.name < b.name ? -1 : 1)),
  }),
  dependants: s3Dependants,
  endingBy: s3EndingBy,
  internalError: { code: 'InternalError', status: 500 },
  makesRoom: ({ type }) => ['VersionDeleted', 'UploadAborted', 'BucketDeleted'].includes(type),
  filesFolder: 'objects',
  load: () => import('./open-s3.ts'),
  onDemandApis: ['S3', 'S3 Control'],
}
