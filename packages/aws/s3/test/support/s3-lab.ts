import { randomUUID } from 'node:crypto'
import { type CreateBucketCommandInput, S3 } from '@aws-sdk/client-s3'
import type { TestFn } from 'ava'
import {
  ACCOUNT,
  type ClientOptions,
  memoryEndpoint,
  policy,
  type Statement,
  type UserName,
} from '@hsmlab/aws-front/testing'
import { memoryS3 } from './memory-s3.ts'

/** The stub KMS of `memoryS3` accepts any key. */
export const KEY_ARN = `arn:aws:kms:us-east-1:${ACCOUNT}:key/1234abcd-12ab-34cd-56ef-1234567890ab`

export type Clients = Readonly<{ s3: S3 }>
const clientsOf = (options: ClientOptions): Clients => ({ s3: new S3({ ...options, forcePathStyle: true }) })

/** Without an IAM file, any well-formed signature is accepted. */
const signedHeaders = () => {
  const date = new Date().toISOString().replaceAll(/[-:]|\.\d+/g, '')
  const scope = `${ACCOUNT}/${date.slice(0, 8)}/us-east-1/s3/aws4_request`
  return {
    host: 'localhost',
    'x-amz-date': date,
    'x-amz-content-sha256': 'UNSIGNED-PAYLOAD',
    authorization: `AWS4-HMAC-SHA256 Credential=${scope}, SignedHeaders=host;x-amz-date, Signature=${'0'.repeat(64)}`,
  }
}

const startLab = async (hasIam: boolean) => {
  const { env, services, close, forwardDays } = await memoryS3().open(true)
  const { send, user, session } = memoryEndpoint(env, services, hasIam)
  const owner = clientsOf(user('owner'))
  const { s3 } = owner
  const newBucket = async (input: Partial<CreateBucketCommandInput> = {}): Promise<string> => {
    const Bucket = randomUUID()
    await s3.createBucket({ Bucket, ...input })
    return Bucket
  }
  return {
    close,
    forwardDays,
    owner,
    newBucket,
    as: (name: UserName, region?: string) => clientsOf(user(name, region)),
    /** A caller that has only the permissions of these statements. */
    limitedTo: (...statements: ReadonlyArray<Statement>) => clientsOf(session('admin', ...statements)),
    /** Creates a bucket with these objects. */
    bucketWith: async (...keys: ReadonlyArray<string>) => {
      const Bucket = await newBucket()
      for (const Key of keys) await s3.putObject({ Bucket, Key, Body: 'x' })
      return { s3, Bucket }
    },
    keysIn: async (Bucket: string): Promise<ReadonlyArray<string>> => {
      const { Contents = [] } = await s3.listObjectsV2({ Bucket, EncodingType: 'url' })
      return Contents.map(({ Key = '' }) => decodeURIComponent(Key))
    },
    /** The statements cover the bucket and its objects. Their default principal is `*`. */
    putPolicy: (Bucket: string, ...statements: ReadonlyArray<Statement>) => {
      const Resource = [`arn:aws:s3:::${Bucket}`, `arn:aws:s3:::${Bucket}/*`]
      const Policy = policy(...statements.map((statement) => ({ Principal: '*', ...statement, Resource })))
      return s3.putBucketPolicy({ Bucket, Policy })
    },
    /** Sends a request that no SDK would build. Returns the status, a space and the body. */
    sendRaw: async (method: string, url: string, body: string | Uint8Array, more: object = {}): Promise<string> => {
      const [path = '', query = ''] = url.split('?')
      const headers = { ...signedHeaders(), 'content-length': String(Buffer.byteLength(body)), ...more }
      const response = await send({ method, path, query, headers }, body)
      return `${response.status} ${response.body.toString()}`
    },
  }
}
export type Lab = Awaited<ReturnType<typeof startLab>>

/** One in-memory S3 with SDK clients, shared by the tests of a file. */
export const shareLab = (test: Pick<TestFn, 'after'>, { hasIam = false } = {}): (() => Promise<Lab>) => {
  let lab: Promise<Lab> | undefined
  test.after.always(async () => (await lab)?.close())
  return () => (lab ??= startLab(hasIam))
}
