import { join } from 'node:path'
import test from 'ava'
import { CANARY, databaseTools, hasBytes, untilStatus } from './database-tools.ts'
import { makeHome, up } from '../support/instance.ts'

test('Redshift data survives key changes, decryption and snapshots, with kill -9 during each', async (t) => {
  const tools = databaseTools(t)
  if (tools === undefined) return
  const home = await makeHome(t)
  let instance = await up(t, home, '--empty')
  const aws = (...args: ReadonlyArray<string>) => tools.awsAt(instance)(...args)
  const on = (name: string, ...args: ReadonlyArray<string>) => aws('redshift', ...args, '--cluster-identifier', name)
  const described = (name: string, query: string) => on(name, 'describe-clusters', '--query', `Clusters[0].${query}`)
  const sql = async (name: string, ...statements: ReadonlyArray<string>): Promise<string> => {
    await untilStatus(() => described(name, '[ClusterStatus, ModifyStatus]'), 'available')
    const endpoint = await described(name, 'Endpoint.[Address, Port]')
    return tools.sql(`admin:Pass-word-1@${endpoint.replace('\t', ':')}/dev`, ...statements)
  }
  /** Kills hsmlab as soon as it has responded. */
  const cutShort = async (name: string, ...args: ReadonlyArray<string>): Promise<void> => {
    t.notRegex(await on(name, ...args), /An error occurred/)
    await instance.kill()
    instance = await up(t, home, '--empty')
  }
  const isReadable = () => hasBytes(join(home.data, 'databases'), CANARY)
  const newKey = () => aws('kms', 'create-key', '--query', 'KeyMetadata.Arn')
  const [first, second] = [await newKey(), await newKey()]

  const login = ['--master-username', 'admin', '--master-user-password', 'Pass-word-1']
  await cutShort('sales', 'create-cluster', '--node-type', 'ra3.large', ...login, '--kms-key-id', first)
  await sql('sales', 'CREATE TABLE t (a text)', `INSERT INTO t VALUES ('${CANARY}')`)
  await cutShort('sales', 'create-cluster-snapshot', '--snapshot-identifier', 'early')
  await sql('sales', "INSERT INTO t VALUES ('later')")
  const read = (name: string) => sql(name, 'SELECT a FROM t ORDER BY a')
  const changes = [
    [['rotate-encryption-key'], first],
    [['modify-cluster', '--no-encrypted'], 'None'],
    [['modify-cluster', '--encrypted', '--kms-key-id', second], second],
  ] as const
  for (const [args, key] of changes) {
    await cutShort('sales', ...args)
    t.is(await read('sales'), `${CANARY}\nlater`)
    t.is(await described('sales', 'KmsKeyId'), key)
    t.is(await isReadable(), key === 'None')
  }

  await cutShort('back', 'restore-from-cluster-snapshot', '--snapshot-identifier', 'early', '--kms-key-id', second)
  await aws('kms', 'disable-key', '--key-id', first)
  t.is(await read('back'), CANARY)
  t.is(await on('back', 'wait', 'cluster-restored'), '')
  t.regex(
    await on('third', 'restore-from-cluster-snapshot', '--snapshot-identifier', 'early'),
    /InvalidParameterValue.*is disabled/,
  )

  await cutShort('sales', 'delete-cluster', '--final-cluster-snapshot-identifier', 'last')
  await untilStatus(() => described('sales', 'ClusterStatus'), 'ClusterNotFound')
  await on('sales', 'restore-from-cluster-snapshot', '--snapshot-identifier', 'last')
  t.is(await read('sales'), `${CANARY}\nlater`)
  t.is((await home.hsmlab('replay', '--verify')).status, 0)
  t.false(await hasBytes(home.data, 'Pass-word-1'))
})
