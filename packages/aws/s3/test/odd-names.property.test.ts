import test from 'ava'
import * as fc from 'fast-check'
import { shareLab } from './support/s3-lab.ts'

const shared = shareLab(test)

const PIECES = [
  [' ', '  ', '\t', '\n', '\r', '\r\n', '\u0085', '\u00a0', '\u2028', '\ufeff', 'é', 'e\u0301', '€', '😀'],
  ['&', '&amp;', '&#39;', '<', '>', '<a/>', ']]>', '<![CDATA[', '<!--', '"', "'", '\\', '$&'],
  ['%', '%20', '%2F', '+', '?', '#', '=', ';', ',', '*', '/', '.', 'a', '007', '1e3', 'true', 'null', '__proto__'],
].flat()
/** The SDK's parser drops text that is only white space and contains a line feed. */
const names = fc
  .array(fc.constantFrom(...PIECES), { minLength: 1, maxLength: 5 })
  .map((pieces) => pieces.join(''))
  .filter((name) => name.trim() !== '' || !name.includes('\n'))
const RUNS = {
  includeErrorInReport: true,
  numRuns: 40,
  examples: [['report '], [' tmp'], ['two\nlines'], ["it's"], ['a\rb']] as Array<[string]>,
}

test('unusual names survive a round trip through every path, query, header and document of S3', async (t) => {
  const { bucketWith, keysIn } = await shared()
  const { s3, Bucket } = await bucketWith()
  const roundTrip = async (Key: string): Promise<void> => {
    const object = { Bucket, Key }
    const same = (...found: ReadonlyArray<string | undefined>): void => {
      if (found.some((each) => each !== Key)) throw new Error(`came back as ${JSON.stringify(found)}`)
    }
    const inQuery = encodeURIComponent(Key)
    await s3.putObject({ ...object, Body: Key, Tagging: `${inQuery}=${inQuery}` })
    const { TagSet = [] } = await s3.getObjectTagging(object)
    await s3.putObjectTagging({ ...object, Tagging: { TagSet } })
    const [tag] = (await s3.getObjectTagging(object)).TagSet ?? []
    same(tag?.Key, tag?.Value)
    await s3.putBucketTagging({ Bucket, Tagging: { TagSet } })
    same((await s3.getBucketTagging({ Bucket })).TagSet?.[0]?.Value)

    const listed = await s3.listObjectsV2({ Bucket, Prefix: Key })
    same(listed.Prefix, listed.Contents?.[0]?.Key, ...(await keysIn(Bucket)))
    const old = await s3.listObjects({ Bucket, Marker: Key, Delimiter: Key })
    same(old.Marker, old.Delimiter, (await s3.listObjectsV2({ Bucket, StartAfter: Key })).StartAfter)
    same((await s3.listObjectVersions({ Bucket, Prefix: Key })).Versions?.[0]?.Key)

    await s3.copyObject({ Bucket, Key: 'copy', CopySource: encodeURIComponent(`${Bucket}/${Key}`) })
    const begun = await s3.createMultipartUpload(object)
    const upload = { ...object, UploadId: begun.UploadId }
    const part = await s3.uploadPartCopy({ ...upload, PartNumber: 1, CopySource: `${Bucket}/${inQuery}` })
    same(begun.Key, (await s3.listParts(upload)).Key, (await s3.listMultipartUploads({ Bucket })).Uploads?.[0]?.Key)
    const Parts = [{ PartNumber: 1, ETag: part.CopyPartResult?.ETag }]
    same((await s3.completeMultipartUpload({ ...upload, MultipartUpload: { Parts } })).Key)
    const copy = await s3.getObject({ Bucket, Key: 'copy' })
    same(Buffer.from((await copy.Body?.transformToByteArray()) ?? []).toString())

    const Rules = [
      { ID: Key, Status: 'Disabled' as const, Filter: { And: { Prefix: Key, Tags: TagSet } }, Expiration: { Days: 1 } },
    ]
    await s3.putBucketLifecycleConfiguration({ Bucket, LifecycleConfiguration: { Rules } })
    const [rule] = (await s3.getBucketLifecycleConfiguration({ Bucket })).Rules ?? []
    same(rule?.ID, rule?.Filter?.And?.Prefix, rule?.Filter?.And?.Tags?.[0]?.Key)
    const CORSRules = [{ ID: Key, AllowedMethods: ['GET'], AllowedOrigins: ['*'] }]
    await s3.putBucketCors({ Bucket, CORSConfiguration: { CORSRules } })
    same((await s3.getBucketCors({ Bucket })).CORSRules?.[0]?.ID)

    same((await s3.deleteObjects({ Bucket, Delete: { Objects: [{ Key }, { Key: 'copy' }] } })).Deleted?.[0]?.Key)
    const left = await keysIn(Bucket)
    if (left.length > 0) throw new Error(`${JSON.stringify(left)} are left`)
  }
  await t.notThrowsAsync(fc.assert(fc.asyncProperty(names, roundTrip), { ...RUNS, endOnFailure: true }))
})
