import { DEFAULT_HOME_REGION } from '@hsmlab/domain/cluster'
import type { KnownCluster, KnownVpc, LogProblem } from '@hsmlab/operator-api'
import { DEFAULT_ACCOUNT } from '../control-plane-view.ts'
import type { Health } from './health.ts'

const clusterLine = ({ clusterId, account, region, state, hsmsServing, hsms }: KnownCluster): string =>
  `    ${clusterId} ${state}, ${hsmsServing} of ${hsms} HSMs serve clients (account ${account}, ${region})`

const clusterLines = ({ missing, clusters }: Health): ReadonlyArray<string> => [
  ...(missing === undefined ? [] : [`Not ready: ${missing}`, '']),
  ...(clusters.length === 0 ? ['There are no clusters.'] : ['Clusters:', ...clusters.map(clusterLine)]),
  '',
]

const regionLines = ({ region, vpcId, subnets }: KnownVpc): ReadonlyArray<string> => [
  `The default VPC of account ${DEFAULT_ACCOUNT} in ${region} is ${vpcId}. Its subnets:`,
  ...subnets.map((subnet) => `    ${subnet.subnetId} ${subnet.availabilityZone} ${subnet.cidr}`),
  '',
]

/** The page at `/`. It lists the services, the clusters, how to call them, and the subnets for CreateCluster. */
export const welcome = (
  services: ReadonlyArray<string>,
  vpcs: ReadonlyArray<KnownVpc>,
  health: Health,
  problems: ReadonlyArray<LogProblem>,
  isOpen: boolean,
  homeRegion = DEFAULT_HOME_REGION,
): string =>
  [
    'hsmlab: AWS CloudHSM on your own machine.',
    `AWS services at this address: ${services.join(', ')}.`,
    '',
    ...clusterLines(health),
    ...problems.flatMap(({ message }) => (message === health.missing ? [] : [message, ''])),
    `Use it with ${isOpen ? 'any credentials' : 'access keys of the IAM file'}, for example:`,
    `    aws --endpoint-url <this address> --region ${homeRegion} cloudhsmv2 describe-clusters`,
    '',
    ...vpcs.flatMap(regionLines),
    '/health says in JSON whether a cluster can be used. /metrics has metrics for Prometheus.',
    '',
  ].join('\n')
