import { setTimeout as after } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import { Client } from 'pg'
import type { AsyncResult } from '@hsmlab/operator-api'
import type { RunningInstance } from '../ports/instance.ts'
import { isTransient } from './retry.ts'
import { NO_ANSWER, NO_CONNECTION, OK } from './samples.ts'
import type { Work } from './work.ts'

/** An RDS database to which the load writes rows. Methods return an error code of RDS or PostgreSQL, or CKR_OK. */
export interface Database {
  /** Creates the database once, encrypted with a KMS key. */
  readonly make: (keyArn: string) => AsyncResult<void>
  /** Calls StartDBInstance, and waits until the database is available. */
  readonly start: () => Promise<string>
  /** Inserts one row per call over a dedicated connection. `writer`: a unique name. */
  readonly writes: (writer: string) => Work
  /** Checks that every row with an acknowledged transaction exists. */
  readonly check: () => Promise<string>
}

const NAME = 'scenario'
const USER = 'application'
const POLL_MILLIS = 200
const AVAILABLE_MILLIS_MAX = 120_000
const CONNECT_MILLIS_MAX = 5000

/** The text of the first element with this name. */
const textIn = (xml: string, name: string): string | undefined => new RegExp(`<${name}>([^<]*)</`).exec(xml)?.[1]

/** Returns a code such as `SQLSTATE 57P02` if the error came from PostgreSQL. */
const codeOfSql = (error: unknown): string => {
  const code = error instanceof Error && 'code' in error ? String(error.code) : ''
  return /^[0-9A-Z]{5}$/.test(code) ? `SQLSTATE ${code}` : NO_CONNECTION
}

export const database = ({ rds }: Pick<RunningInstance, 'rds'>, makePassword: () => string): Database => {
  const rows = new Set<string>()
  let password = ''
  let endpoint: Readonly<{ host: string; port: number }> | undefined
  let isCreated = false
  let making: AsyncResult<void> | undefined

  const untilAvailable = async (): Promise<string> => {
    const end = performance.now() + AVAILABLE_MILLIS_MAX
    while (performance.now() < end) {
      const described = await rds('DescribeDBInstances', { DBInstanceIdentifier: NAME })
      if (E.isLeft(described) && !isTransient(described.left.code)) return described.left.code
      const xml = E.isRight(described) ? described.right : ''
      const [status, host] = [textIn(xml, 'DBInstanceStatus'), textIn(xml, 'Address')]
      if (status === 'available' && host !== undefined) {
        endpoint = { host, port: Number(textIn(xml, 'Port')) }
        return OK
      }
      if (status === 'failed') return status
      await after(POLL_MILLIS)
    }
    return NO_ANSWER
  }
  const connect = async (): Promise<Client> => {
    const client = new Client({
      ...endpoint,
      user: USER,
      password,
      database: 'postgres',
      connectionTimeoutMillis: CONNECT_MILLIS_MAX,
    })
    // The next query reports a lost connection.
    client.on('error', () => undefined)
    await client.connect()
    return client
  }
  const create = async (keyArn: string): AsyncResult<void> => {
    const isRepeat = password !== ''
    password ||= makePassword()
    const created = await rds('CreateDBInstance', {
      DBInstanceIdentifier: NAME,
      DBInstanceClass: 'db.t4g.micro',
      Engine: 'postgres',
      AllocatedStorage: '20',
      MasterUsername: USER,
      MasterUserPassword: password,
      StorageEncrypted: 'true',
      KmsKeyId: keyArn,
    })
    if (E.isLeft(created) && !(isRepeat && created.left.code.startsWith('DBInstanceAlreadyExists'))) return created
    const code = await untilAvailable()
    if (code !== OK) return E.left({ code, message: `the database is not available: ${code}` })
    const client = await connect()
    await client.query('CREATE TABLE IF NOT EXISTS orders (id text PRIMARY KEY)').finally(() => client.end())
    isCreated = true
    return E.right(undefined)
  }

  return {
    make: async (keyArn) =>
      isCreated ? E.right(undefined) : (making ??= create(keyArn).finally(() => (making = undefined))),
    start: async () => {
      const started = await rds('StartDBInstance', { DBInstanceIdentifier: NAME })
      return E.isLeft(started) ? started.left.code : untilAvailable()
    },
    writes: (writer) => {
      let client: Client | undefined
      let number = 0
      return async (isRepeat) => {
        const id = `${writer}-${isRepeat ? number : (number += 1)}`
        try {
          client ??= await connect()
          // An earlier attempt may have been committed.
          await client.query('INSERT INTO orders VALUES ($1) ON CONFLICT DO NOTHING', [id])
          rows.add(id)
          return OK
        } catch (error) {
          void client?.end().catch(() => undefined)
          client = undefined
          return codeOfSql(error)
        }
      }
    },
    check: async () => {
      // Takes a snapshot, because the load continues and more rows may be acknowledged after the query.
      const acknowledged = [...rows]
      try {
        const client = await connect()
        const kept = await client.query<{ id: string }>('SELECT id FROM orders')
        await client.end()
        const there = new Set(kept.rows.map(({ id }) => id))
        const lost = acknowledged.filter((id) => !there.has(id))
        return lost.length === 0 ? OK : `${lost.length} of ${acknowledged.length} rows are lost`
      } catch (error) {
        return codeOfSql(error)
      }
    },
  }
}
