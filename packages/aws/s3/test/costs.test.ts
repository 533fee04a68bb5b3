import test from 'ava'
import type { Input } from '@hsmlab/aws-front'
import { visitsOfEach } from '@hsmlab/aws-kit/testing'
import { memoryS3 } from './support/memory-s3.ts'

const Bucket = 'docs'

const visitsWith = async (count: number) => {
  const s3 = await memoryS3().open(true)
  const ask = async (operation: string, input: Input = {}): Promise<Input> => {
    const answer = await s3.ask(operation, { Bucket, ...input })
    if (typeof answer === 'string') throw new Error(`${operation}: ${answer}`)
    return answer
  }
  const put = (Key: string) => ask('PutObject', { Key, ContentLength: 0 })
  await ask('CreateBucket')
  await ask('PutBucketVersioning', { VersioningConfiguration: { Status: 'Enabled' } })
  const ids: unknown[] = []
  for (let n = 0; n < count; n += 1) {
    ids.push((await put('one'))['VersionId'])
    await put(`visible/${n}`)
    await ask('DeleteObject', { Key: `hidden/${n}` })
    await ask('CreateMultipartUpload', { Key: `upload/${n}` })
    await ask('CreateBucket', { Bucket: `other-${n}` })
  }
  const VersionId = ids[count / 2]
  const visits = await visitsOfEach({
    ListObjectsV2: () => ask('ListObjectsV2', { MaxKeys: 5 }),
    ListObjectVersions: () => ask('ListObjectVersions', { MaxKeys: 5, KeyMarker: 'one', VersionIdMarker: VersionId }),
    ListMultipartUploads: () => ask('ListMultipartUploads', { MaxUploads: 5 }),
    ListBuckets: () => ask('ListBuckets', { MaxBuckets: 5 }),
    PutObject: () => put('one'),
    PutObjectTagging: () => ask('PutObjectTagging', { Key: 'one', VersionId, Tagging: { TagSet: [] } }),
    DeleteObject: () => ask('DeleteObject', { Key: 'one', VersionId }),
    DeleteBucket: () => ask('DeleteBucket', { Bucket: 'other-0' }),
  })
  await s3.close()
  return visits
}

test('a call reads no more entries when there are ten times as many objects, versions, uploads and buckets', async (t) => {
  t.deepEqual(await visitsWith(200), await visitsWith(20))
})
