import test from 'ava'
import { startInstance } from '../support/instance.ts'
import { run } from '../support/run.ts'
import { toolOf } from '../support/tools.ts'
import { newestBackup } from './backups-setup.ts'
import { withAwsCli } from './with-aws-cli.ts'

const CONSUMER = '222233334444'

test('a backup is shared by a policy, promoted and unshared, as "Working with shared backups" describes', async (t) => {
  const instance = withAwsCli(t, await startInstance(t))
  if (instance === undefined) return
  const { aws, awsAs, env, refusal } = instance
  const ram = async (...args: ReadonlyArray<string>): Promise<string> =>
    (await run(toolOf(t, 'aws'), ['--output', 'text', 'ram', ...args], { env })).text.trim()
  const { BackupArn: arn } = await newestBackup(instance)
  const listedByConsumer = (): Promise<ReadonlyArray<string>> =>
    awsAs({ account: CONSUMER })('describe-backups', '--shared', '--query', 'Backups[].BackupArn')
  const actions = ['cloudhsm:CreateCluster', 'cloudhsm:DescribeBackups']
  const Statement = [{ Effect: 'Allow', Principal: { AWS: [CONSUMER] }, Action: actions, Resource: arn }]
  await aws(
    'put-resource-policy',
    '--resource-arn',
    arn,
    '--policy',
    JSON.stringify({ Version: '2012-10-17', Statement }),
  )
  t.deepEqual(await listedByConsumer(), [])

  const own = ['--resource-owner', 'SELF']
  const share = await ram('list-resources', ...own, '--resource-arns', arn, '--query', 'resources[].resourceShareArn')
  const featureSet = (): Promise<string> =>
    ram('get-resource-shares', ...own, '--resource-share-arns', share, '--query', 'resourceShares[].featureSet')
  const unshare = (): Promise<string> =>
    ram('disassociate-resource-share', '--resource-share-arn', share, '--resource-arns', arn)
  t.is(await featureSet(), 'CREATED_FROM_POLICY')
  t.regex(await unshare(), /OperationNotPermittedException/)
  t.is(await ram('promote-resource-share-created-from-policy', '--resource-share-arn', share), 'True')
  t.is(await featureSet(), 'STANDARD')
  t.deepEqual(await listedByConsumer(), [arn])

  t.regex(await unshare(), /DISASSOCIATED/)
  t.deepEqual(await listedByConsumer(), [])
  t.regex(await refusal('delete-resource-policy', '--resource-arn', arn), /ResourceNotFound/)
})
