import test from 'ava'
import { clientsOf, element } from '../policies/lab.ts'
import { shareInstance } from '../support/shared-instance.ts'
import { until } from '../support/until.ts'

const shared = shareInstance(test, { args: ['--strict'] })

const clientsFor = async (credentials: Parameters<typeof clientsOf>[1]) => {
  const clients = clientsOf((await shared()).ready.endpoint, credentials)
  const createCluster = async (more: object = {}) => {
    const SubnetIds = [element(await clients.ec2('DescribeSubnets', {}), 'subnetId')]
    const headers = { 'content-type': 'application/x-amz-json-1.1', 'x-amz-target': 'BaldrApiService.CreateCluster' }
    return clients.post(
      'cloudhsm',
      headers,
      JSON.stringify({ HsmType: 'hsm2m.medium', Mode: 'FIPS', SubnetIds, ...more }),
    )
  }
  return { ...clients, createCluster }
}
const rootOf = (account: string) => clientsFor({ accessKeyId: account, secretAccessKey: 'any' })

test.serial('in strict mode, a DUALSTACK cluster is accepted, as on AWS', async (t) => {
  const { createCluster } = await rootOf('111111111111')
  await t.notThrowsAsync(createCluster({ NetworkType: 'DUALSTACK' }))
})

test.serial(
  'in strict mode, a federated user needs the service-linked role, which stays while a cluster exists',
  async (t) => {
    const { iam, sts } = await rootOf('222222222222')
    const token = await sts('GetFederationToken', { Name: 'guest' })
    const federated = await clientsFor({
      accessKeyId: element(token, 'AccessKeyId'),
      secretAccessKey: element(token, 'SecretAccessKey'),
      sessionToken: element(token, 'SessionToken'),
    })
    const role = { RoleName: 'AWSServiceRoleForCloudHSM' }
    const createRole = () => iam('CreateServiceLinkedRole', { AWSServiceName: 'cloudhsm.amazonaws.com' })
    const deleteRole = async () => {
      const DeletionTaskId = element(await iam('DeleteServiceLinkedRole', role), 'DeletionTaskId')
      return element(await iam('GetServiceLinkedRoleDeletionStatus', { DeletionTaskId }), 'Status')
    }
    await createRole()
    t.is(await deleteRole(), 'SUCCEEDED')
    await t.throwsAsync(federated.createCluster(), { message: /federated user cannot/ })
    await createRole()
    await federated.createCluster()
    t.is(await deleteRole(), 'FAILED')
    await t.notThrowsAsync(iam('GetRole', role))
  },
)

test.serial('in strict mode, an idle HSM has two sessions, with the unit Count or None', async (t) => {
  const { post } = await rootOf('000000000000')
  const headers = {
    'content-type': 'application/x-amz-json-1.0',
    'x-amz-target': 'GraniteServiceVersion20100801.GetMetricStatistics',
  }
  const now = Math.floor(Date.now() / 1000)
  const query = {
    Namespace: 'AWS/CloudHSM',
    MetricName: 'HsmSessionCount',
    StartTime: now - 600,
    EndTime: now + 600,
    Period: 1200,
  }
  const read = (Unit: string) =>
    post('monitoring', headers, JSON.stringify({ ...query, Statistics: ['Minimum'], Unit }))
  for (const unit of ['Count', 'None'])
    await until(
      () => read(unit),
      (text) => text.includes('"Minimum":2'),
    )
  t.notRegex(await read('Bytes'), /Minimum/)
})
