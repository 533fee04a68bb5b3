import * as E from 'fp-ts/lib/Either.js'
import { refuse } from '@hsmlab/aws-front'
import type { Rows, S3 } from '../s3.ts'
import { blockSetIn, publicAccessBlockOf, wholeBlock } from './public-access-block.ts'
import { changes, reads } from './setting-row.ts'

export const publicAccessRows = (
  s3: S3,
): Rows<'GetPublicAccessBlock' | 'PutPublicAccessBlock' | 'DeletePublicAccessBlock'> => ({
  GetPublicAccessBlock: reads(s3, 'GetPublicAccessBlock', (bucket) =>
    blockSetIn(bucket) === null
      ? refuse('NoSuchPublicAccessBlockConfiguration', 'The public access block configuration was not found', 404)
      : E.right({ PublicAccessBlockConfiguration: publicAccessBlockOf(bucket) }),
  ),
  PutPublicAccessBlock: changes(
    s3,
    'PutPublicAccessBlock',
    'publicAccessBlock',
    ({ PublicAccessBlockConfiguration: asked }) => E.right(wholeBlock(asked, false)),
  ),
  DeletePublicAccessBlock: changes(s3, 'DeletePublicAccessBlock', 'publicAccessBlock', () => E.right(null)),
})
