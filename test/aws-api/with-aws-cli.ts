import type { ExecutionContext } from 'ava'
import { until } from '../support/until.ts'
import type { Arguments, Instance } from '../support/instance.ts'
import { run } from '../support/run.ts'
import { requireTool } from '../support/tools.ts'

export type Account = Readonly<{ account?: string; region?: string }>
export const DEFAULT_ACCOUNT = '000000000000'

/** An hsmlab instance for one test, with the AWS CLI pointed at it. */
export type InstanceWithAwsCli = Instance &
  Readonly<{
    /** Runs `aws cloudhsmv2 …`, and resolves to its output. Rejects if the service refuses the call. */
    aws: <A>(...args: Arguments) => Promise<A>
    /** Like `aws`, in another Region or account. */
    awsAs: (who: Account) => <A>(...args: Arguments) => Promise<A>
    /** The error output of `aws` when the service refuses the call. */
    refusal: (...args: Arguments) => Promise<string>
    refusalFor: (who: Account) => (...args: Arguments) => Promise<string>
  }>

/** Returns `undefined` if the AWS CLI is missing. */
export const withAwsCli = <I extends Instance>(
  t: ExecutionContext,
  instance: I,
): (I & InstanceWithAwsCli) | undefined => {
  const path = requireTool(t, 'aws')
  if (path === undefined) return undefined
  const call = ({ account = DEFAULT_ACCOUNT, region = 'us-east-1' }: Account, args: Arguments) =>
    run(
      path,
      ['--endpoint-url', instance.ready.endpoint, '--output', 'json', '--region', region, 'cloudhsmv2', ...args],
      {
        env: { ...instance.env, AWS_ACCESS_KEY_ID: account },
        cwd: instance.folder,
      },
    )
  const awsAs: InstanceWithAwsCli['awsAs'] =
    (who) =>
    async <A>(...args: Arguments): Promise<A> => {
      const { status, stdout, text } = await call(who, args)
      if (status !== 0) throw new Error(`aws cloudhsmv2 ${args.join(' ')}: ${text}`)
      return (stdout.length === 0 ? undefined : JSON.parse(stdout.toString())) as A
    }
  const refusalFor: InstanceWithAwsCli['refusalFor'] =
    (who) =>
    async (...args) => {
      const { status, stderr, text } = await call(who, args)
      return status === 0 ? `accepted: ${text}` : stderr.trim()
    }
  return { ...instance, aws: awsAs({}), awsAs, refusal: refusalFor({}), refusalFor }
}

type ClusterDescription = Readonly<{
  ClusterId: string
  State: string
  SourceBackupId?: string
  Certificates: Readonly<{ ClusterCertificate?: string }>
  Hsms: ReadonlyArray<Readonly<{ HsmId: string; State: string }>>
}>

/** Polls until the cluster satisfies the condition. */
export const untilCluster = (
  aws: InstanceWithAwsCli['aws'],
  clusterId: string,
  holds: (cluster: ClusterDescription) => boolean,
): Promise<ClusterDescription> =>
  until(async () => {
    const args = ['describe-clusters', '--filters', `clusterIds=${clusterId}`]
    const { Clusters } = await aws<Readonly<{ Clusters: ReadonlyArray<ClusterDescription> }>>(...args)
    const [cluster] = Clusters
    if (cluster === undefined) throw new Error(`${clusterId} is not described`)
    return cluster
  }, holds)

/** The ids of a Region's subnets, as the endpoint lists them. */
export const subnetsIn = async ({ ready }: Instance, region: string): Promise<ReadonlyArray<string>> => {
  const text = await (await fetch(ready.endpoint)).text()
  return [...text.matchAll(/(subnet-[0-9a-f]{17}) (\S+)/g)].flatMap(([, subnetId = '', zone = '']) =>
    zone.startsWith(region) ? [subnetId] : [],
  )
}
