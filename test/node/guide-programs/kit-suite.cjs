const { execFileSync } = require('node:child_process')
const { createPrivateKey, sign, verify } = require('node:crypto')
const { readFileSync } = require('node:fs')
const { ok, throws } = require('node:assert')
const { isolateTests, startCluster } = require('hsmlab/testing')

/** Only a signature in the file's own cluster fails when that cluster has lost its zones. Each test follows a reset. */
module.exports = (runner, name) => {
  const started = startCluster()
  const { beforeAll } = isolateTests(started, runner)
  const data = Buffer.from('data')
  const makeKey = async (label) => {
    execFileSync('sh', ['make-key.sh', label], { env: (await started).environment })
    return { key: createPrivateKey(readFileSync(label + '.key')), publicKey: readFileSync(label + '.pub') }
  }
  const signs = ({ key, publicKey }) => ok(verify('sha256', data, publicKey, sign('sha256', data, key)))
  let lasting, earlier
  beforeAll(async () => signs((lasting = await makeKey(`${name}-lasting`))))
  for (const round of [1, 2]) {
    runner.test('round ' + round, async () => {
      const cluster = await started
      const fresh = await makeKey(name)
      if (earlier) throws(() => signs(earlier), /CloudHSM cannot sign/)
      signs(lasting)
      signs((earlier = fresh))
      for (const zone of 'abc') await cluster.inject({ fault: 'kill-az', zone: cluster.region + zone })
      throws(() => signs(fresh), /CloudHSM cannot sign/)
    })
  }
}
