import { writeFile } from 'node:fs/promises'
import type { ExecutionContext } from 'ava'
import { type InstanceWithAwsCli, subnetsIn, untilCluster } from '../aws-api/with-aws-cli.ts'
import { ADMIN, type CliLogin, dataOf, USER1 } from './instance.ts'
import { run } from './run.ts'
import { toolOf } from './tools.ts'

type OpenSsl = (line: string) => Promise<Buffer>
type Cli = <A>(line: string, as?: CliLogin) => Promise<A>

/** Runs `openssl` and `cloudhsm-cli` for the cluster. A failed command fails the test. */
type Commands = Readonly<{ openssl: OpenSsl; cli: Cli }>

/** Creates a non-FIPS cluster with one HSM and a crypto user, and configures `cloudhsm-cli` for it. Its CA is `ca.crt`. */
export const makeNonFipsCluster = async (t: ExecutionContext, instance: InstanceWithAwsCli): Promise<Commands> => {
  const { aws, configure, file, folder: cwd } = instance
  const openssl: OpenSsl = async (line) => {
    const result = await run(toolOf(t, 'openssl'), line.split(' '), { cwd })
    t.is(result.status, 0, `openssl ${line}: ${result.text}`)
    return result.stdout
  }
  const cli: Cli = async (line, as = USER1) => {
    const result = await instance.cloudhsmCli(as, ...line.split(' '))
    t.is(result.status, 0, `${line}: ${result.text}`)
    return dataOf(result)
  }
  const subnets = await subnetsIn(instance, 'us-east-1')
  const kind = ['--hsm-type', 'hsm2m.medium', '--mode', 'NON_FIPS', '--subnet-ids', ...subnets]
  const { Cluster } = await aws<Readonly<{ Cluster: Readonly<{ ClusterId: string }> }>>('create-cluster', ...kind)
  const named = ['--cluster-id', Cluster.ClusterId]
  await untilCluster(aws, Cluster.ClusterId, ({ State }) => State === 'UNINITIALIZED')
  await aws('create-hsm', ...named, '--availability-zone', 'us-east-1a')
  const { Certificates } = await untilCluster(aws, Cluster.ClusterId, ({ Hsms }) => Hsms[0]?.State === 'ACTIVE')
  await writeFile(file('cluster.csr'), (Certificates as Readonly<{ ClusterCsr?: string }>).ClusterCsr ?? '')
  await openssl('req -new -x509 -days 3652 -newkey rsa:2048 -nodes -keyout ca.key -subj /CN=ca -out ca.crt')
  await openssl('x509 -req -days 3652 -in cluster.csr -CA ca.crt -CAkey ca.key -CAcreateserial -out cluster.crt')
  const certificates = ['--signed-cert', `file://${file('cluster.crt')}`, '--trust-anchor', `file://${file('ca.crt')}`]
  await aws('initialize-cluster', ...named, ...certificates)
  await untilCluster(aws, Cluster.ClusterId, ({ State }) => State === 'INITIALIZED')
  await configure('configure-cli', ...named, '--hsm-ca-cert', file('ca.crt'), '--disable-key-availability-check')
  await cli('cluster activate --password password1')
  await cli('user create --username user1 --role crypto-user --password password1', ADMIN)
  return { openssl, cli }
}
