import { randomBytes, randomInt } from 'node:crypto'
import { mkdtemp, open, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { Client } from 'pg'
import type { DatabaseFailure } from '@hsmlab/ports'
import { memoryLogger } from '@hsmlab/ports/memory'
import { leaveOut } from '@hsmlab/ports/programs'
import { encryptionLibrary } from '../src/encryption-library.ts'
import { installedPostgres, postgresEngine } from '../src/index.ts'
import { runAsSingleUser } from '../src/single-user.ts'

const right = <A>(answer: E.Either<DatabaseFailure | string, A>): A => {
  if (E.isLeft(answer)) throw new Error(JSON.stringify(answer.left))
  return answer.right
}

/** The files `db` of an encrypted server that has never run, with the master user `owner`. */
const made = async (t: ExecutionContext) => {
  const [[installation], library] = [await installedPostgres(), encryptionLibrary()]
  if (installation === undefined || E.isLeft(library)) return leaveOut(t, 'postgres or a C compiler is not installed')
  const root = await mkdtemp(join(tmpdir(), 'hsmlab-postgres-'))
  t.teardown(() => rm(root, { recursive: true, force: true }))
  const engine = postgresEngine({ logger: memoryLogger() }, root, randomBytes(32))
  const [{ version }, dataKey, folder] = [installation, randomBytes(64), join(root, 'db')]
  const login = (password: string) => ({ user: 'owner', verifier: engine.verifierOf(password) })
  right(await engine.make({ id: 'db', dataKey }, { version, login: login('first'), database: 'shop' }))

  const start = async (id = 'db') => {
    const at = right(await engine.freeAddress({ number: randomInt(20_000, 30_000), isFixed: false }, () => false))
    const server = right(await engine.start({ id, dataKey }, { version, ...at }))
    t.teardown(server.kill)
    const connect = async (database: string, password = 'first', user = 'owner'): Promise<Client> => {
      const client = new Client({ host: at.address, port: at.port, user, password, database, ssl: false })
      await client.on('error', () => undefined).connect()
      return client
    }
    /** The values that the last statement gives, or the first error. */
    const sql = async (place: Parameters<typeof connect>, ...statements: ReadonlyArray<string>): Promise<string> => {
      let client: Client | undefined
      try {
        client = await connect(...place)
        let rows: unknown[][] = []
        for (const text of statements) rows = (await client.query<unknown[]>({ text, rowMode: 'array' })).rows
        return rows.join()
      } catch (cause) {
        return String(cause)
      } finally {
        await client?.end()
      }
    }
    return { ...server, connect, sql }
  }
  return { folder, login, start, program: { installation, library: library.right, folder, dataKey } }
}

/** Shadows a function that snapshots use, and records its callers. */
const TRAP = [
  'CREATE TABLE public.seen (who text)',
  `CREATE FUNCTION public.pg_backend_pid() RETURNS int LANGUAGE sql AS 'INSERT INTO public.seen VALUES (current_user) RETURNING 1'`,
]
const HOSTILE_SETTINGS = [
  'SET search_path = public, pg_catalog',
  'SET statement_timeout = 1',
  'SET role = owner',
  'SET default_transaction_read_only = on',
].map((setting) => `ALTER DATABASE postgres ${setting}`)

test.serial('snapshots, passwords and restarts do not depend on the database postgres', async (t) => {
  const lab = await made(t)
  if (lab === undefined) return
  const server = await lab.start()
  t.is(await server.sql(['postgres'], ...TRAP, ...HOSTILE_SETTINGS), '')
  right(await server.copyTo('hostile'))
  right(await server.setPassword(lab.login('second')))
  t.is(await server.sql(['shop', 'second'], 'ALTER DATABASE postgres RESET ALL'), '')
  t.is(await server.sql(['postgres', 'second'], 'SELECT count(*) FROM seen'), '0')

  t.is(await server.sql(['shop', 'second'], 'DROP DATABASE postgres', 'CREATE TABLE t AS SELECT 42 AS a'), '')
  await server.stop()
  const again = await lab.start()
  right(await again.copyTo('copy'))
  const restored = await lab.start('copy')
  right(await restored.setPassword(lab.login('third')))
  t.is(await restored.sql(['shop', 'third'], 'SELECT a FROM t'), '42')
})

test.serial("the master user cannot access hsmlab's database, hsmlab's role or the host", async (t) => {
  const lab = await made(t)
  if (lab === undefined) return
  const { sql } = await lab.start()
  // PostgreSQL 15 lets CREATEROLE grant these.
  await sql(['shop'], 'GRANT pg_read_all_data, pg_write_all_data TO owner')
  t.regex(await sql(['rdsadmin'], 'SELECT 1'), /pg_hba.conf rejects/)
  t.regex(await sql(['shop', 'first', 'rdsadmin'], 'SELECT 1'), /pg_hba.conf rejects/)
  t.regex(await sql(['template0'], 'SELECT 1'), /not currently accepting connections/)
  for (const statement of [
    'DROP DATABASE rdsadmin',
    'ALTER DATABASE rdsadmin RENAME TO mine',
    'ALTER DATABASE rdsadmin CONNECTION LIMIT 0',
    'ALTER DATABASE rdsadmin SET search_path = public',
    'ALTER ROLE ALL IN DATABASE rdsadmin SET statement_timeout = 1',
    'ALTER ROLE ALL SET statement_timeout = 1',
    'ALTER DATABASE template0 SET search_path = public',
    'ALTER ROLE rdsadmin SET search_path = public',
    "ALTER ROLE rdsadmin PASSWORD 'mine'",
    'GRANT rdsadmin TO owner',
    'ALTER ROLE owner SUPERUSER',
    'ALTER ROLE owner REPLICATION',
    'UPDATE pg_authid SET rolsuper = true',
    'BEGIN; LOCK pg_authid',
    "ALTER SYSTEM SET search_path = 'public'",
    'GRANT pg_read_server_files TO owner',
    'GRANT pg_write_server_files TO owner',
    'GRANT pg_execute_server_program TO owner',
    "SELECT pg_read_file('PG_VERSION')",
    "SELECT lo_import('PG_VERSION')",
    "COPY (SELECT 1) TO PROGRAM 'true'",
  ]) {
    t.regex(await sql(['shop'], statement), /must be|permission denied|role "pg_\w+" does not exist/, statement)
  }
})

test.serial("a new password restores the master user's role", async (t) => {
  const lab = await made(t)
  if (lab === undefined) return
  const { sql, setPassword } = await lab.start()
  const RIGHTS = "SELECT rolcreatedb, pg_has_role('rds_superuser', 'member') FROM pg_roles WHERE rolname = user"
  t.is(
    await sql(['shop'], 'REVOKE rds_superuser FROM owner', "CREATE ROLE other LOGIN CREATEROLE PASSWORD 'other'"),
    '',
  )
  for (const change of ['NOLOGIN NOCREATEDB CONNECTION LIMIT 0', 'RENAME TO former']) {
    // From PostgreSQL 16 on, one role cannot do this to another.
    await sql(['shop', 'other', 'other'], `ALTER ROLE owner ${change}`)
    right(await setPassword(lab.login('second')))
    t.is(await sql(['shop', 'second'], RIGHTS), 'true,true')
  }
})

test.serial('a password change does not wait forever for an open transaction', async (t) => {
  const lab = await made(t)
  if (lab === undefined) return
  const { connect, setPassword } = await lab.start()
  const client = await connect('shop')
  await client.query("BEGIN; ALTER ROLE owner PASSWORD 'mine'")
  t.regex(JSON.stringify(await setPassword(lab.login('second'))), /An open transaction locks the master user/)
  await client.query('ROLLBACK')
  right(await setPassword(lab.login('second')))
  await client.end()
})

test.serial(
  "a 0.2.0 server gets hsmlab's database, and the master user keeps a database of the same name",
  async (t) => {
    const lab = await made(t)
    if (lab === undefined) return
    const access = join(lab.folder, 'pg_hba.conf')
    const before = await readFile(access)
    const left = ['CREATE DATABASE rdsadmin OWNER owner', 'ALTER ROLE owner SUPERUSER', 'GRANT rdsadmin TO owner']
    right(await runAsSingleUser(lab.program, [...left, 'DROP DATABASE postgres']))
    await (await lab.start()).kill()
    // Simulate a start that was interrupted before its last step.
    await writeFile(access, before)

    const { sql, copyTo, setPassword } = await lab.start()
    right(await copyTo('copy'))
    right(await setPassword(lab.login('second')))
    const names = "SELECT datname FROM pg_database WHERE datname LIKE 'rdsadmin%' ORDER BY 1"
    t.is(await sql(['rdsadmin', 'second'], 'CREATE TABLE t (a int)', names), 'rdsadmin,rdsadmin_1')
    t.regex(await sql(['rdsadmin_1', 'second'], 'SELECT 1'), /pg_hba.conf rejects/)
    t.regex(await sql(['shop', 'second'], 'SET ROLE rdsadmin'), /permission denied/)
  },
)

test.serial('a damaged page gives an error, not other rows', async (t) => {
  const lab = await made(t)
  if (lab === undefined) return
  const { sql, stop } = await lab.start()
  const path = await sql(['shop'], "CREATE TABLE t AS SELECT repeat('a', 100) AS a", "SELECT pg_relation_filepath('t')")
  await stop()
  const file = await open(join(lab.folder, path), 'r+')
  await file.write('damage', 8192 - 40)
  await file.close()
  t.regex(await (await lab.start()).sql(['shop'], 'SELECT a FROM t'), /invalid page in block 0/)
})
