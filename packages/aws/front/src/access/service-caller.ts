import type { AccountRegion } from '@hsmlab/domain/cluster'
import { refusalOf } from '../iam/refusal-of.ts'
import { type Caller, ownValuesOf } from './access.ts'

/** The resource on whose behalf a service calls. It supplies `aws:SourceArn` and `aws:SourceAccount`. */
export type ServiceErrand = Readonly<{ accountRegion: AccountRegion; sourceArn: string }>

/**
 * A caller that is an AWS service principal, such as `cloudtrail.amazonaws.com`. Only a resource policy can allow it, with `"Principal":
 * {"Service": "cloudtrail.amazonaws.com"}`.
 */
export const serviceCaller = (name: string, { accountRegion, sourceArn }: ServiceErrand): Caller => {
  const identity = { account: '', kind: 'service', name } as const
  const source = { 'aws:SourceArn': sourceArn, 'aws:SourceAccount': accountRegion.account }
  return {
    accountRegion,
    identity,
    isTemporary: false,
    refusalOf: (ask) => {
      const context = () => ({ ...ownValuesOf(ask), ...source })
      return refusalOf({ identity, policies: {} }, accountRegion, { userAgent: name }, { ...ask, context })
    },
  }
}
