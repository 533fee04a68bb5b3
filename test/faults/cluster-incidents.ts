import { readFile, writeFile } from 'node:fs/promises'
import {
  CloudHSMV2Client,
  type Cluster,
  CreateClusterCommand,
  CreateHsmCommand,
  DeleteHsmCommand,
  DescribeBackupsCommand,
  DescribeClustersCommand,
  InitializeClusterCommand,
} from '@aws-sdk/client-cloudhsm-v2'
import type { ExecutionContext } from 'ava'
import { agreement, hsmsOf, makeKey, moreSignatures, noneFailed, succeeds } from '../support/cluster.ts'
import { ADMIN, dataOf, type Instance, PIN, USER1 } from '../support/instance.ts'
import { labelsOf } from '../support/nats-services.ts'
import { systemPrograms } from '../support/pkcs11.ts'
import { wireSigners } from '../support/signers.ts'
import { until } from '../support/until.ts'

/** The incidents of a cluster as real clients see them. Each check takes an instance with one cluster of three HSMs, embedded or over NATS. */

type UserList = Readonly<{ users: ReadonlyArray<Readonly<{ username: string; 'cluster-coverage': string }>> }>

const awsOf = (t: ExecutionContext, { ready }: Instance) => {
  const credentials = { accessKeyId: '000000000000', secretAccessKey: 'anything' }
  const aws = new CloudHSMV2Client({ endpoint: ready.endpoint, region: 'us-east-1', credentials })
  t.teardown(() => aws.destroy())
  const newest = async (): Promise<Cluster> => (await aws.send(new DescribeClustersCommand({}))).Clusters?.at(-1) ?? {}
  return { aws, newest }
}

const statesOf = ({ Hsms = [] }: Cluster): string => Hsms.map(({ State }) => State).join(' ')

export const replacesHsms = async (t: ExecutionContext, instance: Instance): Promise<void> => {
  const { aws, newest } = awsOf(t, instance)
  const { ClusterId, Hsms: [first, ...others] = [] } = await newest()
  await makeKey(t, instance, 'before')
  const signers = await wireSigners(t, instance, 1)
  t.teardown(async () => void (await Promise.all(signers.map((signer) => signer.stop()))))
  const replaced = await instance.hsmlab('chaos', 'replace-hsm', first?.HsmId ?? '')
  const after = await newest()
  const successor = after.Hsms?.at(-1)
  t.is(replaced.text.trim(), `${first?.HsmId} was replaced by ${successor?.HsmId} at 10.0.1.11.`)
  t.is(statesOf(after), 'ACTIVE ACTIVE ACTIVE')
  t.like(successor, { AvailabilityZone: 'us-east-1a', EniIp: '10.0.1.11' })
  await moreSignatures(signers, 2)
  noneFailed(t, signers, 'replace-hsm')
  await Promise.all(signers.map((signer) => signer.stop()))

  for (const { HsmId } of others) await aws.send(new DeleteHsmCommand({ ClusterId, HsmId }))
  await until(newest, (cluster) => statesOf(cluster) === 'ACTIVE')
  await succeeds(t, instance, 'chaos', 'replace-hsm', successor?.HsmId ?? '')
  t.deepEqual(
    (await newest()).Hsms?.map(({ EniIp }) => EniIp),
    ['10.0.1.12'],
  )
  await instance.configure('configure-cli', '--disable-key-availability-check')
  t.true((await labelsOf(instance)).includes('before'))
}

export const failsCallsDuringBackup = async (t: ExecutionContext, instance: Instance): Promise<void> => {
  const programs = systemPrograms(t, instance)
  if (programs === undefined) return
  const { aws } = awsOf(t, instance)
  const backups = async () => (await aws.send(new DescribeBackupsCommand({}))).Backups?.length ?? 0
  const random = () => programs.tool('--login', '--pin', PIN, '--generate-random', '8')
  const [signer] = await wireSigners(t, instance, 1)
  if (signer === undefined) return t.fail()
  t.teardown(signer.stop)
  const before = await backups()

  await succeeds(t, instance, 'chaos', 'backup')
  await until(backups, (count) => count === before + 1)
  await until(
    async () => signer.failures().length,
    (count) => count > 0,
  )
  const signed = signer.count()
  await until(
    async () => signer.count(),
    (count) => count > signed,
  )
  await signer.stop()
  t.deepEqual([...new Set(signer.failures())], ['CKR_FUNCTION_FAILED'])

  await succeeds(t, instance, 'chaos', 'backup', '--percent', '100')
  t.not((await random()).status, 0)
  t.regex((await instance.hsmlab('why')).text, /C_GenerateRandom[^]*taking a backup[^]*hsmlab chaos heal backup/)
  const generate = ['key', 'generate-symmetric', 'aes', '--label', 'during', '--key-length-bytes', '32']
  t.regex((await instance.cloudhsmCli(USER1, ...generate)).text, /taking a backup/)

  await succeeds(t, instance, 'chaos', 'heal', 'backup')
  t.is((await random()).status, 0)
  t.false((await labelsOf(instance)).includes('during'))
  t.is(await backups(), before + 1)
}

