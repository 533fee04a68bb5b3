// Prints what the JavaScript SDK gets with the settings of the environment alone.
import { CloudHSMV2 } from '@aws-sdk/client-cloudhsm-v2'
import { KMS } from '@aws-sdk/client-kms'
import { S3 } from '@aws-sdk/client-s3'

const { KeyMetadata } = await new KMS().describeKey({ KeyId: 'alias/hsmlab' })
const { Clusters } = await new CloudHSMV2().describeClusters()
const { Buckets } = await new S3().listBuckets()
process.stdout.write(`${KeyMetadata.Origin} ${KeyMetadata.AWSAccountId} ${Clusters.length} ${Buckets.length}\n`)
