const assert = require('node:assert/strict')
const { KMS } = require('@aws-sdk/client-kms')
const { S3 } = require('@aws-sdk/client-s3')
const { isolateTests, startCluster } = require('hsmlab/testing')

const OldKms = require(`${process.env.OLD_SDK}/clients/kms`)
const atImport = new KMS()
const old = new OldKms({ region: 'us-east-1', credentials: { accessKeyId: 'a', secretAccessKey: 'b' }, maxRetries: 0 })

/** Runs under own-process.int.test.ts in each runner. Nothing listens at the endpoints of its shell. */
module.exports = (runner) => {
  const started = startCluster({ services: ['kms'] })
  isolateTests(started, runner)
  runner.test('clients from the import reach the cluster', async () => {
    const own = new KMS((await started).clientConfig)
    for (const { KeyMetadata } of [await atImport.createKey(), await old.createKey().promise()])
      await own.describeKey({ KeyId: KeyMetadata.KeyId })
  })
  runner.test('another service keeps its endpoint', () =>
    assert.rejects(new S3({ maxAttempts: 1 }).listBuckets(), /ECONNREFUSED 127\.0\.0\.1:9$/),
  )
  const after = runner.afterAll ?? runner.after
  after(() => new KMS().listKeys().then(() => undefined))
}
