import type { AccountRegion } from '@hsmlab/domain/cluster'
import { refusalOf } from '../iam/refusal-of.ts'
import type { Caller } from './access.ts'

/**
 * A role that only AWS can assume in a customer's account, such as `aws:ec2-infrastructure` with a session per instance. It has no identity
 * policies, so only grants and resource policies can allow it.
 */
export const serviceRoleCaller = (accountRegion: AccountRegion, name: string, sessionName: string): Caller => {
  const identity = { account: accountRegion.account, kind: 'role', name, sessionName } as const
  const occasion = { userAgent: 'AWS Internal' }
  return {
    accountRegion,
    identity,
    isTemporary: true,
    refusalOf: (ask) =>
      refusalOf({ identity, policies: { identity: [] }, isTemporary: true }, accountRegion, occasion, ask),
  }
}
