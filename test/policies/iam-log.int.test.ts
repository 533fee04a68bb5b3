import { writeFile } from 'node:fs/promises'
import test from 'ava'
import { ACCOUNT, allow, policy, to, userArn, verdict } from '@hsmlab/aws-front/testing'
import { makeHome, up } from '../support/instance.ts'
import { clientsOf, element } from './lab.ts'

const ROOT = { accessKeyId: 'AKIAROOT000000000000', secretAccessKey: 'the secret of root' }

test('users and access keys survive a restart, and replay, why and CloudTrail show them without the secret', async (t) => {
  const home = await makeHome(t)
  const trustPolicy = { Statement: { Effect: 'Allow', Action: 'sts:AssumeRole', ...to(userArn('ci')) } }
  const roles = { trusting: { policies: [], trustPolicy }, plain: { policies: [] } }
  await writeFile(
    home.file('iam.json'),
    JSON.stringify({ accounts: { [ACCOUNT]: { root: { accessKeys: [ROOT] }, roles } } }),
  )
  const start = () => up(t, home, '--empty', '--iam', home.file('iam.json'))

  const first = await start()
  const { iam } = clientsOf(first.ready.endpoint, ROOT, 'eu-west-1')
  await iam('CreateUser', { UserName: 'ci' })
  const Resource = 'arn:aws:kms:*:*:key/other'
  await iam('PutUserPolicy', {
    UserName: 'ci',
    PolicyName: 'keys',
    PolicyDocument: policy(allow('kms:*', { Resource })),
  })
  const created = await iam('CreateAccessKey', { UserName: 'ci' })
  const key = { accessKeyId: element(created, 'AccessKeyId'), secretAccessKey: element(created, 'SecretAccessKey') }
  t.regex(key.secretAccessKey, /^[\w+/]{40}$/)
  await first.stop()

  const { endpoint } = (await start()).ready
  const { kms, sts } = clientsOf(endpoint, key)
  const assume = (role: string) =>
    verdict(sts('AssumeRole', { RoleArn: `arn:aws:iam::${ACCOUNT}:role/${role}`, RoleSessionName: 'job' }))
  t.deepEqual(
    [await assume('trusting'), await assume('plain'), await verdict(kms.listKeys())],
    ['allowed', 'denied', 'denied'],
  )
  t.regex(
    (await home.hsmlab('why')).text.replaceAll(/\s+/g, ' '),
    /Statement 1 of policy keys of .*aws iam put-user-policy/,
  )
  t.is((await home.hsmlab('audit', 'verify')).status, 0)

  const LookupAttributes = [{ AttributeKey: 'ResourceName', AttributeValue: 'ci' }]
  const history = await clientsOf(endpoint, ROOT).cloudtrail('LookupEvents', { LookupAttributes })
  const replayed = (await home.hsmlab('replay')).text
  t.regex(replayed, /^iam {2}3 records\n.* user\/ci +keys AKIA/m)
  for (const text of [history, replayed]) t.true(text.includes(key.accessKeyId), text)
  for (const text of [history, replayed, (await home.hsmlab('logs')).text]) t.false(text.includes(key.secretAccessKey))
})
