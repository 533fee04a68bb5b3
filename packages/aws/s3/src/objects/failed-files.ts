import * as E from 'fp-ts/lib/Either.js'
import type { Outcome } from '@hsmlab/aws-front'
import type { ServiceLog } from '@hsmlab/aws-kit'
import type { ObjectFiles } from '../bytes/object-files.ts'
import type { S3Event } from '../state/events.ts'
import { inByteOrder } from '../state/key-order.ts'
import { filesOf, type S3State } from '../state/state.ts'
import { versionsOf } from '../state/versions.ts'

/** The object or upload that would reference the files. */
type ObjectAddress = Readonly<{ bucket: string; key: string; uploadId?: string | undefined }>

const isNamed = (
  { buckets, uploads }: S3State,
  { bucket, key, uploadId = '' }: ObjectAddress,
  file: string,
): boolean => {
  const versions = versionsOf(buckets.get(bucket)?.objects.get(inByteOrder(key)))
  const inVersions = versions.some((version) => version.isMarker !== true && filesOf(version).includes(file))
  return inVersions || filesOf({ parts: uploads.get(uploadId)?.parts.values() ?? [] }).includes(file)
}

/** Removes the files of a failed change. */
export type DropFailed = (outcome: Outcome<unknown>, place: ObjectAddress, files: ReadonlyArray<string>) => void

/** After a failed write, the change may or may not be in the log. That is known only after the log has been reopened. */
export const dropFailed = (
  log: Pick<ServiceLog<S3State, S3Event>, 'state' | 'onDurable' | 'unconfirmed'>,
  files: Pick<ObjectFiles, 'drop'>,
): DropFailed => {
  const doubtful = new Map<string, ObjectAddress>()
  log.onDurable(() => {
    if (doubtful.size === 0) return
    files.drop([...doubtful].flatMap(([file, place]) => (isNamed(log.state(), place, file) ? [] : [file])))
    doubtful.clear()
  })
  return (outcome, place, ids) => {
    if (E.isRight(outcome)) return
    if (outcome === log.unconfirmed) for (const id of ids) doubtful.set(id, place)
    else files.drop(ids)
  }
}
