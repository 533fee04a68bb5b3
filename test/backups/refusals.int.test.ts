import { join } from 'node:path'
import test from 'ava'
import { sdkFor } from '../ebs/sdk.ts'
import { ADMIN, startInstance } from '../support/instance.ts'
import { run } from '../support/run.ts'
import { requireTool } from '../support/tools.ts'
import { commandsOn, USER1_VARIABLES } from './commands.ts'

test.serial('a restore names the cause and the fix before it changes anything', async (t) => {
  const instance = await startInstance(t)
  const { cli, succeeds, isRefused, generate, hsm } = commandsOn(t, instance)
  for (const name of ['bob', 'carol'])
    await cli(`user create --username ${name} --role crypto-user --password password2`)
  await generate('twice')
  await generate('twice')
  await generate('shared', ' --share-crypto-users bob carol')
  const [id, expired] = [await succeeds('create'), await succeeds('create')]
  await hsm.deleteBackup({ BackupId: expired })
  await cli('key delete --filter attr.label=shared')
  await cli('user delete --username carol --role crypto-user')
  await cli('user change-password --username user1 --role crypto-user --password password3')

  await isRefused('restore backup-abcdefghijk --replace', /no backup .* hsmlab backup list/)
  await isRefused(`restore ${expired} --replace`, /has expired[^]*restore-backup/)
  await isRefused('restore latest --key twice', /2 keys .*\n {2}0x.*\n {2}0x/)
  await isRefused('restore latest --key shared', /owner user1/, { ...USER1_VARIABLES, CLOUDHSM_PIN: 'bob:password2' })
  await isRefused('restore latest --key shared', /has changed since .*DESTINATION_CLOUDHSM_PIN/)
  await isRefused('restore latest --replace', /Add --yes/)

  const restored = await succeeds(`restore ${id} --key shared`, {
    ...USER1_VARIABLES,
    DESTINATION_CLOUDHSM_PIN: 'user1:password3',
  })
  t.regex(restored, /shared with bob again\.\n.*deleted user carol did not return/)
  t.regex(
    await cli('key list --filter attr.label=shared', { role: 'crypto-user', pin: 'bob:password2' }),
    /"total_key_count": 1/,
  )
})

test.serial('a key is not restored while the audit sink cannot store records', async (t) => {
  const instance = await startInstance(t)
  const { cli, succeeds, isRefused, generate } = commandsOn(t, instance)
  await generate('gone')
  const id = await succeeds('create')
  await cli('key delete --filter attr.label=gone')
  await instance.hsmlab('chaos', 'disk-full', 'audit-sink')
  await isRefused(`restore ${id} --key gone`, /audit sink cannot store records/)
  await instance.hsmlab('chaos', 'heal')
  t.regex(await succeeds(`restore ${id} --key gone`), /is back in/)
})

test.serial('a backup that enforces mutual TLS needs a client certificate of its own trust anchors', async (t) => {
  const openssl = requireTool(t, 'openssl')
  if (openssl === undefined) return
  const instance = await startInstance(t)
  const { cli, succeeds, isRefused, generate } = commandsOn(t, instance)
  const file = (name: string): string => join(instance.folder, name)
  const useAuthority = async (name: string): Promise<void> => {
    const request = 'req -x509 -newkey rsa:2048 -nodes -days 2'
    for (const line of [
      `${request} -subj /CN=${name} -keyout ${name}.key -out ${name}.crt`,
      `${request} -subj /CN=client -keyout client.key -out client.crt -CA ${name}.crt -CAkey ${name}.key`,
    ])
      t.is((await run(openssl, line.split(' '), { cwd: instance.folder })).status, 0)
    const args = ['cluster', 'mtls', 'register-trust-anchor', '--path', file(`${name}.crt`)]
    t.is((await instance.cloudhsmCli(ADMIN, ...args)).status, 0)
  }
  await generate('one')
  await generate('two')
  await useAuthority('old')
  await instance.configure(
    'configure-cli',
    '--client-cert-hsm-tls-file',
    file('client.crt'),
    '--client-key-hsm-tls-file',
    file('client.key'),
  )
  await cli('cluster mtls set-enforcement --level cluster', ADMIN)
  const id = await succeeds('create')
  for (const label of ['one', 'two']) await cli(`key delete --filter attr.label=${label}`)
  t.regex(await succeeds(`restore ${id} --key one`), /is back in/)

  await cli('cluster mtls set-enforcement --level none', ADMIN)
  await useAuthority('new')
  await isRefused(`restore ${id} --key two`, /enforces mutual TLS[^]*configure-cli/)
  await isRefused(`restore ${id} --replace`, /will not be able to connect[^]*Add --yes/)
})

test.serial("show names the rules of a changed security group, and its hints have the user's folder", async (t) => {
  const instance = await startInstance(t)
  const { succeeds, hsm } = commandsOn(t, instance)
  const ec2 = sdkFor(t, instance.ready.endpoint)?.('EC2')
  if (ec2 === undefined) return
  const GroupId = (await hsm.describeClusters({})).Clusters?.[0]?.SecurityGroup
  const id = await succeeds('create')
  const ports = { IpProtocol: 'tcp', FromPort: 2223, ToPort: 2225 }
  await ec2('createTags', { Resources: [GroupId ?? ''], Tags: [{ Key: 'team', Value: 'a' }] })
  t.notRegex(await succeeds(`show ${id}`), /security group/)
  await ec2('authorizeSecurityGroupIngress', { GroupId, ...ports, CidrIp: '10.0.0.0/16' })
  await ec2('revokeSecurityGroupIngress', { GroupId, IpPermissions: [{ ...ports, UserIdGroupPairs: [{ GroupId }] }] })
  const shown = await succeeds(`show ${id} --data ${instance.data}`)
  t.regex(shown, /default rules \(tcp 2223-2225 from its members, .*yours \(tcp 2223-2225 from 10\.0\.0\.0\/16, /)
  t.regex(shown, /--replace --data /)
})
