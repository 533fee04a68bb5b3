import { type AwsError, awsError, explained, type SessionFacts } from '@hsmlab/aws-front'
import { utf8Bytes } from '@hsmlab/base'
import type { AssumeRoleRequest } from './model.ts'

type Tags = NonNullable<SessionFacts['tags']>
type RequestMembers = Pick<AssumeRoleRequest, 'Policy' | 'PolicyArns'>

const TOKEN_BYTES_MAX = 4096
/**
 * AWS does not document its token format. In the AWS Emulator Evaluation Suite, 50 tags of 19,000 bytes give a token of 26,092 bytes. These
 * two overheads are estimates that give this size in base64.
 */
const TOKEN_OVERHEAD_BYTES = 269
const TAG_OVERHEAD_BYTES = 6
/** The length that `PackedPolicySize` reports as 100 %. */
const PACKED_BYTES_MAX = 6000

const bytesOf = (texts: ReadonlyArray<string>): number => utf8Bytes(texts.join('')).length
const textsOf = (tags: Tags): ReadonlyArray<string> => tags.flatMap(({ key, value }) => [key, value])

/** The error for session tags that would not fit into a token of AWS. */
export const tokenSizeRefusal = (tags: Tags): AwsError | undefined => {
  const bytes = TOKEN_OVERHEAD_BYTES + tags.length * TAG_OVERHEAD_BYTES + bytesOf(textsOf(tags))
  const size = Math.ceil((bytes * 4) / 3)
  if (size <= TOKEN_BYTES_MAX) return undefined
  return explained(
    awsError(
      'PackedPolicyTooLarge',
      `Serialized token too large for session. Token size of ${size} bytes exceeds the maximum allowed limit of ${TOKEN_BYTES_MAX} bytes.`,
    ),
    'The session tags are too large. Inherited tags count too.',
    'Pass fewer or shorter tags.',
  )
}

/** `PackedPolicySize`: the session's policies and tags as a percentage of the limit. Returns `undefined` if it has none. */
export const packedSizeOf = (
  { Policy = '', PolicyArns = [] }: RequestMembers,
  { tags = [] }: SessionFacts,
): number | undefined => {
  const bytes = bytesOf([Policy, ...PolicyArns.map(({ arn = '' }) => arn), ...textsOf(tags)])
  return bytes === 0 ? undefined : Math.ceil((bytes * 100) / PACKED_BYTES_MAX)
}
