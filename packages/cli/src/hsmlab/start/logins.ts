import { READY_MADE } from '@hsmlab/instance/facts'
import type { ClusterStatus, LoginState } from '@hsmlab/operator-api'
import type { StartSummary } from '../start-text.ts'

const { admin, cryptoUser } = READY_MADE

/** The current login state of a ready-made user, or `undefined` if it is unknown. */
export const loginOn = (
  { logins }: Pick<StartSummary, 'logins'>,
  clusterId: string | undefined,
  username: string,
): LoginState | undefined =>
  logins.find((of) => of.clusterId === clusterId)?.logins.find((login) => login.username === username)?.state

type Credentials = Readonly<{ username: string; password: string }>

const loginText = ({ username, password }: Credentials, state: LoginState, pin: string): string => {
  switch (state) {
    case 'holds':
      return `${username} / ${password}${pin}`
    case 'changed':
      return `${username} / (a password of your own)`
    case 'locked':
      return `${username} / ${password}, but locked after failed logins: an admin gives a new password`
    case 'second-factor':
      return `${username} / ${password}, and a signed token`
    case 'missing':
      return `(${username} was deleted)`
  }
}

/** Table rows with the ready-made users of a cluster and their current credentials. */
export const loginRows = (
  started: StartSummary,
  { clusterId }: ClusterStatus,
  isBrief: boolean,
): ReadonlyArray<ReadonlyArray<string>> => {
  const row = (title: string, known: Credentials, pin = ''): ReadonlyArray<ReadonlyArray<string>> => {
    const state = loginOn(started, clusterId, known.username)
    if (state === undefined || (state === 'missing' && clusterId !== started.readyMade)) return []
    return [[title, loginText(known, state, pin)]]
  }
  // The brief table has no row for PKCS#11 that would explain the PIN.
  const label = isBrief ? 'PKCS#11 PIN' : 'PIN'
  return [
    ...row('Admin', admin),
    ...row('Crypto user', cryptoUser, `   ${label} ${cryptoUser.username}:${cryptoUser.password}`),
  ]
}
