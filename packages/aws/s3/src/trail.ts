import * as E from 'fp-ts/lib/Either.js'
import type { EndedCall, TrailObject, TrailResource, TrailRules, TrailView } from '@hsmlab/aws-front'
import { bucketArn } from './buckets/find-bucket.ts'
import { MODEL } from './model.ts'
import { placeOf } from './objects/copy-source.ts'
import type { S3 } from './s3.ts'

/** Object-level operations whose path has no object key. */
const ABOUT_OBJECTS = [
  'DeleteObjects',
  'HeadBucket',
  'ListMultipartUploads',
  'ListObjects',
  'ListObjectsV2',
  'ListObjectVersions',
]

const [BUCKET, OBJECT] = ['AWS::S3::Bucket', 'AWS::S3::Object']

type Rule = (view: TrailView, call: EndedCall) => TrailView
type ObjectMembers = Readonly<{ Bucket?: string; Key?: string; Prefix?: string; CopySource?: string }>

/** AWS's records call the bucket `bucketName`. */
const withBucketName = (view: TrailView): TrailView => {
  const { requestParameters } = view
  if (requestParameters === null) return view
  const { bucket, ...members } = requestParameters
  const named: TrailObject = bucket === undefined ? members : { bucketName: bucket, ...members }
  return { ...view, requestParameters: named }
}

/** Adds the call's resources: the object or prefix, its bucket, and for a copy also the source object and bucket. */
const withObjects =
  ({ log }: Pick<S3, 'log'>): Rule =>
  (view, { input }) => {
    const { buckets } = log.state()
    const resourcesOf = ({ Bucket = '', Key, Prefix = '' }: ObjectMembers): ReadonlyArray<TrailResource> => {
      const [ARN, accountId] = [bucketArn(Bucket), buckets.get(Bucket)?.owner]
      if (accountId === undefined) return []
      const object = Key === undefined ? { ARNPrefix: `${ARN}/${Prefix}` } : { ARN: `${ARN}/${Key}` }
      return [
        { type: OBJECT, ...object },
        { accountId, type: BUCKET, ARN },
      ]
    }
    const place: ObjectMembers = input
    const source = place.CopySource === undefined ? undefined : placeOf(place.CopySource)
    const resources = [place, ...(source !== undefined && E.isRight(source) ? [source.right] : [])].flatMap(resourcesOf)
    const region = buckets.get(place.Bucket ?? '')?.region
    const owners = resources.flatMap(({ accountId }) => accountId ?? [])
    return withBucketName({ ...view, resources, owners, ...(region !== undefined && { region }) })
  }

/** Object-level calls are data events, which the bucket owner receives too ("Amazon S3 CloudTrail events"). */
export const s3Trail = (s3: Pick<S3, 'log'>): TrailRules => {
  const operations = Object.entries(MODEL.operations)
  const data = new Set(
    operations.flatMap(([name, { path }]) => (path.includes('{Key+}') || ABOUT_OBJECTS.includes(name) ? [name] : [])),
  )
  const ofData = withObjects(s3)
  return {
    data,
    typeOf: (arn) => (arn.includes('/') ? OBJECT : BUCKET),
    shows: {
      ...Object.fromEntries(operations.map(([name]) => [name, data.has(name) ? ofData : withBucketName])),
      // AWS's records do not name the keys.
      DeleteObjects: (view, call) =>
        ofData({ ...view, requestParameters: { ...view.requestParameters, delete: '' }, responseElements: null }, call),
    },
  }
}
