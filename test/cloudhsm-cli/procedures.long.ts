import test, { type ExecutionContext } from 'ava'
import type { Backup } from '@aws-sdk/client-cloudhsm-v2'
import { withAwsCli } from '../aws-api/with-aws-cli.ts'
import { hsm1Cluster } from '../aws-api/hsm-type-setup.ts'
import { makeClone, onBoth } from '../clusters/clones-setup.ts'
import { type Approvers, approversIn } from '../support/approvers.ts'
import { activeHsms, createHsm, makeCa, onBench, RSA, signCsr } from '../support/bench.ts'
import { ADMIN, type Home, startInstance, USER1 } from '../support/instance.ts'
import { type Exchange, openPrompt, type Prompt } from '../support/prompt.ts'
import { until } from '../support/until.ts'
import { allHsms, args, toolFor, type User } from './crypto-user-setup.ts'
import { done, login, newPassword, onBench as atPrompt } from './quorum-setup.ts'

/** Procedures of the AWS CloudHSM User Guide that no shorter test covers. */

const signedBy = (people: Approvers, key: string, token: string): Exchange => [
  'Enter signed token file path (press enter if same as the unsigned token file):',
  () => people.signAll(key, token).then(() => ''),
]

/** Registers a new key pair named `key` as the second factor of a crypto user. */
const enableMfa = async ({ file }: Home, people: Approvers, prompt: Prompt, username: string, key: string) =>
  prompt.run(
    `user change-mfa token-sign --token ${file('mfa.json')} --username ${username} --role crypto-user --change-quorum`,
    ...newPassword('password1'),
    signedBy(people, key, file('mfa.json')),
    ['Enter public key PEM file path:', await people.keyPair(key)],
  )

/** Runs a single command that must succeed, and returns its data. */
const succeeding =
  (t: ExecutionContext, home: Home, as = ADMIN) =>
  async (line: string): Promise<unknown> => {
    const { code, data } = await toolFor(home)(as)(line)
    t.is(code, 0, `${line}: ${JSON.stringify(data)}`)
    return data
  }

test.serial(
  'after an MFA key is rotated, only the new key logs the user in',
  atPrompt(async (t, { instance, people, prompt }) => {
    const token = instance.file('login.json')
    const user1 = done({ username: 'user1', role: 'crypto-user' })
    const loginWith = (key: string) =>
      prompt.run(
        `login --username user1 --role crypto-user mfa-token-sign --token ${token}`,
        ['Enter password: ', 'password1'],
        signedBy(people, key, token),
      )
    await login(prompt, 'admin')
    t.deepEqual(await enableMfa(instance, people, prompt, 'user1', 'old'), user1)
    await prompt.run('logout')
    t.deepEqual(await loginWith('old'), user1)
    t.deepEqual(await enableMfa(instance, people, prompt, 'user1', 'new'), user1)
    await prompt.run('logout')
    t.is((await loginWith('old')).error_code, 1)
    t.deepEqual(await loginWith('new'), user1)
  }),
)

test.serial('inconsistent users are listed as in the guide, are not replicated, and can be repaired', async (t) => {
  const instance = withAwsCli(t, await startInstance(t, { permanent: true, args: ['--strict'] }))
  const people = instance && approversIn(t, instance)
  if (instance === undefined || people === undefined) return
  const admin = succeeding(t, instance)
  const create = (name: string, role = 'crypto-user') =>
    admin(`user create --username ${name} --role ${role} --password password1`)
  const without = async (zones: ReadonlyArray<string>, change: () => Promise<unknown>): Promise<void> => {
    for (const zone of zones) await instance.hsmlab('chaos', 'kill-az', zone)
    await change()
    await instance.hsmlab('chaos', 'heal')
    await allHsms(instance)
  }
  const users = async () => {
    const listed = (await admin('user list')) as Readonly<{
      users: ReadonlyArray<User & Readonly<{ mfa: ReadonlyArray<Readonly<{ status: string }>> }>>
    }>
    return listed.users
      .filter(({ username }) => username.startsWith('test_'))
      .map((user) => [user.username, user.role, user.mfa[0]?.status ?? 'off', user['cluster-coverage']].join(' '))
  }

  for (const name of ['test_deleted', 'test_mfa']) await create(name)
  await without(['us-east-1c'], async () => {
    await create('test_role', 'admin')
    await create('test_new')
    await admin('user delete --username test_deleted --role crypto-user')
    const prompt = await openPrompt(t, instance)
    if (prompt === undefined) return
    await login(prompt, 'admin')
    t.is((await enableMfa(instance, people, prompt, 'test_mfa', 'key')).error_code, 0)
    await prompt.quit()
  })
  await without(['us-east-1a', 'us-east-1b'], () => create('test_role'))
  t.deepEqual(await users(), [
    'test_deleted crypto-user off inconsistent',
    'test_mfa crypto-user inconsistent full',
    'test_new crypto-user off inconsistent',
    'test_role inconsistent off full',
  ])

  const [source, clone] = await makeClone(instance)
  const replicate = `user replicate --username test_mfa --role crypto-user --source-cluster-id ${source} --destination-cluster-id ${clone}`
  t.like(await toolFor(instance)(onBoth(ADMIN))(replicate), {
    data: 'Specified user is inconsistent across the cluster',
  })
  await instance.configure('configure-cli', 'remove-cluster', '--cluster-id', clone)

  for (const role of ['admin', 'crypto-user']) await admin(`user delete --username test_role --role ${role}`)
  await create('test_role', 'admin')
  await create('test_new')
  await admin('user delete --username test_deleted --role crypto-user')
  await admin('user change-password --username test_mfa --role crypto-user --password password2')
  t.deepEqual(await users(), [
    'test_mfa crypto-user off full',
    'test_new crypto-user off full',
    'test_role admin off full',
  ])
})

