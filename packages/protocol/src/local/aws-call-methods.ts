import * as t from 'io-ts'
import { struct } from '@hsmlab/event-sourcing'

/** The `userAgent` of the calls that hsmlab sends to its own AWS endpoint. */
export const OWN_USER_AGENT = 'hsmlab'

/**
 * The records of AWS calls as CloudTrail has them, lines of JSON, the newest first. `before` asks for the page after the one that
 * gave it.
 */
export const AWS_CALL_METHODS = {
  awsCalls: {
    params: t.exact(t.partial({ before: t.number })),
    result: struct({ calls: t.readonlyArray(t.string) }, { before: t.number }),
  },
} as const
export type AwsCallMethods = typeof AWS_CALL_METHODS
