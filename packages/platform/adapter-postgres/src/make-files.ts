import { rm } from 'node:fs/promises'
import * as E from 'fp-ts/lib/Either.js'
import type { DatabaseLogin } from '@hsmlab/ports'
import { writeAccessRules } from './admin-database.ts'
import { ADMIN } from './admin.ts'
import { type AsyncResult, failed } from './failed.ts'
import { isEncrypted, makeFolder } from './copy-files.ts'
import { masterUserStatements } from './master-user.ts'
import { errorLineOf, DATA_FOLDER, type Program, runProgram } from './run-program.ts'
import { runAsSingleUser } from './single-user.ts'
import { name, text } from './sql.ts'

/** Roles that give access to the host's files and programs. A user with CREATEROLE could grant them. */
const OF_THE_MACHINE = ['pg_read_server_files', 'pg_write_server_files', 'pg_execute_server_program']

/** Connections come over the network interface, with a password. `samenet` is for servers that listen in a container. */
const ACCESS = `# TYPE  DATABASE  USER  ADDRESS      METHOD
host      all       all   127.0.0.0/8  scram-sha-256
host      all       all   samenet      scram-sha-256
`

const statements = (login: DatabaseLogin, database: string | undefined): ReadonlyArray<string> => [
  `DELETE FROM pg_authid WHERE rolname IN (${OF_THE_MACHINE.map(text).join(', ')})`,
  ...masterUserStatements(login),
  `ALTER DATABASE postgres OWNER TO ${name(login.user)}`,
  ...(database === undefined || database === 'postgres'
    ? []
    : [`CREATE DATABASE ${name(database)} OWNER ${name(login.user)}`]),
]

/** Creates the files of a server, including its master user. */
export const makeFiles = async (
  program: Program,
  login: DatabaseLogin,
  database: string | undefined,
): AsyncResult<void> => {
  const { folder, dataKey } = program
  await rm(folder, { recursive: true, force: true })
  await makeFolder(folder)
  // XTS is not authenticated, so without checksums a damaged page would return wrong rows.
  const options = ['-U', ADMIN, '-E', 'UTF8', '--auth=trust', '--data-checksums']
  const making = runProgram(program, 'initdb', ['-D', DATA_FOLDER, ...options])
  if ((await making.ended).code !== 0) return failed(`initdb of PostgreSQL failed: ${errorLineOf(making)}`)
  if (dataKey !== undefined && !(await isEncrypted(folder))) {
    await rm(folder, { recursive: true, force: true })
    return failed('PostgreSQL did not load the library that encrypts its files.')
  }
  await writeAccessRules(folder, ACCESS)
  const filled = await runAsSingleUser(program, statements(login, database))
  return E.isRight(filled) ? E.right(undefined) : failed(`PostgreSQL could not create the master user: ${filled.left}`)
}
