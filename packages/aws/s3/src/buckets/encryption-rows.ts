import * as E from 'fp-ts/lib/Either.js'
import type { ServerSideEncryptionConfiguration, ServerSideEncryptionRule } from '../model.ts'
import { invalidArgument, malformedXml } from '../refusals.ts'
import type { Rows, S3 } from '../s3.ts'
import { changes, reads, removes } from '../settings/setting-row.ts'
import type { Bucket } from '../state/state.ts'

/** New buckets block SSE-C ("Blocking or unblocking SSE-C for a general purpose bucket", Amazon S3 User Guide). */
export const DEFAULT_RULE: ServerSideEncryptionRule = {
  ApplyServerSideEncryptionByDefault: { SSEAlgorithm: 'AES256' },
  BucketKeyEnabled: false,
  BlockedEncryptionTypes: { EncryptionType: ['SSE-C'] },
}

/** The bucket's default encryption, for requests without encryption headers. */
export const encryptionRuleOf = ({ settings }: Bucket): ServerSideEncryptionRule =>
  (settings.encryption as ServerSideEncryptionConfiguration | undefined)?.Rules[0] ?? DEFAULT_RULE

export const encryptionRows = (
  s3: S3,
): Rows<'GetBucketEncryption' | 'PutBucketEncryption' | 'DeleteBucketEncryption'> => ({
  GetBucketEncryption: reads(s3, 'GetBucketEncryption', (bucket) =>
    E.right({ ServerSideEncryptionConfiguration: { Rules: [encryptionRuleOf(bucket)] } }),
  ),
  PutBucketEncryption: changes(s3, 'PutBucketEncryption', 'encryption', (input, bucket) => {
    const [rule, ...others] = input.ServerSideEncryptionConfiguration.Rules
    const before = encryptionRuleOf(bucket)
    const chosen = rule?.ApplyServerSideEncryptionByDefault ?? before.ApplyServerSideEncryptionByDefault
    if (rule === undefined || others.length > 0 || chosen === undefined) {
      return malformedXml
    }
    if (chosen.SSEAlgorithm === 'AES256' && chosen.KMSMasterKeyID !== undefined) {
      return invalidArgument(
        'a KMSMasterKeyID is not applicable if the default sse algorithm is not aws:kms or aws:kms:dsse',
        'ApplyServerSideEncryptionByDefault',
      )
    }
    const merged: ServerSideEncryptionRule = {
      ApplyServerSideEncryptionByDefault: chosen,
      BucketKeyEnabled: rule.BucketKeyEnabled ?? false,
      BlockedEncryptionTypes: rule.BlockedEncryptionTypes ?? before.BlockedEncryptionTypes,
    }
    return E.right({ Rules: [merged] })
  }),
  DeleteBucketEncryption: removes(s3, 'DeleteBucketEncryption', 'encryption'),
})
