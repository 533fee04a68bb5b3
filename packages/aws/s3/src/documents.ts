import type { OperationModel, ServiceModel } from '@hsmlab/aws-front'
import type { Operations } from './model.ts'

const KIB = 1024

type Rules = Pick<OperationModel, 'documentSizeMax' | 'refusesUnknown' | 'status'>

/**
 * AWS documents a size limit only for CORS, and item counts for the other documents; these sizes are large enough for those counts.
 * Documents that cause deletions reject unknown elements, because a misspelled filter would be empty and match every object.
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

/** Adds the size limits of XML request bodies, and AWS's actual status codes, to the model. */
export const withDocumentRules = <Model extends Pick<ServiceModel, 'operations'>>(model: Model): Model => {
  const ruled = Object.entries(model.operations).map(([name, operation]) => [
    name,
    { ...operation, ...RULES[name as keyof Operations] },
  ])
  return { ...model, operations: Object.fromEntries(ruled) }
}
