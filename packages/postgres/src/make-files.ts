import { chmod, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import type { DatabaseLogin } from '@hsmlab/ports'
import { type Answer, failed } from './failed.ts'
import { isEncrypted, makeFolder } from './copy-files.ts'
import { complaintOf, DATA_FOLDER, type Program, runProgram } from './run-program.ts'
import { scramVerifier } from './scram.ts'

/** The superuser, which is the product's own. Amazon RDS has one of this name. */
export const ADMIN = 'rdsadmin'
/** What the master user is a member of, as in Amazon RDS: it has the rights of an administrator but for the machine. */
const MASTERS = 'rds_superuser'

/** Roles that let their members use files and programs of the machine. CREATEROLE could give them away. */
const OF_THE_MACHINE = ['pg_read_server_files', 'pg_write_server_files', 'pg_execute_server_program']

const name = (text: string): string => `"${text.replaceAll('"', '""')}"`
const text = (value: string): string => `'${value.replaceAll("'", "''")}'`

/** Connections come over the network interface, with a password. */
const ACCESS = `# TYPE  DATABASE  USER  ADDRESS      METHOD
host      all       all   127.0.0.0/8  scram-sha-256
`

/** One statement a line. */
const statements = (adminPassword: string, { user, verifier }: DatabaseLogin, database: string | undefined): string =>
  [
    `ALTER ROLE ${name(ADMIN)} PASSWORD ${text(scramVerifier(adminPassword))}`,
    `DELETE FROM pg_authid WHERE rolname IN (${OF_THE_MACHINE.map(text).join(', ')})`,
    `CREATE ROLE ${MASTERS} NOLOGIN`,
    `GRANT pg_monitor, pg_signal_backend, pg_checkpoint TO ${MASTERS} WITH ADMIN OPTION`,
    `CREATE ROLE ${name(user)} LOGIN CREATEDB CREATEROLE PASSWORD ${text(verifier)}`,
    `GRANT ${MASTERS} TO ${name(user)} WITH ADMIN OPTION`,
    `ALTER DATABASE postgres OWNER TO ${name(user)}`,
    ...(database === undefined || database === 'postgres'
      ? []
      : [`CREATE DATABASE ${name(database)} OWNER ${name(user)}`]),
  ]
    .map((statement) => `${statement}\n`)
    .join('')

/** Makes the files of a server with its master user. */
export const makeFiles = async (
  program: Program,
  adminPassword: string,
  login: DatabaseLogin,
  database: string | undefined,
): Answer<void> => {
  const { folder, dataKey } = program
  await rm(folder, { recursive: true, force: true })
  await makeFolder(folder)
  const making = runProgram(program, 'initdb', ['-D', DATA_FOLDER, '-U', ADMIN, '-E', 'UTF8', '--auth=trust'])
  if ((await making.ended).code !== 0) return failed(`initdb of PostgreSQL failed: ${complaintOf(making)}`)
  if (dataKey !== undefined && !(await isEncrypted(folder))) {
    await rm(folder, { recursive: true, force: true })
    return failed('PostgreSQL did not load the library that encrypts its files.')
  }
  await writeFile(join(folder, 'pg_hba.conf'), ACCESS)
  await chmod(join(folder, 'pg_hba.conf'), 0o600)
  const words = ['--single', '-D', DATA_FOLDER, '-c', 'log_min_error_statement=panic', 'postgres']
  const filling = runProgram(program, 'postgres', words, statements(adminPassword, login, database))
  const { code } = await filling.ended
  const complaint = filling.lines().find((line) => /ERROR|FATAL|PANIC/.test(line))
  return code === 0 && complaint === undefined
    ? E.right(undefined)
    : failed(`PostgreSQL could not make the master user: ${complaintOf(filling)}`)
}
