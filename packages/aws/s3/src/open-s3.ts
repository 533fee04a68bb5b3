import * as E from 'fp-ts/lib/Either.js'
import type { Outcome, ServiceModel } from '@hsmlab/aws-front'
import type { HasCallService, Opening, RunningService, ServiceEnv } from '@hsmlab/aws-kit'
import { removeUnfinished } from '@hsmlab/event-store'
import { type HasByteFiles, type HasChecksums, LENIENT } from '@hsmlab/ports'
import { type GivenBucket, makeGivenBucket } from './buckets/make-given-bucket.ts'
import { objectFiles } from './bytes/object-files.ts'
import { controlService } from './control/control-service.ts'
import { MODEL as CONTROL_MODEL } from './control/model.ts'
import { dataKeys } from './encryption/data-keys.ts'
import { lifecycleTasks } from './lifecycle/lifecycle-work.ts'
import { MODEL } from './model.ts'
import { dropFailed } from './objects/failed-files.ts'
import { readAsOwner } from './objects/read-as-owner.ts'
import type { S3 } from './s3.ts'
import { s3Service } from './service.ts'
import { namedFiles } from './state/state.ts'

export type S3Env = ServiceEnv & HasCallService & HasChecksums & HasByteFiles

export type RunningS3 = RunningService &
  Readonly<{
    /** Creates a bucket from a fixtures file. */
    makeBucket: (bucket: GivenBucket) => Promise<Outcome<void>>
    /** Reads an object for the operator. */
    readObject: (bucket: string, key: string) => Promise<Outcome<AsyncIterable<Uint8Array>>>
  }>

export const models: ReadonlyArray<ServiceModel> = [MODEL, CONTROL_MODEL]

export const open = async (env: S3Env, log: S3['log']): Opening<RunningS3> => {
  const { rootKey, now, callService, strictness = LENIENT } = env
  const files = objectFiles(env)
  const s3: S3 = {
    env,
    log,
    files,
    dropFailed: dropFailed(log, files),
    keys: dataKeys(env, rootKey, callService),
    strictness,
    now,
  }
  return E.right({
    services: [s3Service(s3), controlService(s3)],
    due: lifecycleTasks(s3),
    makeBucket: (bucket) => makeGivenBucket(s3, bucket),
    readObject: (bucket, key) => readAsOwner(s3, bucket, key),
    removeUnnamed: () => {
      const named = namedFiles(log.state())
      return removeUnfinished(env, 's3', (id) => named.has(id))
    },
    close: files.close,
  })
}
