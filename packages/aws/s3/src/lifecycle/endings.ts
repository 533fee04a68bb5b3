import * as E from 'fp-ts/lib/Either.js'
import type { Ending } from '@hsmlab/aws-kit'
import { mayRemove } from '../objects/lock-rules.ts'
import { textOf } from '../state/key-order.ts'
import type { Bucket, S3State } from '../state/state.ts'
import { type Version, versionsOf } from '../state/versions.ts'
import { expiriesOf, lifecycleRulesOf } from './expiries.ts'

/** An expired object gets a delete marker, which replaces the version `null` unless versioning is enabled, and makes the others noncurrent. */
const endingVersions = (
  bucket: Bucket,
  key: string,
  versions: ReadonlyArray<Version>,
  untilMicros: number,
): ReadonlyArray<Version> => {
  const due = (all: ReadonlyArray<Version>) =>
    expiriesOf(lifecycleRulesOf(bucket), key, all).filter(({ at }) => at <= untilMicros)
  const hiddenAt = Math.min(...due(versions).flatMap(({ at, versionId }) => (versionId === undefined ? at : [])))
  const isHidden = hiddenAt !== Infinity
  const ids = new Set(
    due(isHidden ? [{ at: hiddenAt, isMarker: true }, ...versions] : versions).map(({ versionId }) => versionId),
  )
  if (isHidden && bucket.settings.versioning !== 'Enabled') ids.add('null')
  return versions.filter(
    (each) =>
      each.isMarker !== true && ids.has(each.versionId ?? 'null') && E.isRight(mayRemove(each, untilMicros, false)),
  )
}

/** The object versions that lifecycle rules delete permanently. */
export function* s3EndingBy({ buckets }: S3State, untilMicros: number): Generator<Ending> {
  for (const bucket of buckets.values())
    for (const [name, versions] of lifecycleRulesOf(bucket).length === 0 ? [] : bucket.objects.entries())
      for (const { versionId } of endingVersions(bucket, textOf(name), versionsOf(versions), untilMicros))
        yield { kind: 'object', id: `s3://${bucket.name}/${textOf(name)}${versionId ? `?versionId=${versionId}` : ''}` }
}
