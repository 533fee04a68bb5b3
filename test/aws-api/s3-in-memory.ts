import * as E from 'fp-ts/lib/Either.js'
import { awsError, type Edge, type Service, service, type Table, type Trailers } from '@hsmlab/aws-front'
import { MODEL, type Operations, type Tag } from './s3-model.ts'

const CHUNK_BYTES = 65_536

export type StoredObject = {
  readonly chunks: Uint8Array[]
  readonly type: string | undefined
  readonly encoding: string | undefined
  readonly trailers: Trailers
  tags: ReadonlyArray<Tag>
}

async function* chunksOf(bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < bytes.length; at += CHUNK_BYTES) yield bytes.subarray(at, at + CHUNK_BYTES)
}

/** An in-memory object store, so that tests can inspect client requests without starting hsmlab. */
export const storage = (edge: Edge): Readonly<{ objects: Map<string, StoredObject>; table: Service }> => {
  const objects = new Map<string, StoredObject>()
  const found = (key: string): E.Either<ReturnType<typeof awsError>, StoredObject> => {
    const one = objects.get(key)
    return one === undefined ? E.left(awsError('NoSuchKey', 'The specified key does not exist.', 404)) : E.right(one)
  }
  const rows: Table<Operations> = {
    CreateBucket: { run: ({ Bucket }) => E.right({ Location: `/${Bucket}` }) },
    PutObject: {
      run: async ({ Key, Body, ContentType: type, ContentEncoding: encoding }, { trailers = () => ({}) }) => {
        const chunks: Uint8Array[] = []
        for await (const chunk of Body ?? []) chunks.push(chunk)
        objects.set(Key, { chunks, type, encoding, trailers: trailers(), tags: [] })
        return E.right({ ETag: '"one"' })
      },
    },
    GetObject: {
      run: ({ Key }) =>
        E.map(({ chunks, type }: StoredObject) => ({ Body: chunksOf(Buffer.concat(chunks)), ContentType: type }))(
          found(Key),
        ),
    },
    ListObjectsV2: {
      run: ({ Bucket, Prefix = '' }) => {
        const keys = [...objects.keys()].filter((key) => key.startsWith(Prefix))
        return E.right({ Name: Bucket, Contents: keys.map((Key) => ({ Key, LastModified: 1_795_500_000_000_000 })) })
      },
    },
    PutObjectTagging: {
      run: ({ Key, Tagging }) =>
        E.map((one: StoredObject) => {
          one.tags = Tagging.TagSet
          return {}
        })(found(Key)),
    },
    GetObjectTagging: { run: ({ Key }) => E.map(({ tags }: StoredObject) => ({ TagSet: tags }))(found(Key)) },
  }
  return { objects, table: service<Operations>(MODEL, rows, { edge }) }
}
