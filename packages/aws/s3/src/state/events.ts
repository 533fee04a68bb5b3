import * as t from 'io-ts'
import { Base64Codec, oneOf, struct } from '@hsmlab/base'
import { type EventOf, type TableFacts, tableFacts, upcast } from '@hsmlab/event-sourcing'
import { CHECKSUM_KINDS } from '@hsmlab/ports'

/**
 * Buckets and objects are named as in S3's API. Times are microseconds of the Region's time. A version without `versionId` is S3's `null`
 * version.
 */

const Texts = t.readonly(t.record(t.string, t.string))
const yes = t.literal(true)

/** `value` is in Base64. A composite checksum is the checksum of the parts' checksums, followed by `-` and the number of parts. */
const Checksum = t.strict({ kind: oneOf(...CHECKSUM_KINDS), value: t.string })
export type Checksum = t.TypeOf<typeof Checksum>

/** The source of an object's data key. Without a seal, the key is derived from the Region's root key. */
const Seal = t.union([
  t.intersection([
    /** `dataKey` is the ciphertext from KMS. */
    t.strict({ type: oneOf('aws:kms', 'aws:kms:dsse'), keyArn: t.string, dataKey: Base64Codec }),
    /** `context`: the client's encryption context, without the entry that S3 adds. `hasBucketKey`: the data key is an S3 Bucket Key. */
    t.exact(t.partial({ context: Texts, hasBucketKey: yes })),
  ]),
  /** SSE-C: only the client has the key. `proof` verifies the key in later requests. */
  t.strict({ type: t.literal('customer'), keyMd5: t.string, proof: Base64Codec }),
])
export type Seal = t.TypeOf<typeof Seal>

const Retention = t.strict({ mode: oneOf('GOVERNANCE', 'COMPLIANCE'), until: t.number })
export type Retention = t.TypeOf<typeof Retention>

const Tags = t.readonlyArray(t.strict({ key: t.string, value: t.string }))

/** The metadata that a client sets on an object. `headers` uses the member names of S3's API, such as `ContentType`. */
const Description = t.exact(
  t.partial({
    headers: Texts,
    expires: t.number,
    metadata: Texts,
    tags: Tags,
    seal: Seal,
    retention: Retention,
    /** The legal hold. It is missing if none was ever set. */
    isHeld: t.boolean,
  }),
)
export type Description = t.TypeOf<typeof Description>

/** `file` is the name of the file with the part's content. An empty part has no file. */
const Part = struct({ number: t.number, size: t.number, etag: t.string }, { file: t.string, checksum: Checksum })
export type Part = t.TypeOf<typeof Part>

const Place = struct({ bucket: t.string, key: t.string }, { versionId: t.string })

export const BUCKET_SETTINGS = [
  'versioning',
  'encryption',
  'objectLock',
  'tags',
  'policy',
  'cors',
  'acl',
  'publicAccessBlock',
  'ownershipControls',
  'lifecycle',
] as const
export type BucketSetting = (typeof BUCKET_SETTINGS)[number]

const EVENTS = {
  /** `owner`: the account. */
  BucketCreated: struct({ bucket: t.string, owner: t.string, region: t.string }, { hasObjectLock: yes }),
  BucketDeleted: t.strict({ bucket: t.string }),
  /** `value` has the format of S3's API. It is omitted if the setting was removed. */
  BucketSet: struct({ bucket: t.string, setting: oneOf(...BUCKET_SETTINGS) }, { value: t.unknown }),
  /** The content is in `file`, or in the files of `parts`. `uploadId`: the multipart upload that this event completes. */
  ObjectStored: t.intersection([
    Place,
    t.strict({ size: t.number, etag: t.string }),
    t.exact(t.partial({ file: t.string, parts: t.readonlyArray(Part), checksum: Checksum, uploadId: t.string })),
    Description,
  ]),
  DeleteMarkerPut: Place,
  VersionDeleted: Place,
  ObjectTagged: t.intersection([Place, t.strict({ tags: Tags })]),
  /** Without `retention`, the version's retention is removed. */
  ObjectRetained: t.intersection([Place, t.exact(t.partial({ retention: Retention }))]),
  ObjectHeld: t.intersection([Place, t.strict({ isHeld: t.boolean })]),
  UploadStarted: t.intersection([
    t.strict({ uploadId: t.string, bucket: t.string, key: t.string }),
    t.exact(t.partial({ checksumKind: oneOf(...CHECKSUM_KINDS), isComposite: yes })),
    Description,
  ]),
  PartStored: t.intersection([t.strict({ uploadId: t.string }), Part]),
  UploadAborted: t.strict({ uploadId: t.string }),
} as const

type Codecs = typeof EVENTS
export type S3EventOf<Type extends keyof Codecs> = EventOf<Codecs, Type>
export type S3Event = EventOf<Codecs, keyof Codecs>

/** Version 1 differs only in that `isHeld` is never false. */
const FROM_V1 = [upcast(1, t.partial({ isHeld: yes }), (event) => event)]

/** The encoding of S3's events in its log. */
export const s3Facts: TableFacts<S3Event> = tableFacts('a fact of S3', EVENTS, {
  ObjectStored: FROM_V1,
  UploadStarted: FROM_V1,
})
