import type { DatabaseLogin } from '@hsmlab/ports'
import { name, text } from './sql.ts'

/** The master user's role, as in Amazon RDS. It has administrator privileges, but no access to the host. */
const MASTERS = 'rds_superuser'

/** Does nothing where the role exists, or where the user's own grants would make this one circular. */
const ifPossible = (statement: string): string =>
  `DO ${text(`BEGIN ${statement}; EXCEPTION WHEN duplicate_object OR invalid_grant_operation THEN NULL; END`)}`

/**
 * Statements that set the master user's password and restore all its privileges, in any state of the role. On AWS too, a new password
 * restores them ("Master user account privileges").
 */
export const masterUserStatements = ({ user, verifier }: DatabaseLogin): ReadonlyArray<string> => [
  ifPossible(`CREATE ROLE ${MASTERS} NOLOGIN`),
  ifPossible(`GRANT pg_monitor, pg_signal_backend, pg_checkpoint TO ${MASTERS} WITH ADMIN OPTION`),
  ifPossible(`CREATE ROLE ${name(user)}`),
  ifPossible(`GRANT ${MASTERS} TO ${name(user)} WITH ADMIN OPTION`),
  `ALTER ROLE ${name(user)} LOGIN INHERIT CREATEDB CREATEROLE CONNECTION LIMIT -1 VALID UNTIL 'infinity' PASSWORD ${text(verifier)}`,
]
