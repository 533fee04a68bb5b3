import { writeFile } from 'node:fs/promises'
import type { ExecutionContext } from 'ava'
import type { Cluster } from '@aws-sdk/client-cloudhsm-v2'
import { until } from './until.ts'
import { type Instance, startInstance, type Arguments } from './instance.ts'
import { type CommandResult, run } from './run.ts'
import { requireTool } from './tools.ts'

/** An empty instance, and the tools that the User Guide uses to create a cluster. */
export type Bench = Instance &
  Readonly<{
    /** Runs `aws cloudhsmv2 …` with only the environment that `hsmlab env` exports. */
    aws: (...args: Arguments) => Promise<CommandResult>
    /** Like `aws`, but parses the output. The test fails if the call is rejected. */
    answered: <A>(...args: Arguments) => Promise<A>
    openssl: (...args: Arguments) => Promise<string>
    describe: (clusterId: string) => Promise<Cluster>
  }>

const startBench = async (t: ExecutionContext, options: Arguments): Promise<Bench | undefined> => {
  const awsPath = requireTool(t, 'aws')
  const opensslPath = requireTool(t, 'openssl')
  if (awsPath === undefined || opensslPath === undefined) return undefined
  const instance = await startInstance(t, { permanent: true, args: ['--empty', ...options] })
  const { env, folder: cwd } = instance
  const aws: Bench['aws'] = (...args) => run(awsPath, ['--output', 'json', 'cloudhsmv2', ...args], { env, cwd })
  const answered = async <A>(...args: Arguments): Promise<A> => {
    const { status, stdout, text } = await aws(...args)
    if (status !== 0) throw new Error(`aws cloudhsmv2 ${args.join(' ')}: ${text}`)
    return (stdout.length === 0 ? undefined : JSON.parse(stdout.toString())) as A
  }
  return {
    ...instance,
    aws,
    answered,
    openssl: async (...args) => {
      const { status, text } = await run(opensslPath, args, { cwd })
      if (status !== 0) throw new Error(`openssl ${args.join(' ')}: ${text}`)
      return text
    },
    describe: async (clusterId) => {
      const { Clusters } = await answered<Readonly<{ Clusters: ReadonlyArray<Cluster> }>>(
        'describe-clusters',
        '--filters',
        `clusterIds=${clusterId}`,
      )
      return Clusters[0] ?? {}
    },
  }
}

const subnetsOf = async ({ ready }: Bench): Promise<ReadonlyArray<string>> =>
  [...(await (await fetch(ready.endpoint)).text()).matchAll(/subnet-[0-9a-f]{17}/g)].map(([subnetId]) => subnetId)

/** Runs the test body against an empty instance, if the tools are installed. */
export const onBench =
  (body: (t: ExecutionContext, bench: Bench) => Promise<void>, ...options: Arguments) =>
  async (t: ExecutionContext): Promise<void> => {
    const bench = await startBench(t, options)
    if (bench !== undefined) await body(t, bench)
  }

export const createCluster = async (bench: Bench, hsmType = 'hsm2m.medium'): Promise<string> => {
  const { answered, describe } = bench
  const args = ['create-cluster', '--hsm-type', hsmType, '--mode', 'FIPS', '--subnet-ids', ...(await subnetsOf(bench))]
  const { Cluster: created } = await answered<Readonly<{ Cluster: Cluster }>>(...args)
  const clusterId = created.ClusterId ?? ''
  await until(
    () => describe(clusterId),
    ({ State }) => State === 'UNINITIALIZED',
  )
  return clusterId
}

export const activeHsms = ({ Hsms }: Cluster): number => Hsms?.filter(({ State }) => State === 'ACTIVE').length ?? 0

export const createHsm = ({ answered }: Bench, clusterId: string, zone: string) =>
  answered<Readonly<{ Hsm: Readonly<{ HsmId: string; EniIp: string; EniId: string }> }>>(
    'create-hsm',
    '--cluster-id',
    clusterId,
    '--availability-zone',
    zone,
  )

export const makeCa = async ({ openssl }: Bench, name: string, algorithm: Arguments): Promise<void> => {
  await openssl('genpkey', ...algorithm, '-out', `${name}.key`)
  await openssl(
    'req',
    '-new',
    '-x509',
    '-days',
    '3652',
    '-key',
    `${name}.key`,
    '-subj',
    `/CN=${name}`,
    '-out',
    `${name}.crt`,
  )
}

export const signCsr = ({ openssl }: Bench, csr: string, ca: string, out: string, days = '3652') =>
  openssl(
    'x509',
    '-req',
    '-days',
    days,
    '-in',
    csr,
    '-CA',
    `${ca}.crt`,
    '-CAkey',
    `${ca}.key`,
    '-CAcreateserial',
    '-out',
    out,
  )

export const RSA: Arguments = ['-algorithm', 'RSA', '-pkeyopt', 'rsa_keygen_bits:2048']
export const EC: Arguments = ['-algorithm', 'EC', '-pkeyopt', 'ec_paramgen_curve:P-256']

/** Writes the certificates of an uninitialized cluster into the folder. */
export const writeCertificates = async ({ file }: Bench, { Certificates: all }: Cluster): Promise<void> => {
  await writeFile(file('cluster.csr'), all?.ClusterCsr ?? '')
  await writeFile(file('hsm.crt'), all?.HsmCertificate ?? '')
  await writeFile(file('aws-hardware.crt'), all?.AwsHardwareCertificate ?? '')
  await writeFile(file('manufacturer-hardware.crt'), all?.ManufacturerHardwareCertificate ?? '')
}

export const initializeArguments = (clusterId: string, cert: string, anchor: string): Arguments => [
  'initialize-cluster',
  '--cluster-id',
  clusterId,
  '--signed-cert',
  `file://${cert}`,
  '--trust-anchor',
  `file://${anchor}`,
]

/** Creates an ACTIVE cluster with an HSM in each zone, activated through the first HSM. Its admin is `admin:password1`. */
export const activeCluster = async (bench: Bench, hsmType: string, zones: Arguments): Promise<string> => {
  const { answered, describe } = bench
  const clusterId = await createCluster(bench, hsmType)
  const comes = (holds: (cluster: Cluster) => boolean) => until(() => describe(clusterId), holds)
  const [first = '', ...others] = zones
  await createHsm(bench, clusterId, first)
  await writeCertificates(bench, await comes((cluster) => activeHsms(cluster) === 1))
  await makeCa(bench, 'customerCA', RSA)
  await signCsr(bench, 'cluster.csr', 'customerCA', 'cluster.crt')
  await answered(...initializeArguments(clusterId, 'cluster.crt', 'customerCA.crt'))
  await comes(({ State }) => State === 'INITIALIZED')
  await bench.cloudhsmCli(undefined, 'cluster', 'activate', '--password', 'password1')
  await comes(({ State }) => State === 'ACTIVE')
  for (const zone of others) await createHsm(bench, clusterId, zone)
  await comes((cluster) => activeHsms(cluster) === zones.length && cluster.State === 'ACTIVE')
  return clusterId
}
