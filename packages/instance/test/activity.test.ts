import test from 'ava'
import { faultNames } from '@hsmlab/operator-api'
import type { HttpHead } from '@hsmlab/ports'
import { type Activity, openActivity } from '../src/services/activity.ts'

const request = (target: string) => ({ headers: { 'x-amz-target': target } }) as unknown as HttpHead

const scopeAfter = async (act: (activity: Activity) => unknown) => {
  const activity = openActivity(() => undefined)
  activity.clear('all')
  await act(activity)
  return activity.scope()
}

test('an unknown call, and every fault but aws, counts as a change of everything', async (t) => {
  t.is(await scopeAfter(({ noteOperatorCall }) => noteOperatorCall('aNewMethod', {})), 'all')
  for (const target of ['', 'NewService.Get', 'TrentService.ConnectCustomKeyStore'])
    t.is(await scopeAfter(({ noteAwsRequest }) => noteAwsRequest(request(target))), 'all')
  for (const fault of faultNames)
    t.is(
      await scopeAfter(({ noteOperatorCall }) => noteOperatorCall('chaosInject', { fault: { fault } })),
      fault === 'aws' ? 'region' : 'all',
    )
})

test("a program's request counts although it arrives during the check of a start", async (t) => {
  const sends = [
    (activity: Activity) => activity.openCli()(),
    (activity: Activity) => activity.noteAwsRequest(request('')),
  ]
  for (const send of sends) {
    t.is(await scopeAfter((activity) => activity.ignoringOwn(async () => send(activity))), 'nothing')
    t.is(await scopeAfter((activity) => activity.ignoringOwn(async () => [send(activity), send(activity)])), 'all')
  }
})

test('a restart of the Region does not clear a request to the cluster', async (t) => {
  t.is(await scopeAfter(({ noteChange, clear }) => [noteChange(), clear('region')]), 'all')
})
