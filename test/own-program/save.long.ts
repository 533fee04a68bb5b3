import { cp } from 'node:fs/promises'
import test from 'ava'
import { CANARY, databaseTools, untilStatus } from '../databases/database-tools.ts'
import { freePorts } from '../support/free-ports.ts'
import { until } from '../support/until.ts'
import { makeHome, type Instance, startInstance, up } from '../support/instance.ts'

test('a database saved during writes runs beside the original, and also starts from a plain copy', async (t) => {
  const tools = databaseTools(t)
  if (tools === undefined) return
  const [port] = await freePorts(1)
  const named = ['--db-instance-identifier', 'shop']
  const urlAt = async (instance: Pick<Instance, 'env' | 'ready'>): Promise<string> => {
    const described = (query: string) =>
      tools.awsAt(instance)('rds', 'describe-db-instances', ...named, '--query', `DBInstances[0].${query}`)
    await untilStatus(() => described('DBInstanceStatus'), 'available')
    return `owner:pass-word-1@${await described('Endpoint.Address')}:${port}/postgres`
  }
  const instance = await startInstance(t, { permanent: true })
  const login = ['--master-username', 'owner', '--master-user-password', 'pass-word-1', '--port', String(port)]
  const kind = ['--engine', 'postgres', '--db-instance-class', 'db.t4g.micro', '--allocated-storage', '20']
  await tools.awsAt(instance)('rds', 'create-db-instance', ...named, ...login, ...kind, '--storage-encrypted')
  const url = await urlAt(instance)
  await tools.sql(url, 'CREATE TABLE t (n serial, a text)', `INSERT INTO t (a) VALUES ('${CANARY}')`)
  const writing = tools.sql(url, "DO $$ BEGIN LOOP INSERT INTO t (a) VALUES (''); COMMIT; END LOOP; END $$")
  const rows = await until(
    async () => Number(await tools.sql(url, 'SELECT count(*) FROM t')),
    (count) => count > 1,
  )
  const saved = await instance.hsmlab('save', instance.file('state'))
  t.is(saved.status, 0, saved.text)

  const second = await makeHome(t)
  const restored = await up(t, second, '--from', instance.file('state'))
  const secondUrl = await urlAt(restored)
  t.not(secondUrl, url)
  await instance.stop()
  await writing
  const isWhole = `SELECT count(*) = max(n) AND count(*) >= ${rows}, max(a) FROM t`
  t.is(await tools.sql(secondUrl, isWhole), `t|${CANARY}`)
  await restored.stop()

  const third = await makeHome(t)
  await cp(second.data, third.data, { recursive: true })
  t.is(await tools.sql(await urlAt(await up(t, third)), isWhole), `t|${CANARY}`)
})
