/** A file for jest that mocks Node's modules and timers before it loads the kit. */
const runner = require('@jest/globals')

for (const name of ['fs', 'fs/promises', 'child_process', 'crypto', 'net', 'os', 'http', 'https', 'http2'])
  runner.jest.mock(`node:${name}`)
runner.jest.useFakeTimers()
const { isolateTests, startCluster } = require('hsmlab/testing')

const started = startCluster()
isolateTests(started, runner)
runner.jest.runAllTimers()
runner.afterAll(async () => (await started).stop())
runner.test('the cluster runs', async () => runner.expect((await (await started).status()).clusters).toHaveLength(1))
