/** The ways in which a suite sends a signed request. A test file loads this module before it calls `isolateTests`. */
const events = require('node:events')
const http2 = require('node:http2')
const https = require('node:https')
const { KMS } = require('@aws-sdk/client-kms')

const { KMS: EarlyKms } = require(`${process.env.KIT_CLIENTS}/early-kms`)
const [OldKms, OldDynamoDb, OldS3] = ['kms', 'dynamodb', 's3'].map((name) =>
  require(`${process.env.OLD_SDK}/clients/${name}`),
)

const URL_OF_KMS = 'https://kms.us-east-1.amazonaws.com'
const headers = {
  authorization: 'AWS4-HMAC-SHA256 Credential=OWN/20270101/us-east-1/kms/aws4_request, SignedHeaders=host, Signature=0',
  'content-type': 'application/x-amz-json-1.1',
  'x-amz-target': 'TrentService.ListKeys',
}
const post = { method: 'POST', headers }
const kept = { request: https.request, connect: http2.connect, fetch }
const shared = new KMS()

const answered = async (request) => (await events.once(request, 'response'))[0].resume()
const overHttp2 = async (connect, own) => {
  const session = connect(URL_OF_KMS)
  await events.once(
    session
      .request({ ':method': 'POST', ...headers, ...own })
      .end('{}')
      .resume(),
    'close',
  )
  session.close()
}

/** These clients reach a running cluster. */
exports.redirected = {
  'SDK 3': () => new KMS().listKeys(),
  'SDK 3, shared': () => shared.listKeys(),
  'SDK 3, FIPS': () => new KMS({ endpoint: 'https://kms-fips.us-east-1.amazonaws.com' }).listKeys(),
  'SDK 3.100': () => new EarlyKms({}).listKeys({}),
  'SDK 2': () => new OldKms().listKeys().promise(),
  'a presigned URL': () => answered(https.get(new OldS3().getSignedUrl('getObject', { Bucket: 'orders', Key: 'a' }))),
  https: () => answered(https.request(new URL(URL_OF_KMS), post).end('{}')),
}

exports.refused = {
  'SDK 2, DynamoDB': () => new OldDynamoDb().listTables().promise(),
  fetch: () => fetch(URL_OF_KMS, { ...post, body: '{}' }),
  http2: () => overHttp2(http2.connect),
  'http2, kept': () => overHttp2(kept.connect, { ':authority': new URL(URL_OF_KMS).host }),
}

/** Only the socket sees the signatures of these clients. */
exports.refusedBySocket = {
  'https, kept': () => answered(kept.request(URL_OF_KMS, post).end('{}')),
  'https, late header': () =>
    answered(https.request(URL_OF_KMS).setHeader('Authorization', headers.authorization).end()),
  'fetch, kept': () => kept.fetch(URL_OF_KMS, { ...post, body: '{}' }),
}
