const assert = require('node:assert/strict')
const { isolateTests, startCluster } = require('hsmlab/testing')

/** Runs under runners.int.test.ts in each runner. The last two tests fail. */
module.exports = (runner) => {
  const { describe, test } = runner
  const started = startCluster()
  const { beforeAll } = isolateTests(started, runner)
  const create = async (label) => (await (await started).login()).generateKey('AES-256', { label })
  const outage = async () => {
    const cluster = await started
    await cluster.forwardClock(60_000, { keepSessions: true })
    await cluster.inject({ fault: 'kill-az', zone: `${cluster.region}a` })
  }
  const sees = (faults, keys) => async () => {
    const cluster = await started
    assert.equal((await cluster.status()).faults.length, faults)
    assert.equal((await (await cluster.login()).findKeys('orders')).length, keys)
    await create('orders')
  }

  beforeAll(() => create('orders'))
  describe('in an outage', () => {
    beforeAll(() => create('orders'))
    beforeAll(outage)
    test('first', sees(1, 2))
    test('second', sees(1, 2))
  })
  test('after the outage', sees(0, 1))
  test('is refused', async () => {
    const { endpoint, region } = await started
    const headers = {
      'content-type': 'application/x-amz-json-1.1',
      'x-amz-target': 'TrentService.DescribeKey',
      authorization: `AWS4-HMAC-SHA256 Credential=test/20260101/${region}/kms/aws4_request, SignedHeaders=host, Signature=${'0'.repeat(64)}`,
    }
    const response = await fetch(endpoint, { method: 'POST', headers, body: '{"KeyId":"alias/missing"}' })
    assert.equal(response.status, 200)
  })
  describe("with the runner's own hook", () => {
    const before = runner.beforeAll ?? runner.before
    before(outage)
    test('loses the outage', () => undefined)
  })
}
