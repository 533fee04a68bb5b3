import test from 'ava'
import { shareLab } from './support/s3-lab.ts'

const shared = shareLab(test)

const open = async (...keys: ReadonlyArray<string>) => {
  const { bucketWith, keysIn, sendRaw } = await shared()
  const { s3, Bucket } = await bucketWith(...keys)
  const send = (method: string, rest: string, body: string | Uint8Array) => sendRaw(method, `/${Bucket}${rest}`, body)
  return { s3, Bucket, send, keys: () => keysIn(Bucket) }
}

const deleting = (key: string): string => `<Delete><Object><Key>${key}</Key></Object></Delete>`
const expiring = (filter: string): string =>
  `<LifecycleConfiguration><Rule><Status>Enabled</Status><Filter>${filter}</Filter><Expiration><Days>1</Days></Expiration></Rule></LifecycleConfiguration>`

test('DeleteObjects removes the keys that it names, and none that differ in white space', async (t) => {
  const { s3, Bucket, keys } = await open('report', 'report ', 'two\nlines', 'two\rlines')
  await s3.deleteObjects({ Bucket, Delete: { Objects: [{ Key: 'report ' }, { Key: 'two\rlines' }] } })
  t.deepEqual(await keys(), ['report', 'two\nlines'])
})

test('references, CDATA, comments, prefixes, a byte order mark and indentation are parsed as XML specifies', async (t) => {
  const { send, keys } = await open("it's", '€<a>', '&lt;', '<', 'ab')
  const document = `\ufeff<?xml version="1.0" encoding="utf-8"?>\r\n<s3:Delete xmlns:s3="http://s3.amazonaws.com/doc/2006-03-01/">
    <s3:Quiet>\n true\n </s3:Quiet>
    <s3:Object> <s3:Key>it&#39;s</s3:Key> </s3:Object>
    <Object><Key>&#x20AC;<![CDATA[<a>]]></Key></Object>
    <Object><Key>&amp;lt;</Key></Object>
    <Object><Key>a<!-- and -->b</Key></Object>
  </s3:Delete>`
  t.regex(await send('POST', '?delete', document), /<DeleteResult/)
  t.deepEqual(await keys(), ['<'])
})

test("CompleteMultipartUpload accepts ETags in the format of AWS's SDK for Go", async (t) => {
  const { s3, Bucket, send, keys } = await open()
  const { UploadId } = await s3.createMultipartUpload({ Bucket, Key: 'state' })
  const { ETag = '' } = await s3.uploadPart({ Bucket, Key: 'state', UploadId, PartNumber: 1, Body: 'x' })
  const part = `<Part><ETag>${ETag.replaceAll('"', '&#34;')}</ETag><PartNumber>1</PartNumber></Part>`
  await send('POST', `/state?uploadId=${UploadId}`, `<CompleteMultipartUpload>${part}</CompleteMultipartUpload>`)
  t.deepEqual(await keys(), ['state'])
})

const MALFORMED: ReadonlyArray<readonly [what: string, document: string | Uint8Array, reason: RegExp]> = [
  ['a DOCTYPE', `<!DOCTYPE Delete [<!ENTITY k "doc">]>${deleting('&k;')}`, /DOCTYPE is not allowed/],
  ['an unknown entity', deleting('&k;'), /undefined entity/],
  ['a reference to no character', deleting('doc&#0;'), /malformed character entity/],
  ['an element that is not closed', '<Delete><Object><Key>doc</Key></Object>', /unclosed tag/],
  ['two roots', deleting('doc') + deleting('doc'), /only one root/],
  ['two keys of one object', deleting('doc</Key><Key>other'), /more than once/],
  ['an element in a key', deleting('doc<b/>'), /must hold text/],
  [
    'a misspelled version',
    '<Delete><Object><Key>doc</Key><VersionID>1</VersionID></Object></Delete>',
    /cannot have .*VersionID/,
  ],
  ['bytes that are no UTF-8', Buffer.from(deleting('dé'), 'latin1'), /must be UTF-8/],
  ['another encoding', `<?xml version="1.0" encoding="ISO-8859-1"?>${deleting('dé')}`, /must be UTF-8/],
  ['deep nesting', '<a>'.repeat(50_000), /more than 16 levels/],
  ['too many elements', `<Delete>${'<a/>'.repeat(100_000)}</Delete>`, /more than 80000 elements/],
]

for (const [what, document, reason] of MALFORMED) {
  test(`a document with ${what} is refused with the reason, and deletes nothing`, async (t) => {
    const { send, keys } = await open('doc')
    const answer = await send('POST', '?delete', document)
    t.regex(answer, /<Code>MalformedXML</)
    t.regex(answer, reason)
    t.deepEqual(await keys(), ['doc'])
  })
}

test('a malformed lifecycle filter that would match too many objects is rejected', async (t) => {
  const { send } = await open()
  const wrong = ['tmp/', '<Prefx>tmp/</Prefx>', '<Prefix>a</Prefix><Prefix>b</Prefix>', '<Prefix>a</Prefix><And></And>']
  for (const filter of wrong) t.regex(await send('PUT', '?lifecycle', expiring(filter)), /MalformedXML/, filter)
})

test('a lifecycle prefix with a trailing space expires only the keys with that space', async (t) => {
  const { send, keys } = await open('tmp file', 'tmpfile')
  await send('PUT', '?lifecycle', expiring('<Prefix>tmp </Prefix>'))
  await (await shared()).forwardDays(3)
  t.deepEqual(await keys(), ['tmpfile'])
})

test('the size limit of each document is checked before parsing', async (t) => {
  const { send } = await open()
  const limits = [
    ['PUT', '?cors', 65_536],
    ['PUT', '?tagging', 131_072],
    ['PUT', '?lifecycle', 1_048_576],
    ['POST', '?delete', 2_097_152],
    ['POST', '/doc?uploadId=1', 4_194_304],
  ] as const
  for (const [method, rest, limit] of limits) {
    t.regex(await send(method, rest, '<'.repeat(limit)), /MalformedXML/)
    t.regex(await send(method, rest, '<'.repeat(limit + 1)), new RegExp(`MaxMessageLengthExceeded.*${limit} bytes`))
  }
})

test('the largest documents that AWS allows are accepted', async (t) => {
  const { s3, Bucket } = await open()
  await s3.putBucketVersioning({ Bucket, VersioningConfiguration: { Status: 'Enabled' } })
  const Objects = Array.from({ length: 1000 }, (_, at) => ({
    Key: `${at}`.padEnd(1024, 'k'),
    VersionId: 'v'.repeat(32),
  }))
  t.is((await s3.deleteObjects({ Bucket, Delete: { Objects } })).Deleted?.length, 1000)
  const { UploadId } = await s3.createMultipartUpload({ Bucket, Key: 'doc' })
  const sums = { ETag: `"${'0'.repeat(32)}"`, ChecksumSHA512: `${'A'.repeat(86)}==` }
  const Parts = Array.from({ length: 10_000 }, (_, at) => ({ PartNumber: at + 1, ...sums }))
  await t.throwsAsync(s3.completeMultipartUpload({ Bucket, Key: 'doc', UploadId, MultipartUpload: { Parts } }), {
    name: 'InvalidPart',
  })
})

test('a key that is too long, and a missing document, are refused', async (t) => {
  const { s3, Bucket, send } = await open()
  const Objects = [{ Key: 'é'.repeat(300_000) }]
  await t.throwsAsync(s3.deleteObjects({ Bucket, Delete: { Objects } }), { name: 'KeyTooLongError' })
  t.regex(await send('POST', '?delete', ''), /MalformedXML.*must not be null/)
})
