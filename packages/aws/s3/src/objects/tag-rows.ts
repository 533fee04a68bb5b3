import * as E from 'fp-ts/lib/Either.js'
import type { AwsError, Outcome } from '@hsmlab/aws-front'
import { fromAwsTags, toAwsTags } from '@hsmlab/aws-kit'
import { type Input, type Rows, type S3, settled } from '../s3.ts'
import { changeVersion, locateVersion } from './change-version.ts'
import { IS_MARKER } from './find-version.ts'
import { askAboutObject, type ObjectReference, requestTagValues } from './object-asks.ts'
import { checkedTags, type Tags } from './tag-rules.ts'

const tagsIn = ({ Tagging }: Input<'PutObjectTagging'>): Tags => fromAwsTags(Tagging.TagSet)

/** For tags, the newest version counts even if it is a delete marker. */
const ofMarker = E.mapLeft((error: AwsError): AwsError =>
  error.headers?.['x-amz-delete-marker'] === undefined ? error : { ...IS_MARKER, headers: error.headers },
)

const setTags = async (s3: S3, requested: ObjectReference, tags: Outcome<Tags>) =>
  ofMarker(
    await changeVersion(s3, requested, (place) =>
      E.map((all: Tags) => ({ type: 'ObjectTagged' as const, ...place, tags: all }))(tags),
    ),
  )

export const tagRows = (s3: S3): Rows<'GetObjectTagging' | 'PutObjectTagging' | 'DeleteObjectTagging'> => ({
  GetObjectTagging: {
    asks: (input) => askAboutObject(s3, 'GetObjectTagging', input),
    run: (input) => {
      const located = ofMarker(locateVersion(s3.log.state(), input))
      if (E.isLeft(located)) return settled(s3, located)
      const { version, idMember } = located.right
      return settled(s3, E.right({ ...idMember, TagSet: toAwsTags(version.tags ?? []) }))
    },
  },
  PutObjectTagging: {
    asks: (input) => askAboutObject(s3, 'PutObjectTagging', input, requestTagValues(tagsIn(input))),
    run: (input) => setTags(s3, input, checkedTags(tagsIn(input))),
  },
  DeleteObjectTagging: {
    asks: (input) => askAboutObject(s3, 'DeleteObjectTagging', input),
    run: (input) => setTags(s3, input, E.right([])),
  },
})
