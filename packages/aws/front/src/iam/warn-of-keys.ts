import { keysWithoutValue, type Policy } from '@hsmlab/policy'
import type { Logger } from '@hsmlab/ports'

/** Warns about condition keys that never have a value in hsmlab, because AWS may evaluate the policy differently. `owner` is an ARN. */
export const warnOfKeys = (logger: Logger, owner: string, policy: Policy): void => {
  const keys = keysWithoutValue(policy)
  if (keys.length === 0) return
  logger.log('warn', 'a policy uses condition keys that never have a value in hsmlab; see docs/appendix/iam.md', {
    policyOf: owner,
    keys: keys.join(', '),
  })
}
