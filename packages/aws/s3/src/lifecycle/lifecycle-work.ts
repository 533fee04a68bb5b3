import * as E from 'fp-ts/lib/Either.js'
import type { DueTasks } from '@hsmlab/aws-kit'
import { countText } from '@hsmlab/base'
import { deleteObject } from '../objects/delete-rows.ts'
import { change, decided, type S3 } from '../s3.ts'
import { textOf } from '../state/key-order.ts'
import { type Bucket, filesOf, type Upload, uploadsOf } from '../state/state.ts'
import { versionsOf } from '../state/versions.ts'
import { midnightFrom } from './dates.ts'
import { type Expiry, expiriesOf, findAbortTime, lifecycleRulesOf } from './expiries.ts'

/** The number of deletions that are submitted to the log together. */
const BATCH = 100

type Due = Expiry & Readonly<{ key: string }>

function* expiriesIn(bucket: Bucket): Generator<Due> {
  const rules = lifecycleRulesOf(bucket)
  if (rules.length === 0) return
  for (const [name, versions] of bucket.objects.entries()) {
    const key = textOf(name)
    for (const expiry of expiriesOf(rules, key, versionsOf(versions))) yield { ...expiry, key }
  }
}

const inBatches = async <A>(all: ReadonlyArray<A>, run: (one: A) => Promise<boolean>): Promise<number> => {
  let done = 0
  for (let at = 0; at < all.length; at += BATCH) {
    const result = await Promise.all(all.slice(at, at + BATCH).map(run))
    done += result.filter(Boolean).length
  }
  return done
}

const abort = async (s3: S3, { uploadId }: Upload): Promise<boolean> => {
  let files: ReadonlyArray<string> = []
  const done = await change(s3, ({ uploads }) => {
    const upload = uploads.get(uploadId)
    files = upload === undefined ? [] : filesOf({ parts: upload.parts.values() })
    return decided(upload === undefined ? [] : [{ type: 'UploadAborted', uploadId }], undefined)
  })
  if (E.isRight(done)) s3.files.drop(files)
  return E.isRight(done)
}

/** Removes the expired objects of one bucket. Locked versions stay until the next day. */
const clean = async (s3: S3, bucket: Bucket): Promise<ReadonlyArray<string>> => {
  const { name: Bucket } = bucket
  const now = s3.now()
  const expired = await inBatches(
    [...expiriesIn(bucket)].filter(({ at }) => at <= now),
    async ({ key: Key, versionId: VersionId }) => E.isRight(await deleteObject(s3, { Bucket, Key, VersionId })),
  )
  const rules = lifecycleRulesOf(bucket)
  const given = uploadsOf(s3.log.state(), bucket).filter((upload) => (findAbortTime(rules, upload) ?? Infinity) <= now)
  const aborted = await inBatches(given, (upload) => abort(s3, upload))
  return [
    ...(expired === 0 ? [] : [`${countText(expired, 'object')} expired in the bucket ${Bucket}.`]),
    ...(aborted === 0 ? [] : [`${countText(aborted, 'incomplete upload')} ended in the bucket ${Bucket}.`]),
  ]
}

/** Applies the lifecycle rules of all buckets to objects and uploads. It runs every midnight. */
export const lifecycleTasks = (s3: S3): DueTasks => {
  let lookedAt = s3.now()
  const withRules = (): ReadonlyArray<Bucket> =>
    [...s3.log.state().buckets.values()].filter((bucket) => lifecycleRulesOf(bucket).length > 0)

  return {
    nextDue: () => {
      let next: number | undefined
      const see = (at: number | undefined): void => {
        if (at !== undefined && (next === undefined || at < next)) next = at
      }
      for (const bucket of withRules()) {
        for (const { at } of expiriesIn(bucket)) see(at)
        for (const upload of uploadsOf(s3.log.state(), bucket)) see(findAbortTime(lifecycleRulesOf(bucket), upload))
      }
      return next
    },
    wakeAt: () => midnightFrom(lookedAt + 1),
    run: async () => {
      lookedAt = s3.now()
      const done: string[] = []
      for (const bucket of withRules()) done.push(...(await clean(s3, bucket)))
      return done
    },
  }
}