test.serial(
  'a key that a rollback has lost is recovered in a restored cluster, whose trust anchor is then rotated',
  onBench(
    async (t, bench) => {
      const { answered, configure, describe, file } = bench
      const clusterId = await hsm1Cluster(t, bench)
      const [admin, user1] = [succeeding(t, bench), succeeding(t, bench, onBoth(USER1))]
      const changeType = async (hsmType: string): Promise<void> => {
        await answered('modify-cluster', '--cluster-id', clusterId, '--hsm-type', hsmType)
        await until(
          () => describe(clusterId),
          ({ State }) => State === 'ACTIVE',
        )
        await allHsms(bench)
      }
      t.deepEqual(await admin('quorum token-sign list-quorum-values'), { user: 1, quorum: 1 })
      await changeType('hsm2m.medium')
      t.deepEqual(await admin('quorum token-sign list-quorum-values'), { user: 1, quorum: 1, cluster: 1 })
      await user1('key generate-symmetric aes --label late --key-length-bytes 32')
      await changeType('hsm1.medium')
      t.like(await user1('key list --filter attr.label=late'), { total_key_count: 0 })

      const { Backups } = await answered<Readonly<{ Backups: ReadonlyArray<Backup> }>>('describe-backups')
      const latest = Backups.find(({ HsmType }) => HsmType === 'hsm2m.medium')?.BackupId ?? ''
      const subnets = Object.values((await describe(clusterId)).SubnetMapping ?? {})
      const created = await answered<Readonly<{ Cluster: Readonly<{ ClusterId: string }> }>>(
        ...args(`create-cluster --hsm-type hsm2m.medium --mode FIPS --source-backup-id ${latest} --subnet-ids`),
        ...subnets,
      )
      const temporary = created.Cluster.ClusterId
      const described = () => describe(temporary)
      await until(described, ({ State }) => State === 'ACTIVE')
      await createHsm(bench, temporary, 'us-east-1a')
      await until(described, (cluster) => activeHsms(cluster) === 1)
      const trust = ['--hsm-ca-cert', `${bench.data}/clusters/${clusterId}/customerCA.crt`]
      await configure('configure-cli', '--cluster-id', clusterId, ...trust)
      await configure('configure-cli', 'add-cluster', '--cluster-id', temporary, ...trust)
      // The guide creates only one HSM, and does not mention the availability check.
      await configure('configure-cli', '--disable-key-availability-check')
      await user1(
        `key replicate --source-cluster-id ${temporary} --destination-cluster-id ${clusterId} --filter attr.label=late`,
      )
      t.like(await user1(`key list --filter attr.label=late --cluster-id ${clusterId}`), { total_key_count: 1 })

      await configure('configure-cli', 'remove-cluster', '--cluster-id', clusterId)
      const useCertificate = (ca: string) =>
        configure(
          'configure-cli',
          ...args(
            `--client-cert-hsm-tls-file ${file(`${ca}-client.crt`)} --client-key-hsm-tls-file ${file('client.key')}`,
          ),
        )
      await bench.openssl(...args('req -newkey rsa:2048 -nodes -keyout client.key -subj /CN=client -out client.csr'))
      for (const ca of ['old', 'new']) {
        await makeCa(bench, ca, RSA)
        await signCsr(bench, 'client.csr', ca, `${ca}-client.crt`)
      }
      await admin(`cluster mtls register-trust-anchor --path ${file('old.crt')}`)
      await useCertificate('old')
      await admin('cluster mtls set-enforcement --level cluster')
      await admin(`cluster mtls register-trust-anchor --path ${file('new.crt')}`)
      await useCertificate('new')
      await admin('cluster mtls deregister-trust-anchor --certificate-reference 0x01')
      await admin('user list')
      await useCertificate('old')
      t.is((await bench.cloudhsmCli(ADMIN, 'user', 'list')).status, 1)
    },
    '--allow-hsm1',
    '--strict',
  ),
)
