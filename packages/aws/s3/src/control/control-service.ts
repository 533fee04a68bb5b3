import * as E from 'fp-ts/lib/Either.js'
import { type Edge, type Service, service, type Shape, withCauses } from '@hsmlab/aws-front'
import { causedBy } from '@hsmlab/event-store'
import { s3Edge } from '../edge/s3-edge.ts'
import { s3Error } from '../edge/s3-error.ts'
import type { S3 } from '../s3.ts'
import { MODEL, type Operations } from './model.ts'
import { tagRows } from './tag-rows.ts'

const TEXT: Shape = { type: 'string' }

/** Relaxes the model: its pattern does not match a bucket ARN, and an invalid tag has a specific error. */
const SHAPES = { ...MODEL.shapes, S3ResourceArn: { ...TEXT, max: 1011 }, TagKeyString: TEXT, TagValueString: TEXT }

const TAGS_PATH = '/v20180820/tags/'
const ONLY_TAGS = s3Error(
  'NotImplemented',
  'hsmlab has only the tags of buckets in AWS S3 Control: ListTagsForResource, TagResource and UntagResource. To send its calls to AWS instead, set AWS_ENDPOINT_URL_S3_CONTROL, or give its address to aws --endpoint-url.',
)

/** Requests are signed as for S3. The host name starts with the account id, not with a bucket. */
const controlEdge = ({ env }: S3): Edge => ({
  ...s3Edge({ ...env, bucketOf: () => undefined }),
  locate: (head) => head,
  answer: ({ path }) => (path.startsWith(TAGS_PATH) ? undefined : E.left(ONLY_TAGS)),
  explain: (error) => error,
})

/** The bucket tag operations of AWS S3 Control. Version 6 of Terraform's provider reads the tags of every bucket this way. */
export const controlService = (s3: S3): Service => {
  const model = { ...MODEL, shapes: SHAPES, xmlNamespace: 'http://awss3control.amazonaws.com/doc/2018-08-20/' }
  const options = { denied: 'AccessDenied', edge: controlEdge(s3), trail: { typeOf: () => 'AWS::S3::Bucket' } }
  return withCauses((cause) => service<Operations>(model, tagRows(causedBy(s3, cause)), options))
}
