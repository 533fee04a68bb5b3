import { randomBytes } from 'node:crypto'
import * as E from 'fp-ts/lib/Either.js'
import { type InstanceStatus, publishedLoginProblem } from '@hsmlab/operator-api'
import { publishedUsersOf } from '../file/footprint.ts'
import type { Scenario } from '../file/scenario.ts'
import { database } from '../load/database.ts'
import { keyStore } from '../load/key-store.ts'
import { ledger } from '../load/ledger.ts'
import { loginGuard } from '../load/login-guard.ts'
import type { LoadTarget } from '../load/target.ts'
import type { RunningInstance } from '../ports/instance.ts'

/** Says why a scenario must not log in with a published password that it needs. `createsStore`: KMS will log in as the admin. */
export const loginProblemOf = async (
  scenario: Scenario,
  instance: RunningInstance,
  { clusters: [cluster] }: InstanceStatus,
  createsStore = false,
): Promise<string | undefined> => {
  const logins = await instance.publishedLogins()
  const checked = E.isRight(logins) ? logins.right.clusters : []
  return [...publishedUsersOf(scenario), ...(createsStore ? ['admin' as const] : [])]
    .map((user) => publishedLoginProblem(checked, cluster?.clusterId ?? '', user, scenario.name))
    .find((problem) => problem !== undefined)
}

/** Whether a login with the published password is known to cost the user no attempt. */
export const hasPublishedPassword = async (instance: RunningInstance, username: string): Promise<boolean> => {
  const [status, checked] = await Promise.all([instance.status(), instance.publishedLogins()])
  if (E.isLeft(status) || E.isLeft(checked)) return false
  const own = checked.right.clusters.find(({ clusterId }) => clusterId === status.right.clusters[0]?.clusterId)
  return own?.logins.some((login) => login.username === username && login.state !== 'changed') === true
}

/** Creates the state that clients and actions share. New passwords are added to `drawn`. */
export const loadTarget = (
  instance: RunningInstance,
  { pin, admin, signal }: Pick<LoadTarget, 'pin' | 'admin'> & Readonly<{ signal?: AbortSignal }>,
  drawn: string[],
  ended: AbortSignal,
): LoadTarget => {
  const makePassword = (): string => {
    const password = `p${randomBytes(12).toString('hex')}`
    drawn.push(password)
    return password
  }
  return {
    pkcs11Socket: instance.pkcs11Socket,
    clientSocket: instance.clientSocket,
    pin,
    admin,
    guardLogin: loginGuard((username) => hasPublishedPassword(instance, username)),
    clientUsers: new Set(),
    keyStore: keyStore(instance),
    database: database(instance, makePassword),
    ledger: ledger(),
    passwords: new Map(),
    unconfirmedPasswords: new Map(),
    makePassword,
    ended,
    interrupted: signal ?? ended,
  }
}
