import * as t from 'io-ts'
import { struct } from '@hsmlab/base'

/** The `userAgent` of the calls that hsmlab sends to its own AWS endpoint. */
export const OWN_USER_AGENT = 'hsmlab'

/** Lists the CloudTrail records of AWS calls as JSON lines, newest first. Pass a page's `before` to get the next page. */
export const AWS_CALL_METHODS = {
  awsCalls: {
    params: t.exact(t.partial({ before: t.number })),
    result: struct({ calls: t.readonlyArray(t.string) }, { before: t.number }),
  },
} as const
export type AwsCallMethods = typeof AWS_CALL_METHODS
