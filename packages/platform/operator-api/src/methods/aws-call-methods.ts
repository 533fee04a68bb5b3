import * as t from 'io-ts'
import { struct } from '@hsmlab/base'

/** The `userAgent` of the calls that hsmlab sends to its own AWS endpoint. */
export const OWN_USER_AGENT = 'hsmlab'

/** A call must have each word in its text, or use one of the KMS keys that the word stands for. `toMicros` is in the Region's time. */
const AwsCallFilter = struct(
  { words: t.readonlyArray(t.strict({ word: t.string, keyArns: t.readonlyArray(t.string) })) },
  { withOwn: t.boolean, isRefused: t.boolean, toMicros: t.number },
)
export type AwsCallFilter = t.TypeOf<typeof AwsCallFilter>

/**
 * Lists the CloudTrail records of AWS calls as JSON lines, newest first. Pass a page's `before` to get the next older page, which may be
 * empty. Pass the first page's `end` as `after` to get only later calls.
 */
export const AWS_CALL_METHODS = {
  awsCalls: {
    params: t.exact(t.partial({ before: t.number, after: t.number, filter: AwsCallFilter })),
    result: struct({ calls: t.readonlyArray(t.string), end: t.number }, { before: t.number }),
  },
} as const
export type AwsCallMethods = typeof AWS_CALL_METHODS
