import * as E from 'fp-ts/lib/Either.js'
import { refuse } from '@hsmlab/aws-front'
import { groupOf, takePage } from '@hsmlab/aws-kit'
import { walk } from '../listing/walk.ts'
import { MODEL } from '../model.ts'
import { asksToCreate, settingsCreatedWith } from '../settings/created-with.ts'
import { type Bucket, type S3State, uploadsOf } from '../state/state.ts'
import { canonicalIdOf } from './owner-id.ts'
import { change, decided, type Input, type Rows, type S3, settled } from '../s3.ts'
import { bucketArn, findBucket } from './find-bucket.ts'
import { askAboutBucket } from './ask-about-bucket.ts'
import { isBucketName } from './bucket-name.ts'
import { wholeSeconds } from '../whole-seconds.ts'

const DEFAULT_REGION = 'us-east-1'
const BUCKETS_PAGE = 10_000
/** The Region that the legacy location `EU` means ("CreateBucketConfiguration", Amazon S3 API Reference). */
const EU = 'eu-west-1'

/** The Region of a new bucket. The us-east-1 endpoint creates buckets in any Region, and other endpoints only in their own. */
const regionOf = ({ CreateBucketConfiguration: asked }: Input<'CreateBucket'>, endpoint: string) => {
  const given = asked?.LocationConstraint ?? ''
  const region = given === 'EU' ? EU : given
  if (endpoint !== DEFAULT_REGION) {
    const message = `The ${given === '' ? 'unspecified' : given} location constraint is incompatible for the region specific endpoint this request was sent to.`
    return region === endpoint ? E.right(region) : refuse('IllegalLocationConstraintException', message)
  }
  if (given === '') return E.right(DEFAULT_REGION)
  // The model's enum does not include us-east-1.
  return MODEL.shapes['BucketLocationConstraint']?.enum?.includes(given) === true
    ? E.right(region)
    : refuse('InvalidLocationConstraint', 'The specified location-constraint is not valid', 400, {
        LocationConstraint: given,
      })
}

function* bucketsOf(
  { buckets, bucketsByOwner }: S3State,
  account: string,
  { prefix, after, region }: Readonly<{ prefix: string; after: string; region: string | undefined }>,
): Generator<Bucket> {
  for (const found of walk(groupOf(bucketsByOwner, account), { prefix, delimiter: '', after })) {
    const bucket = 'key' in found ? buckets.get(found.key) : undefined
    if (bucket !== undefined && bucket.region === (region ?? bucket.region)) yield bucket
  }
}

/** The operations on buckets themselves. Those on bucket settings are in `settings/`. */
export const bucketRows = (
  s3: S3,
): Rows<'CreateBucket' | 'DeleteBucket' | 'HeadBucket' | 'ListBuckets' | 'GetBucketLocation'> => ({
  CreateBucket: {
    asks: asksToCreate,
    run: (input, { caller }) => {
      const { Bucket: bucket, ObjectLockEnabledForBucket: hasObjectLock } = input
      if (!isBucketName(bucket)) return refuse('InvalidBucketName', 'The specified bucket is not valid.')
      const region = regionOf(input, caller.accountRegion.region)
      if (E.isLeft(region)) return region
      const settings = settingsCreatedWith(input)
      if (E.isLeft(settings)) return settings
      const owner = caller.identity.account
      return change(s3, ({ buckets }) => {
        const before = buckets.get(bucket)
        const reply = { Location: `/${bucket}`, BucketArn: bucketArn(bucket) }
        if (before === undefined) {
          const lock = hasObjectLock === true ? { hasObjectLock } : {}
          return decided(
            [{ type: 'BucketCreated', bucket, owner, region: region.right, ...lock }, ...settings.right],
            reply,
          )
        }
        if (before.owner !== owner) {
          const message =
            'The requested bucket name is not available. The bucket namespace is shared by all users of the system. Please select a different name and try again.'
          return refuse('BucketAlreadyExists', message, 409)
        }
        // "Except in the us-east-1 Region, you get this error" (CreateBucket, Amazon S3 API Reference).
        return before.region === DEFAULT_REGION && region.right === DEFAULT_REGION
          ? decided([], reply)
          : refuse(
              'BucketAlreadyOwnedByYou',
              'Your previous request to create the named bucket succeeded and you already own it.',
              409,
            )
      })
    },
  },
  DeleteBucket: {
    asks: ({ Bucket }) => askAboutBucket(s3, 'DeleteBucket', Bucket),
    run: (input) =>
      change(s3, (state) => {
        const found = findBucket(state, input)
        if (E.isLeft(found)) return found
        const { name: bucket, objects, settings } = found.right
        const hint = settings.versioning === undefined ? '' : '. You must delete all versions in the bucket.'
        if (objects.size > 0) return refuse('BucketNotEmpty', `The bucket you tried to delete is not empty${hint}`, 409)
        const aborted = uploadsOf(state, found.right).map(
          ({ uploadId }) => ({ type: 'UploadAborted', uploadId }) as const,
        )
        return decided([...aborted, { type: 'BucketDeleted', bucket }], {})
      }),
  },
  HeadBucket: {
    asks: ({ Bucket }) => askAboutBucket(s3, 'ListBucket', Bucket),
    run: (input) => {
      const found = findBucket(s3.log.state(), input)
      const seen = E.map(({ region }: { region: string }) => ({
        BucketRegion: region,
        BucketArn: bucketArn(input.Bucket),
      }))
      return settled(s3, seen(found))
    },
  },
  ListBuckets: {
    asks: () => [{ action: 's3:ListAllMyBuckets', resource: '*' }],
    run: (
      { Prefix = '', BucketRegion, ContinuationToken: after = '', MaxBuckets: most = BUCKETS_PAGE },
      { caller },
    ) => {
      const { account } = caller.identity
      const all = bucketsOf(s3.log.state(), account, { prefix: Prefix, after, region: BucketRegion })
      const { items: listed, last } = takePage(all, most)
      return settled(
        s3,
        E.right({
          Buckets: listed.map(({ name, createdAt, region }) => ({
            Name: name,
            CreationDate: wholeSeconds(createdAt),
            BucketRegion: region,
            BucketArn: bucketArn(name),
          })),
          Owner: { ID: canonicalIdOf(account) },
          ...(Prefix === '' ? {} : { Prefix }),
          ...(last === undefined ? {} : { ContinuationToken: last.name }),
        }),
      )
    },
  },
  GetBucketLocation: {
    asks: ({ Bucket }) => askAboutBucket(s3, 'GetBucketLocation', Bucket),
    run: (input) => {
      const found = findBucket(s3.log.state(), input)
      if (E.isLeft(found)) return settled(s3, found)
      const { region } = found.right
      return settled(s3, E.right(region === DEFAULT_REGION ? {} : { LocationConstraint: region }))
    },
  },
})
