import { CloudWatchLogs } from '@aws-sdk/client-cloudwatch-logs'
import test from 'ava'
import { ACCOUNT, performHint, roleArn } from '@hsmlab/aws-front/testing'
import { Name, openLab } from './aws-suite/check.ts'

test('the call succeeds after the hinted command for a missing log group', async (t) => {
  const { api, hints, user } = await openLab(t, true)
  const CloudWatchLogsLogGroupArn = `arn:aws:logs:us-east-1:${ACCOUNT}:log-group:tr:*`
  const call = () => api.updateTrail({ Name, CloudWatchLogsLogGroupArn, CloudWatchLogsRoleArn: roleArn('admin') })
  await t.throwsAsync(call, { name: 'InvalidCloudWatchLogsLogGroupArnException' })
  await performHint(hints.at(-1), { 'logs us-east-1': new CloudWatchLogs(user('owner')) })
  await t.notThrowsAsync(call)
})
