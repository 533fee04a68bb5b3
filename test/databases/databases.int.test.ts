import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import { historyOf } from '../support/audit/key-history.ts'
import { freePorts } from '../support/free-ports.ts'
import { shareInstance } from '../support/shared-instance.ts'
import { CANARY, databaseTools, hasBytes, untilStatus } from './database-tools.ts'

const shared = shareInstance(test, { permanent: true, args: ['--allow-reset'] })

const WRITE = ['CREATE TABLE t (a text)', `INSERT INTO t VALUES ('${CANARY}')`, 'CHECKPOINT', 'SELECT a FROM t']
const READ = 'SELECT a FROM t'

test.serial('psql can use an RDS instance, except while its KMS key is disabled', async (t) => {
  const tools = databaseTools(t)
  if (tools === undefined) return
  const instance = await shared()
  const [aws, { sql }] = [tools.awsAt(instance), tools]
  const [port] = await freePorts(1)
  const named = ['--db-instance-identifier', 'shop']
  const described = (query: string) =>
    aws('rds', 'describe-db-instances', ...named, '--query', `DBInstances[0].${query}`)
  const becomes = (status: string) => untilStatus(() => described('[DBInstanceStatus, StatusInfos[0].Message]'), status)

  const key = await aws('kms', 'create-key', '--query', 'KeyMetadata.Arn')
  const login = ['--master-username', 'owner', '--master-user-password', 'pass-word-1']
  const size = ['--db-instance-class', 'db.t4g.micro', '--allocated-storage', '20']
  const engine = ['--engine', 'postgres', '--port', String(port), '--db-name', 'shop']
  const args = [...named, ...engine, ...size, ...login, '--storage-encrypted', '--kms-key-id', key]
  t.is(await aws('rds', 'create-db-instance', ...args, '--query', 'DBInstance.DBInstanceStatus'), 'creating')
  // The waiters of the AWS CLI poll only every 30 seconds.
  await becomes('available')
  t.is(await aws('rds', 'wait', 'db-instance-available', ...named), '')
  const [address, ...more] = (await described('[Endpoint.Address, Endpoint.Port, KmsKeyId]')).split('\t')
  t.deepEqual(more, [String(port), key])
  const { dependants, totals } = await historyOf(instance, key)
  t.deepEqual(dependants, [{ kind: 'database', name: await described('DBInstanceArn') }])
  t.regex(totals[0]?.through ?? '', /^rds\./)

  const url = `owner:pass-word-1@${address}:${port}/shop`
  t.is(await sql(url, ...WRITE), CANARY)
  t.like(await instance.hsmlab('checkpoint'), { status: 0 })
  await sql(url, 'DELETE FROM t')
  t.like(await instance.hsmlab('reset', '--to-checkpoint'), { status: 0 })
  t.is(await sql(url, READ), CANARY, 'the first query after a reset succeeds')
  t.false(await hasBytes(join(instance.data, 'databases'), CANARY))
  t.regex(await sql(url, "COPY t TO '/tmp/rows'"), /must be superuser|permission denied/)

  await aws('kms', 'disable-key', '--key-id', key)
  await becomes('inaccessible-encryption-credentials-recoverable')
  t.regex(await described('StatusInfos[0].Message'), /is disabled/)
  t.regex(await sql(url, READ), /refused/)
  await aws('kms', 'enable-key', '--key-id', key)
  await aws('rds', 'start-db-instance', ...named)
  await becomes('available')
  t.is(await sql(url, READ), CANARY)

  await aws('rds', 'delete-db-instance', ...named, '--skip-final-snapshot')
  await becomes('DBInstanceNotFound')
  t.is(await aws('rds', 'wait', 'db-instance-deleted', ...named), '')
  t.deepEqual(await readdir(join(instance.data, 'databases/files')), [])
})

test.serial(
  'Redshift data survives a key rotation and a disconnected key store, and is deleted after 14 days without the key',
  async (t) => {
    const tools = databaseTools(t)
    if (tools === undefined) return
    const instance = await shared()
    const [aws, { sql }] = [tools.awsAt(instance), tools]
    const [port] = await freePorts(1)
    const named = ['--cluster-identifier', 'sales']
    const described = (query: string) =>
      aws('redshift', 'describe-clusters', ...named, '--query', `Clusters[0].${query}`)
    const becomes = (status: string) => untilStatus(() => described('[ClusterStatus, ModifyStatus]'), status)
    const statusAfter = (...args: ReadonlyArray<string>) =>
      aws('redshift', ...args, ...named, '--query', 'Cluster.ClusterStatus')

    const login = ['--master-username', 'admin', '--master-user-password', 'Pass-word-1']
    const args = ['--node-type', 'dc2.large', '--port', String(port), ...login, '--kms-key-id', 'alias/hsmlab']
    t.is(await statusAfter('create-cluster', ...args), 'creating')
    await becomes('available')
    const url = `admin:Pass-word-1@${await described('Endpoint.Address')}:${port}/dev`
    t.is(await sql(url, ...WRITE), CANARY)
    t.false(await hasBytes(join(instance.data, 'databases'), CANARY))

    t.is(await statusAfter('rotate-encryption-key'), 'rotating-keys')
    await becomes('available')
    t.is(await sql(url, READ), CANARY)

    const store = [
      '--custom-key-store-id',
      await aws('kms', 'describe-key', '--key-id', 'alias/hsmlab', '--query', 'KeyMetadata.CustomKeyStoreId'),
    ]
    await aws('kms', 'disconnect-custom-key-store', ...store)
    await becomes('inaccessible-kms-key')
    t.regex(await sql(url, READ), /refused/)
    await aws('kms', 'connect-custom-key-store', ...store)
    await becomes('available')
    t.is(await sql(url, READ), CANARY)

    await aws('kms', 'disconnect-custom-key-store', ...store)
    await becomes('inaccessible-kms-key')
    t.regex((await instance.hsmlab('replay')).text, /redshift +sales +us-east-1 +inaccessible-kms-key/)
    t.regex(
      (await instance.hsmlab('clock', 'forward', '14d', '--yes')).text,
      /cluster sales was without its KMS key for 14 days, and was deleted/,
    )
    t.regex(await described('ClusterStatus'), /ClusterNotFound/)
    t.deepEqual(await readdir(join(instance.data, 'databases/files')), [])
  },
)
