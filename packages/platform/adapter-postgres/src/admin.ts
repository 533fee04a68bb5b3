import { createHmac } from 'node:crypto'
import type { Client } from 'pg'
import type { DatabaseServer } from '@hsmlab/ports'

/** The superuser, reserved for hsmlab. Amazon RDS uses the same name. */
export const ADMIN = 'rdsadmin'

const CONNECT_MILLIS_MAX = 10_000

/** Connection settings override those of the server, the database and the role. */
const SETTINGS = Object.entries({
  search_path: 'pg_catalog',
  role: 'none',
  client_encoding: 'UTF8',
  standard_conforming_strings: 'on',
  default_transaction_read_only: 'off',
  synchronous_commit: 'on',
  statement_timeout: 0,
  idle_session_timeout: 0,
  // A user's open transaction can lock the master user's role.
  lock_timeout: '5s',
})
  .map(([setting, value]) => `-c ${setting}=${value}`)
  .join(' ')

/** Where and how the superuser logs in. */
export type AdminLogin = Readonly<{ database: string; password: string }>

/** All servers of one instance share this password, because it is copied along with their files. It is derived, never stored. */
export const adminPassword = (secret: Uint8Array): string =>
  createHmac('sha256', secret).update('hsmlab rdsadmin').digest('base64url')

/** Runs an action as the superuser on one connection. Rejects with the error from postgres. */
export const asAdmin = async <A>(
  { address: host, port }: DatabaseServer,
  { database, password }: AdminLogin,
  run: (client: Client) => Promise<A>,
): Promise<A> => {
  // Loading pg would take 5% of hsmlab's startup time, and most instances never have a database.
  const pg = await import('pg')
  const client = new pg.Client({
    host,
    port,
    user: ADMIN,
    password,
    database,
    // These also keep pg from reading PGOPTIONS and PGSSLMODE, which users set for their own programs.
    options: SETTINGS,
    ssl: false,
    connectionTimeoutMillis: CONNECT_MILLIS_MAX,
  })
  // If the server dies during the connection, the query reports the error.
  client.on('error', () => undefined)
  await client.connect()
  try {
    return await run(client)
  } finally {
    await client.end().catch(() => undefined)
  }
}
