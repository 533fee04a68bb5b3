import * as E from 'fp-ts/lib/Either.js'
import type { Outcome } from '@hsmlab/aws-front'
import { invalidCombination, invalidValue, VALID } from '../refusals.ts'

/** "CreateDBInstance" and "DB instance classes": what RDS for PostgreSQL accepts. */

const NAME_MAX = 63
const STORAGE_GIB = { least: 20, most: 65_536 }
const PORTS = { least: 1150, most: 65_535 }
const PASSWORD = { least: 8, most: 128 }
const BACKUP_DAYS_MAX = 35
export const USUAL_BACKUP_DAYS = 1

/** Of AWS's engines, hsmlab supports only PostgreSQL. */
export const checkEngine = (engine: string): Outcome<void> =>
  engine === 'postgres' ? VALID : invalidValue(`Invalid DB engine: ${engine}. Valid choices here: postgres.`)

export const checkClass = (name: string, isEncrypted: boolean): Outcome<void> => {
  if (!/^db\.[a-z0-9-]+\.[a-z0-9-]+(\.[a-z0-9-]+)*$/.test(name)) {
    return invalidValue(`Invalid DB Instance class: ${name}. An example of a class is db.t4g.micro.`)
  }
  return isEncrypted && /^db\.(m1|m2)\.|^db\.t2\.micro$/.test(name)
    ? invalidCombination(`DB Instance class ${name} does not support encryption at rest.`)
    : VALID
}

export const checkStorage = (gib: number | undefined): Outcome<number> => {
  if (gib === undefined) return invalidValue('The parameter AllocatedStorage must be provided and must not be blank.')
  return gib >= STORAGE_GIB.least && gib <= STORAGE_GIB.most
    ? E.right(gib)
    : invalidValue(
        `Invalid storage size for engine name postgres: ${gib}. It has ${STORAGE_GIB.least} to ${STORAGE_GIB.most} GiB.`,
      )
}

export const checkPort = (port: number): Outcome<void> =>
  port >= PORTS.least && port <= PORTS.most
    ? VALID
    : invalidValue(`Invalid endpoint port ${port}. Valid port range is ${PORTS.least}-${PORTS.most}.`)

export const checkBackupDays = (days: number): Outcome<void> =>
  days >= 0 && days <= BACKUP_DAYS_MAX
    ? VALID
    : invalidValue(`Invalid backup retention period: ${days}. It has 0 to ${BACKUP_DAYS_MAX} days.`)

const RESERVED = /^(pg_.*|rds_.*|rdsadmin|admin|public|none|user|current_user|session_user|replication)$/i

export const checkUser = (user: string | undefined): Outcome<string> => {
  if (user === undefined) return invalidValue('The parameter MasterUsername must be provided and must not be blank.')
  if (RESERVED.test(user)) {
    return invalidValue(`MasterUsername ${user} cannot be used as it is a reserved word used by the engine`)
  }
  return /^[a-z][a-z0-9_]*$/i.test(user) && user.length <= NAME_MAX
    ? E.right(user)
    : invalidValue(
        `The parameter MasterUsername is not valid: it has 1 to ${NAME_MAX} letters, digits and underscores, and begins with a letter.`,
      )
}

export const checkPassword = (password: string | undefined): Outcome<string> => {
  const about = 'The parameter MasterUserPassword'
  if (password === undefined) return invalidValue(`${about} must be provided and must not be blank.`)
  if (password.length < PASSWORD.least || password.length > PASSWORD.most) {
    return invalidValue(`${about} is not a valid password: it has ${PASSWORD.least} to ${PASSWORD.most} characters.`)
  }
  return /^[\x21-\x7e]+$/.test(password) && !/[/'"@]/.test(password)
    ? E.right(password)
    : invalidValue(
        `${about} is not a valid password. Only printable ASCII characters besides '/', ''', '@', '"' and ' ' may be used.`,
      )
}

export const checkDatabase = (name: string | undefined): Outcome<void> =>
  name === undefined ||
  (/^[a-z_][a-z0-9_]*$/i.test(name) && name.length <= NAME_MAX && !/^(template[01]|rdsadmin)$/.test(name))
    ? VALID
    : invalidValue(
        `DBName ${name} is not valid: it has 1 to ${NAME_MAX} letters, digits and underscores, and begins with a letter or an underscore.`,
      )
