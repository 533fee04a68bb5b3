import type { OperationModel, ServiceModel } from '@hsmlab/aws-front'
import type { Operations } from './model.ts'

const KIB = 1024

type Rules = Pick<OperationModel, 'documentSizeMax' | 'refusesUnknown' | 'status'>

/**
 * AWS states a size for CORS alone, and counts for the others; these sizes have room for those counts. Where a document says what is
 * to be deleted, a misspelled element must not be ignored: an empty filter matches every object.
 */
const RULES: Readonly<Partial<Record<keyof Operations, Rules>>> = {
  // 10,000 parts, each with its checksum.
  CompleteMultipartUpload: { documentSizeMax: 4096 * KIB },
  // 1,000 keys of 1,024 bytes, each with its version and conditions.
  DeleteObjects: { documentSizeMax: 2048 * KIB, refusesUnknown: true },
  // "PutBucketCors", Amazon S3 API Reference.
  PutBucketCors: { documentSizeMax: 64 * KIB },
  // 1,000 rules.
  PutBucketLifecycleConfiguration: { documentSizeMax: 1024 * KIB, refusesUnknown: true },
  // The model says 200.
  PutBucketPolicy: { status: 204 },
  PutBucketTagging: { status: 204 },
}

/** The model with the limits of the XML documents that requests bring, and with AWS's statuses. */
export const withDocumentRules = <Model extends Pick<ServiceModel, 'operations'>>(model: Model): Model => {
  const ruled = Object.entries(model.operations).map(([name, operation]) => [
    name,
    { ...operation, ...RULES[name as keyof Operations] },
  ])
  return { ...model, operations: Object.fromEntries(ruled) }
}
