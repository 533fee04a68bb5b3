import type { Index, SortedMap } from '@hsmlab/aws-kit'
import type { BucketSetting, Part, S3EventOf } from './events.ts'
import { type Versions, versionsOf } from './versions.ts'

/** `parts` is indexed by part number. `wasTaken`: an object with this key existed when the upload started. */
export type Upload = Omit<S3EventOf<'UploadStarted'>, 'type'> &
  Readonly<{ at: number; wasTaken?: true; parts: SortedMap<number, StoredPart> }>
export type StoredPart = Part & Readonly<{ at: number }>

export type Bucket = Omit<S3EventOf<'BucketCreated'>, 'type' | 'bucket'> &
  Readonly<{
    name: string
    createdAt: number
    settings: Readonly<Partial<Record<BucketSetting, unknown>>>
    /** Indexed by the `inByteOrder` form of the key. */
    objects: SortedMap<string, Versions>
    /** An index: the keys of the objects that no delete marker hides. */
    visible: SortedMap<string, true>
    /** An index from the `inByteOrder` form of a key to the ids of its multipart uploads, oldest first. */
    uploadIds: SortedMap<string, Set<string>>
  }>

/** The state of S3 in all accounts and Regions. The fold changes it in place, and its maps are not shared with other processes. */
export type S3State = {
  readonly buckets: Map<string, Bucket>
  readonly uploads: Map<string, Upload>
  /** Names of buckets by account. */
  readonly bucketsByOwner: Index
}

export const emptyState = (): S3State => ({ buckets: new Map(), uploads: new Map(), bucketsByOwner: new Map() })

/** `undefined`: the client chose no checksum. */
export const checksumTypeOf = ({ checksumKind, isComposite }: Upload): 'COMPOSITE' | 'FULL_OBJECT' | undefined =>
  checksumKind && (isComposite === true ? 'COMPOSITE' : 'FULL_OBJECT')

/** The multipart uploads of a bucket. */
export const uploadsOf = ({ uploads }: S3State, { uploadIds }: Bucket): ReadonlyArray<Upload> =>
  uploadIds.valuesArray().flatMap((ids) => [...ids].flatMap((id) => uploads.get(id) ?? []))

/** The files with the content of a version or an upload. */
export const filesOf = (of: Readonly<{ file?: string; parts?: Iterable<Part> }>): ReadonlyArray<string> => [
  ...(of.file === undefined ? [] : [of.file]),
  ...[...(of.parts ?? [])].flatMap(({ file }) => file ?? []),
]

/** All files that the state references. */
export const namedFiles = ({ buckets, uploads }: S3State): ReadonlySet<string> => {
  const named = new Set<string>()
  const add = (of: Parameters<typeof filesOf>[0]): void => {
    for (const file of filesOf(of)) named.add(file)
  }
  for (const { objects } of buckets.values()) {
    for (const versions of objects.values()) {
      for (const version of versionsOf(versions)) if (version.isMarker !== true) add(version)
    }
  }
  for (const { parts } of uploads.values()) add({ parts: parts.values() })
  return named
}
