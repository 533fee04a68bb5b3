import { join } from 'node:path'
import { setTimeout as after } from 'node:timers/promises'
import test from 'ava'
import { awsOf } from '../support/client-place.ts'
import { freePorts } from '../support/free-ports.ts'
import { makeHome, up } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { requireTool } from '../support/tools.ts'

const KILLS = 12
const WRITERS = 4
const WRITING_MILLIS = 1500
const LOOK_MILLIS = 200

test('no committed row is lost when hsmlab is killed while programs write', async (t) => {
  const [command, psql] = [requireTool(t, 'aws'), requireTool(t, 'psql')]
  if (command === undefined || psql === undefined || requireTool(t, 'postgres') === undefined) return
  const home = await makeHome(t)
  let instance = await up(t, home, '--empty')
  const [port] = await freePorts(1)
  const size = ['--db-instance-class', 'db.t4g.micro', '--allocated-storage', '20', '--port', String(port)]
  const login = ['--master-username', 'owner', '--master-user-password', 'pass-word-1', '--storage-encrypted']
  const args = ['--db-instance-identifier', 'shop', '--engine', 'postgres', ...size, ...login]
  await awsOf(command, instance)('rds', 'create-db-instance', ...args)

  const url = `postgresql://owner:pass-word-1@127.0.0.1:${port}/postgres`
  const sql = (...statements: ReadonlyArray<string>) =>
    run(psql, [url, '-qAt', ...statements.flatMap((statement) => ['-c', statement])])
  const untilThere = async (): Promise<void> => {
    while ((await sql('SELECT 1')).status !== 0) await after(LOOK_MILLIS)
  }
  await untilThere()
  await sql('CREATE TABLE t (id text PRIMARY KEY)')
  const committed: string[] = []
  /** Each row is printed once its transaction is acknowledged. */
  const write = async (name: string): Promise<void> => {
    const rows = Array.from({ length: 3000 }, (_none, row) => `INSERT INTO t VALUES ('${name}-${row}') RETURNING id;\n`)
    const { stdout } = await run(psql, [url, '-qAt'], { input: rows.join('') })
    committed.push(...stdout.toString().split('\n').filter(Boolean))
  }
  for (let kill = 0; kill < KILLS; kill += 1) {
    const writing = Array.from({ length: WRITERS }, (_none, writer) => write(`${kill}-${writer}`))
    await after(WRITING_MILLIS)
    // PostgreSQL is either killed together with hsmlab, or exits by itself.
    if (kill % 2 === 0) await instance.kill()
    else instance.process.kill('SIGKILL')
    await instance.exited
    await Promise.all(writing)
    instance = await up(t, home, '--empty')
    await untilThere()
    const { stdout } = await sql('SELECT id FROM t')
    const there = new Set(stdout.toString().split('\n'))
    t.deepEqual(
      committed.filter((id) => !there.has(id)),
      [],
    )
  }
  t.log(`${committed.length} rows were committed`)
  t.true(committed.length > KILLS)
})

test('a scenario disconnects the key store of a running database, and no row is lost', async (t) => {
  if (requireTool(t, 'postgres') === undefined) return
  const home = await makeHome(t)
  const file = join(root, 'chaos/rds-key-store-disconnected.yaml')
  const { status, text } = await home.hsmlab('chaos', 'run', file, '--fresh', '--report', home.folder)
  t.is(status, 0, text)
  t.regex(text, /check-rows: done/)
})