export const missesUsersWhileJoining = async (t: ExecutionContext, instance: Instance): Promise<void> => {
  const { newest } = awsOf(t, instance)
  const create = () =>
    instance.cloudhsmCli(ADMIN, ...'user create --username late --role crypto-user --password password2'.split(' '))
  const coverage = async () =>
    dataOf<UserList>(await instance.cloudhsmCli(ADMIN, 'user', 'list')).users.find(
      ({ username }) => username === 'late',
    )?.['cluster-coverage']
  await succeeds(t, instance, 'chaos', 'slow-join')
  const [first] = await hsmsOf(instance)
  t.regex((await instance.hsmlab('chaos', 'replace-hsm', first?.hsmId ?? '')).text, /is being replaced by/)
  t.is((await create()).status, 0)
  await makeKey(t, instance, 'meanwhile')
  t.is(await coverage(), 'full')
  t.is(statesOf(await newest()), 'ACTIVE ACTIVE ACTIVE CREATE_IN_PROGRESS')

  await succeeds(t, instance, 'chaos', 'heal')
  await until(newest, (cluster) => statesOf(cluster) === 'ACTIVE ACTIVE ACTIVE')
  await agreement(instance, 3)
  t.is(await coverage(), 'inconsistent')
  t.is((await create()).status, 0)
  t.is(await coverage(), 'full')
}

export const staysInitialized = async (t: ExecutionContext, instance: Instance): Promise<void> => {
  const programs = systemPrograms(t, instance)
  if (programs === undefined) return
  const { aws, newest } = awsOf(t, instance)
  const SubnetIds = Object.values((await newest()).SubnetMapping ?? {})
  await aws.send(new CreateClusterCommand({ HsmType: 'hsm2m.medium', Mode: 'FIPS', SubnetIds }))
  const { ClusterId = '' } = await until(newest, ({ State }) => State === 'UNINITIALIZED')
  const createHsm = () => aws.send(new CreateHsmCommand({ ClusterId, AvailabilityZone: 'us-east-1a' }))
  await createHsm()
  const { Certificates } = await until(newest, (cluster) => statesOf(cluster) === 'ACTIVE')
  await writeFile(instance.file('cluster.csr'), Certificates?.ClusterCsr ?? '')
  const ca = 'req -new -x509 -days 3652 -newkey rsa:2048 -nodes -keyout ca.key -subj /CN=ca -out ca.crt'
  const signed = 'x509 -req -days 3652 -in cluster.csr -CA ca.crt -CAkey ca.key -CAcreateserial -out cluster.crt'
  for (const line of [ca, signed]) await programs.openssl(...line.split(' '))
  const read = (name: string) => readFile(instance.file(name), 'utf8')
  const certificates = { SignedCert: await read('cluster.crt'), TrustAnchor: await read('ca.crt') }
  await aws.send(new InitializeClusterCommand({ ClusterId, ...certificates }))
  await until(newest, ({ State }) => State === 'INITIALIZED')
  await instance.configure('configure-cli', '--cluster-id', ClusterId, '--hsm-ca-cert', instance.file('ca.crt'))

  await succeeds(t, instance, 'chaos', 'slow-activation')
  const activated = await instance.cloudhsmCli(undefined, 'cluster', 'activate', '--password', 'password1')
  t.is(activated.status, 0, activated.text)
  const user = 'user create --username early --role crypto-user --password password2'
  t.is((await instance.cloudhsmCli(ADMIN, ...user.split(' '))).status, 0)
  t.is((await newest()).State, 'INITIALIZED')
  await t.throwsAsync(createHsm, {
    name: 'CloudHsmInvalidRequestException',
    message: `Cluster '${ClusterId}' already contains an HSM but has not yet been fully activated`,
  })

  await succeeds(t, instance, 'chaos', 'heal')
  await until(newest, ({ State }) => State === 'ACTIVE')
  await createHsm()
  await until(newest, (cluster) => statesOf(cluster) === 'ACTIVE ACTIVE')
}
