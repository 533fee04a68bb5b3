import test from 'ava'
import { sendRaw, signedFor } from '../support/raw-aws.ts'
import { shareInstance } from '../support/shared-instance.ts'
import { bucketWith, keysIn, s3At } from './sdk.ts'

const instance = shareInstance(test, { args: ['--empty'] })

const PIECES = [
  [' ', '  ', '\t', '\n', '\r', '\r\n', '\u0085', '\u00a0', '\u2028', '\ufeff', 'é', 'e\u0301', '€', '😀'],
  ['&', '&amp;', '&#39;', '<', '>', '<a/>', ']]>', '<![CDATA[', '<!--', '"', "'", '\\', '$&'],
  ['%', '%20', '%2F', '+', '?', '#', '=', ';', ',', '*', '/', '.', 'a', '007', '1e3', 'true', 'null', '__proto__'],
].flat()

test('unusual object keys survive the paths and queries of the HTTP server', async (t) => {
  const s3 = s3At((await instance()).ready.endpoint)
  const keys = [...PIECES.map((piece) => `a${piece}b`), '../a//b', 'report ', ' tmp']
  const Bucket = await bucketWith(s3, ...keys)
  t.deepEqual((await keysIn(s3, Bucket)).toSorted(), keys.toSorted())
  for (const Prefix of keys) t.is((await s3.listObjectsV2({ Bucket, Prefix })).Prefix, Prefix)
})

test('unusual names survive a round trip through form requests and XML responses', async (t) => {
  const { endpoint } = (await instance()).ready
  const headers = { ...signedFor('ec2'), 'content-type': 'application/x-www-form-urlencoded' }
  const ec2 = (form: Record<string, string>) =>
    sendRaw(endpoint, { method: 'POST', path: '/', headers, body: new URLSearchParams(form).toString() })
  const ENTITIES: Record<string, string> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" }
  /** XML 1.0, §2.11 and §4.1. */
  const asParsed = (text: string): string =>
    text
      .replace(/\r\n?/g, '\n')
      .replace(/&(#x)?(\w+);/g, (_, hex, name: string) =>
        hex ? String.fromCodePoint(parseInt(name, 16)) : `${ENTITIES[name]}`,
      )
  const [vpcId = ''] = /vpc-[\da-f]{17}/.exec((await ec2({ Action: 'DescribeVpcs' })).body) ?? []
  const tag = (value: string) =>
    ec2({ Action: 'CreateTags', 'ResourceId.1': vpcId, 'Tag.1.Key': 'a', 'Tag.1.Value': value })
  for (const name of [...PIECES, PIECES.join(''), 'report ', ' tmp', 'two\nlines', 'a\rb']) {
    await tag(name)
    t.is(asParsed(/<value>([^<]*)</.exec((await ec2({ Action: 'DescribeTags' })).body)?.[1] ?? ''), name)
  }
  t.regex((await tag('\u0001')).body, /InvalidParameterValue.*\ufffd.*must not contain control characters/)
})

test('Latin-1 headers are returned unchanged, and other characters are rejected as on AWS', async (t) => {
  const { endpoint } = (await instance()).ready
  const s3 = s3At(endpoint)
  const Bucket = await bucketWith(s3)
  const sent = {
    'content-disposition': 'attachment; filename="é ÿ.txt"',
    'x-amz-meta-name': 'Ã©  "a"',
    'x-amz-meta-__proto__': 'a',
  }
  await sendRaw(endpoint, {
    method: 'PUT',
    path: `/${Bucket}/doc`,
    headers: { ...signedFor('s3'), ...sent },
    body: 'x',
  })
  for (const method of ['GET', 'HEAD']) {
    t.like(await sendRaw(endpoint, { method, path: `/${Bucket}/doc`, headers: signedFor('s3') }), { headers: sent })
  }
  const download = (name: string) => s3.getObject({ Bucket, Key: 'doc', ResponseContentDisposition: name })
  t.is((await download('é.txt')).ContentDisposition, 'é.txt')
  await t.throwsAsync(download('5€.txt'), {
    name: 'InvalidArgument',
    message: /cannot be represented using ISO-8859-1/,
  })
  await t.throwsAsync(download('a\r\nSet-Cookie: b'), { name: 'InvalidArgument', message: /control characters/ })
})
