import { type CallService, requestId } from '@hsmlab/aws-front'
import type { CallAws } from '@hsmlab/aws-kms'
import type { HasRandom } from '@hsmlab/ports'

/**
 * The role under which KMS uses EC2 and CloudHSM in the customer's account ("Authorizing AWS KMS to manage AWS CloudHSM and Amazon EC2
 * resources").
 */
const SERVICE_ROLE = 'AWSServiceRoleForKeyManagementServiceCustomKeyStores'

const KMS_STORES = 'cks.kms.amazonaws.com'

/** How KMS calls other services for a key store. */
export const kmsCaller =
  ({ random }: HasRandom, callService: CallService): CallAws =>
  ({ account, region }, serviceId, operation, input) => {
    const identity = { account, kind: 'role', name: SERVICE_ROLE, sessionName: 'KeyManagementService' } as const
    const caller = { accountRegion: { account, region }, identity, isTemporary: true, refusalOf: () => undefined }
    return callService(serviceId, operation, input, { caller, requestId: requestId(random), via: KMS_STORES })
  }
