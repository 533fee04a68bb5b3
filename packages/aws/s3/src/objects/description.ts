import * as E from 'fp-ts/lib/Either.js'
import { type Outcome, refuse } from '@hsmlab/aws-front'
import { utf8Bytes } from '@hsmlab/base'
import type { Input } from '../s3.ts'
import type { Description } from '../state/events.ts'
import type { Bucket } from '../state/state.ts'
import { requestedLock } from './lock-rules.ts'
import { tagsInHeader } from './tag-rules.ts'

/** "The size of user-defined metadata", in UTF-8. */
const METADATA_BYTES_MAX = 2048
const HEADERS = [
  'CacheControl',
  'ContentDisposition',
  'ContentEncoding',
  'ContentLanguage',
  'ContentType',
  'WebsiteRedirectLocation',
  'StorageClass',
] as const
const DEFAULT_TYPE = 'binary/octet-stream'
const STORAGE_CLASSES =
  /^(STANDARD|REDUCED_REDUNDANCY|STANDARD_IA|ONEZONE_IA|INTELLIGENT_TIERING|GLACIER|DEEP_ARCHIVE|GLACIER_IR)$/

type ObjectHeaders = Pick<
  Input<'PutObject'>,
  | (typeof HEADERS)[number]
  | 'Expires'
  | 'Metadata'
  | 'Tagging'
  | 'ObjectLockMode'
  | 'ObjectLockRetainUntilDate'
  | 'ObjectLockLegalHoldStatus'
>

/** The headers, metadata, tags and locks of a new object. `now`: the Region's time, from which the bucket's default retention counts. */
export const descriptionIn = (bucket: Bucket, requested: ObjectHeaders, now: number): Outcome<Description> => {
  const { Metadata: metadata = {}, Expires: expires, StorageClass: storageClass = 'STANDARD' } = requested
  const size = Object.entries(metadata).reduce((sum, pair) => sum + utf8Bytes(pair.join('')).length, 0)
  if (size > METADATA_BYTES_MAX) {
    return refuse('MetadataTooLarge', 'Your metadata headers exceed the maximum allowed metadata size')
  }
  if (!STORAGE_CLASSES.test(storageClass)) {
    return refuse('InvalidStorageClass', 'The storage class you specified is not valid', 400, {
      StorageClassRequested: storageClass,
    })
  }
  const tags = tagsInHeader(requested.Tagging)
  if (E.isLeft(tags)) return tags
  const lock = requestedLock(bucket, requested, now)
  if (E.isLeft(lock)) return lock
  const headers = Object.fromEntries(
    HEADERS.flatMap((name) => {
      const value = requested[name]
      const isUsual =
        value === undefined || value === '' || value === (name === 'StorageClass' ? 'STANDARD' : undefined)
      return isUsual ? [] : [[name, value]]
    }),
  )
  return E.right({
    ...(Object.keys(headers).length > 0 && { headers }),
    ...(expires !== undefined && { expires }),
    ...(Object.keys(metadata).length > 0 && { metadata }),
    ...(tags.right.length > 0 && { tags: tags.right }),
    ...lock.right,
  })
}

/** An object's headers, metadata, tag count and locks as response members. */
export const descriptionMembers = ({ headers, expires, metadata, tags, retention, isHeld }: Description) => ({
  ContentType: DEFAULT_TYPE,
  ...headers,
  ...(expires !== undefined && { Expires: expires }),
  ...(metadata !== undefined && { Metadata: metadata }),
  ...(tags !== undefined && tags.length > 0 && { TagCount: tags.length }),
  ...(retention !== undefined && {
    ObjectLockMode: retention.mode,
    ObjectLockRetainUntilDate: retention.until,
  }),
  ...(isHeld !== undefined && { ObjectLockLegalHoldStatus: isHeld ? ('ON' as const) : ('OFF' as const) }),
})
