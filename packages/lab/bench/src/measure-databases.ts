import { randomBytes } from 'node:crypto'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as after } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import { installedPostgres } from '@hsmlab/adapter-postgres'
import { DEFAULT_HOME_REGION } from '@hsmlab/domain/cluster'
import { rdsClient, textIn } from '@hsmlab/scenario'
import { type DatabaseRate, median } from './figures.ts'
import { BenchFailure, runTool } from './run-tool.ts'
import type { BenchInstance } from './targets.ts'

/** pgbench's scale factor. It gives 150 MB of rows, which are repeatedly read from and written to disk. */
const SCALE = 10
const CLIENTS = ['--client=8', '--jobs=2']
const LOOK_MILLIS = 200
const USER = 'bench'

/** Uses pgbench from the same PostgreSQL installation as the databases, so that the versions are compatible. */
const findPgbench = async (): Promise<string | undefined> =>
  (await installedPostgres()).map(({ folder }) => join(folder, 'pgbench')).find((path) => existsSync(path))

/** Creates a database with pgbench's tables, and returns its URL. */
const prepare = async (endpoint: string, pgbench: string, isEncrypted: boolean): Promise<string> => {
  const ask = rdsClient(endpoint, DEFAULT_HOME_REGION)
  const password = randomBytes(12).toString('hex')
  const named = { DBInstanceIdentifier: isEncrypted ? 'bench-encrypted' : 'bench-plain' }
  const created = await ask('CreateDBInstance', {
    ...named,
    DBInstanceClass: 'db.t4g.micro',
    Engine: 'postgres',
    AllocatedStorage: '20',
    MasterUsername: USER,
    MasterUserPassword: password,
    StorageEncrypted: String(isEncrypted),
  })
  if (E.isLeft(created)) throw new BenchFailure(`CreateDBInstance: ${created.left.message}`)
  for (;;) {
    const described = await ask('DescribeDBInstances', named)
    const xml = E.isRight(described) ? described.right : ''
    const status = textIn(xml, 'DBInstanceStatus')
    if (status === 'available') {
      const url = `postgresql://${USER}:${password}@${textIn(xml, 'Address')}:${textIn(xml, 'Port')}/postgres`
      await runTool(pgbench, ['--initialize', '--quiet', `--scale=${SCALE}`, url])
      return url
    }
    if (status !== 'creating') throw new BenchFailure(`the database ${named.DBInstanceIdentifier} is ${status}`)
    await after(LOOK_MILLIS)
  }
}

const MODES = { write: [], read: ['--select-only'] } as const

/** Runs pgbench alternately on an encrypted and an unencrypted database. The result is empty if pgbench is not installed. */
export const measureDatabases = async (
  { endpoint }: Pick<BenchInstance, 'endpoint'>,
  { rounds, seconds }: Readonly<{ rounds: number; seconds: number }>,
): Promise<ReadonlyArray<DatabaseRate>> => {
  const pgbench = await findPgbench()
  if (pgbench === undefined) return []
  const [encrypted, plain] = [await prepare(endpoint, pgbench, true), await prepare(endpoint, pgbench, false)]
  const rateOf = async (url: string, args: ReadonlyArray<string>): Promise<number> => {
    const output = await runTool(pgbench, [...CLIENTS, `--time=${Math.max(1, Math.round(seconds))}`, ...args, url])
    return Number(/tps = ([\d.]+)/.exec(output)?.[1])
  }
  const rates: DatabaseRate[] = []
  for (const mode of ['write', 'read'] as const) {
    const measured: Array<Readonly<{ own: number; bare: number }>> = []
    for (let round = 0; round < rounds; round += 1) {
      // The second run benefits from warm caches, so the order alternates.
      const first = await rateOf(round % 2 === 0 ? encrypted : plain, MODES[mode])
      const second = await rateOf(round % 2 === 0 ? plain : encrypted, MODES[mode])
      measured.push(round % 2 === 0 ? { own: first, bare: second } : { own: second, bare: first })
    }
    rates.push({
      mode,
      perSecond: median(measured.map(({ own }) => own)),
      ratio: median(measured.map(({ own, bare }) => own / bare)),
    })
  }
  return rates
}
