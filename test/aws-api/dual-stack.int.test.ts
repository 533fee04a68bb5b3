import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { bin, startInstance } from '../support/instance.ts'
import { run } from '../support/run.ts'
import { until } from '../support/until.ts'
import { withAwsCli } from './with-aws-cli.ts'

test('a configure tool accepts the IPv6 address of an HSM in a DUALSTACK cluster', async (t) => {
  const instance = withAwsCli(t, await startInstance(t))
  if (instance === undefined) return
  const { aws, data, env } = instance
  const subnet = await aws<string>('describe-clusters', '--query', 'Clusters[0].SubnetMapping."us-east-1a"')
  const kind = ['--hsm-type', 'hsm2m.medium', '--mode', 'FIPS', '--network-type', 'DUALSTACK']
  const id = await aws<string>('create-cluster', ...kind, '--subnet-ids', subnet, '--query', 'Cluster.ClusterId')
  const state = ['--filters', `clusterIds=${id}`, '--query', 'Clusters[0].State']
  await until(
    () => aws<string>('describe-clusters', ...state),
    (seen) => seen === 'UNINITIALIZED',
  )
  const place = ['--cluster-id', id, '--availability-zone', 'us-east-1a']
  const [ipV4, ipV6] = await aws<[string, string]>('create-hsm', ...place, '--query', 'Hsm.[EniIp,EniIpV6]')
  const configured = await run(NODE, [bin('configure-cli'), '-a', ipV6], { env })
  t.is(configured.status, 0, configured.text)
  t.true((await readFile(join(data, 'etc/cloudhsm-cli.cfg'), 'utf8')).includes(`"${ipV4}"`), configured.text)
})
