import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { writeWholeFile } from '@hsmlab/adapter-node/local'
import { ADMIN } from './admin.ts'
import type { Program } from './run-program.ts'
import { scramVerifier } from './scram.ts'
import { runAsSingleUser } from './single-user.ts'
import { text } from './sql.ts'

/**
 * hsmlab works in its own database. A database's owner controls its settings and functions, so the superuser never connects to a database
 * of the master user.
 */

/** The OID of the role `rdsadmin`, which `initdb` created. */
const ADMIN_OID = 10

/** The folder is closed to other users, and postgres must read the file whoever wrote it. */
export const writeAccessRules = (folder: string, rules: string): Promise<void> =>
  writeWholeFile(join(folder, 'pg_hba.conf'), rules, 0o644)

/** The first rule that matches decides. */
const rulesFor = (database: string): string => `# hsmlab works as ${ADMIN} in ${database}, and nobody else does.
host ${database} ${ADMIN} 127.0.0.0/8 scram-sha-256
host ${database} all all reject
host all ${ADMIN} all reject
`
const OWN_RULE = new RegExp(`^host (${ADMIN}\\w*) ${ADMIN} `, 'm')

/** In servers of release 0.2.0 the master user could run statements as the superuser, and may have kept rights from that. */
const soleSuperuser = (password: string): ReadonlyArray<string> => [
  `UPDATE pg_authid SET rolsuper = false, rolreplication = false WHERE oid <> ${ADMIN_OID} AND (rolsuper OR rolreplication)`,
  `DELETE FROM pg_auth_members WHERE roleid = ${ADMIN_OID}`,
  `ALTER ROLE ${ADMIN} RESET ALL`,
  `ALTER ROLE ${ADMIN} LOGIN PASSWORD ${text(scramVerifier(password))}`,
]

/**
 * Picks `rdsadmin` as in Amazon RDS, or `rdsadmin_1` and so on if the user has a database of that name. The name is followed by `make`,
 * unless an interrupted start already created the database.
 */
const FIND_NAME = [
  `SELECT name || CASE WHEN datname IS NULL THEN ' make' ELSE '' END AS found`,
  `FROM generate_series(0, (SELECT count(*) FROM pg_database)) AS n`,
  `CROSS JOIN concat('${ADMIN}', '_' || nullif(n, 0)) AS name LEFT JOIN pg_database ON datname = name`,
  `WHERE datname IS NULL OR datdba = ${ADMIN_OID} ORDER BY n LIMIT 1`,
].join(' ')

/**
 * Returns the name of hsmlab's database in a stopped server. The database is created at the first start, also in servers and snapshots of
 * earlier releases. Its rules in `pg_hba.conf` are written last and mark the setup as complete. Left: the error from postgres.
 */
export const adminDatabaseOf = async (program: Program, password: string): Promise<E.Either<string, string>> => {
  const rules = await readFile(join(program.folder, 'pg_hba.conf'), 'utf8')
  const [, known] = OWN_RULE.exec(rules) ?? []
  if (known !== undefined) return E.right(known)

  const found = await runAsSingleUser(program, [...soleSuperuser(password), FIND_NAME])
  if (E.isLeft(found)) return found
  const [, database, make] = /found = "(\w+)( make)?"/.exec(found.right) ?? []
  if (database === undefined) return E.left(`it named no free database for ${ADMIN}`)
  const created = await runAsSingleUser(program, [
    ...(make === undefined ? [] : [`CREATE DATABASE ${database} TEMPLATE template0`]),
    `REVOKE ALL ON DATABASE ${database} FROM PUBLIC`,
  ])
  if (E.isLeft(created)) return created
  await writeAccessRules(program.folder, rulesFor(database) + rules)
  return E.right(database)
}
