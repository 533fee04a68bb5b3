import * as E from 'fp-ts/lib/Either.js'
import { KeyPolicyCodec, partitionOf, readDocument, type ResourcePolicy } from '@hsmlab/policy'
import type { KmsKey } from '../state/state.ts'

/** The "Default key policy", which delegates all decisions to the account's IAM policies. */
export const defaultPolicy = (account: string, region: string): string =>
  JSON.stringify(
    {
      Version: '2012-10-17',
      Id: 'key-default-1',
      Statement: [
        {
          Sid: 'Enable IAM User Permissions',
          Effect: 'Allow',
          Principal: { AWS: `arn:${partitionOf(region)}:iam::${account}:root` },
          Action: 'kms:*',
          Resource: '*',
        },
      ],
    },
    undefined,
    2,
  )

/** Cache of parsed policies. A changed key is a new object, so an entry never becomes stale. */
const policies = new WeakMap<object, ResourcePolicy>()

export const policyOf = (key: Pick<KmsKey, 'policy'>): ResourcePolicy =>
  policies.getOrInsertComputed(key, () => {
    const read = readDocument(KeyPolicyCodec, key.policy)
    // Policies are validated before they are stored. An unparsable policy would allow nothing.
    return E.isRight(read) ? read.right : []
  })
