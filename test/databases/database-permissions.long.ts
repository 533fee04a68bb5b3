import { writeFile } from 'node:fs/promises'
import test from 'ava'
import { CANARY, databaseTools, untilStatus } from './database-tools.ts'
import { makeHome, up } from '../support/instance.ts'

const keyOf = (name: string) => ({ accessKeyId: `AKIA${name.toUpperCase().padEnd(16, '0')}`, secretAccessKey: name })
const userOf = (name: string, ...Statement: ReadonlyArray<object>) => ({
  accessKeys: [keyOf(name)],
  policies: [{ Version: '2012-10-17', Statement }],
})
const DATABASES = { Effect: 'Allow', Action: ['rds:*', 'redshift:*'], Resource: '*' }
/** Allows the use of keys only through one service. */
const through = (service: string, ...Action: ReadonlyArray<string>) => ({
  Effect: 'Allow',
  Action: ['kms:CreateGrant', 'kms:DescribeKey', 'kms:Decrypt', ...Action],
  Resource: '*',
  Condition: { StringLike: { 'kms:ViaService': `${service}.*.amazonaws.com` } },
})
const users = {
  operator: userOf('operator', DATABASES, through('rds', 'kms:ReEncrypt*'), through('redshift', 'kms:GenerateDataKey')),
  keyless: userOf('keyless', DATABASES),
}
const IAM = { accounts: { 111122223333: { root: { accessKeys: [keyOf('root')] }, users } } }

test('creating, copying or restoring a database needs permission on its key, but a running database needs only its grant', async (t) => {
  const tools = databaseTools(t)
  if (tools === undefined) return
  const home = await makeHome(t)
  await writeFile(home.file('iam.json'), JSON.stringify(IAM))
  const instance = await up(t, home, '--empty', '--iam', home.file('iam.json'))
  const as = (name: string, region = 'us-east-1') => {
    const { accessKeyId, secretAccessKey } = keyOf(name)
    const env = { ...instance.env, AWS_ACCESS_KEY_ID: accessKeyId, AWS_SECRET_ACCESS_KEY: secretAccessKey }
    return (...args: ReadonlyArray<string>) => tools.awsAt({ ...instance, env })('--region', region, ...args)
  }
  const [operator, keyless, far] = [as('operator'), as('keyless'), as('operator', 'eu-west-1')]
  const newKey = (region: string) => as('root', region)('kms', 'create-key', '--query', 'KeyMetadata.Arn')
  const [key, farKey] = [await newKey('us-east-1'), await newKey('eu-west-1')]
  const login = ['--master-username', 'owner', '--master-user-password', 'Pass-word-1', '--kms-key-id', key]

  const sales = ['--cluster-identifier', 'sales']
  const cluster = ['redshift', 'create-cluster', ...sales, '--node-type', 'ra3.large', ...login]
  t.regex(await keyless(...cluster), /UnauthorizedOperation.*kms:DescribeKey/)
  t.regex(await operator(...cluster), /creating/)
  await untilStatus(() => keyless('redshift', 'describe-clusters', '--query', 'Clusters[0].ClusterStatus'), 'available')
  t.regex(await keyless('redshift', 'rotate-encryption-key', ...sales), /rotating-keys/)

  const shop = ['--db-instance-identifier', 'shop']
  const size = ['--db-instance-class', 'db.t4g.micro', '--allocated-storage', '20', '--engine', 'postgres']
  const creation = ['rds', 'create-db-instance', ...shop, ...size, '--storage-encrypted', ...login]
  t.regex(await keyless(...creation), /KMSKeyNotAccessibleFault.*kms:DescribeKey/)
  t.regex(await operator(...creation), /creating/)
  const sqlAt = async (aws: typeof far, ...statements: ReadonlyArray<string>): Promise<string> => {
    const described = (query: string) => aws('rds', 'describe-db-instances', '--query', `DBInstances[0].${query}`)
    await untilStatus(() => described('DBInstanceStatus'), 'available')
    const endpoint = await described('Endpoint.[Address, Port]')
    return tools.sql(`owner:Pass-word-1@${endpoint.replace('\t', ':')}/postgres`, ...statements)
  }
  await sqlAt(keyless, 'CREATE TABLE t (a text)', `INSERT INTO t VALUES ('${CANARY}')`)

  const first = ['--db-snapshot-identifier', 'first']
  const isComplete = (aws: typeof far) =>
    untilStatus(() => aws('rds', 'describe-db-snapshots', '--query', 'DBSnapshots[0].Status'), 'available')
  const arn = await keyless('rds', 'create-db-snapshot', ...shop, ...first, '--query', 'DBSnapshot.DBSnapshotArn')
  await isComplete(keyless)
  const copy = [
    'rds',
    'copy-db-snapshot',
    '--source-db-snapshot-identifier',
    arn,
    '--target-db-snapshot-identifier',
    'first',
  ]
  t.regex(await as('keyless', 'eu-west-1')(...copy, '--kms-key-id', farKey), /KMSKeyNotAccessibleFault.*kms:Decrypt/)
  t.regex(await far(...copy, '--kms-key-id', farKey), /creating/)
  await isComplete(far)
  await far('rds', 'restore-db-instance-from-db-snapshot', ...shop, ...first)
  t.is(await sqlAt(far, 'SELECT a FROM t'), CANARY)
})
