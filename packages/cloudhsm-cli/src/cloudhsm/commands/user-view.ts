import type * as t from 'io-ts'
import type { LocalUser } from '@hsmlab/operator-api'

/** CloudHSM has only this MFA strategy. */
const strategies = (has: boolean | 'inconsistent') =>
  has === false ? [] : [{ strategy: 'token-sign', status: has === true ? 'enabled' : has }]

/** A user as CloudHSM CLI prints it. */
export const userView = ({ username, role, locked, mfa, quorum, coverage }: t.TypeOf<typeof LocalUser>) => ({
  username,
  role,
  locked,
  mfa: strategies(mfa),
  quorum: strategies(quorum),
  'cluster-coverage': coverage,
})
