import { createHmac } from 'node:crypto'
import type { Client } from 'pg'
import type { DatabaseServer } from '@hsmlab/ports'
import { ADMIN } from './make-files.ts'

const CONNECT_MILLIS_MAX = 10_000

/** The same for all servers of one product, because copies of files have it too. It is kept nowhere. */
export const adminPassword = (secret: Uint8Array): string =>
  createHmac('sha256', secret).update('hsmlab rdsadmin').digest('base64url')

/** Does something as the superuser, in one connection. Rejects with what postgres says. */
export const asAdmin = async <A>(
  { address: host, port }: DatabaseServer,
  password: string,
  run: (client: Client) => Promise<A>,
): Promise<A> => {
  // Loading pg takes a twentieth of the product's start, and most products never have a database.
  const pg = await import('pg')
  const client = new pg.Client({
    host,
    port,
    user: ADMIN,
    password,
    database: 'postgres',
    connectionTimeoutMillis: CONNECT_MILLIS_MAX,
  })
  // A server that dies under a connection is told by the query.
  client.on('error', () => undefined)
  await client.connect()
  try {
    return await run(client)
  } finally {
    await client.end().catch(() => undefined)
  }
}
