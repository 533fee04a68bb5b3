import * as t from 'io-ts'
import { textParam } from '../faults/fault-params.ts'
import { MissedFaults } from '../faults/missed-faults.ts'

const NAME_LENGTH_MAX = 500

export const TEST_NAME_PARAM = textParam(
  'NAME',
  `the name of a test, in 1 to ${NAME_LENGTH_MAX} characters`,
  (value): value is string => typeof value === 'string' && value !== '' && value.length <= NAME_LENGTH_MAX,
)

/** A moment at which a test suite begins something new. */
export const SuiteEvent = t.union([
  t.strict({ type: t.literal('test'), name: t.string }),
  t.strict({ type: t.keyof({ 'before-reset': null, 'after-reset': null }) }),
])
export type SuiteEvent = t.TypeOf<typeof SuiteEvent>

const Nothing = t.strict({})

/** The methods of test kits, and those by which `hsmlab chaos explore` follows a test suite. A reset discards the logs, so the search must read them first. */
export const SUITE_METHODS = {
  /** Names the test that begins, for the follower and for the findings that the next reset records. */
  beginTest: { params: t.strict({ name: TEST_NAME_PARAM.codec }), result: Nothing },
  /** Returns and forgets the faults of users that hit no call: those since the last reset, or those that the named checkpoint saved first. */
  takeMissedFaults: { params: t.exact(t.partial({ name: t.string })), result: MissedFaults },
  /** A number that grows with each request that may change the instance. Background work does not count. */
  requestCount: { params: Nothing, result: t.strict({ count: t.number }) },
  /**
   * Streams the events until the connection closes. The first event, `following`, confirms the start. At each later one the suite waits
   * for `continueSuite`, but no longer than 30 s. A new follower replaces the earlier one.
   */
  followSuite: {
    params: Nothing,
    event: t.union([t.strict({ type: t.literal('following') }), SuiteEvent]),
    result: Nothing,
  },
  continueSuite: { params: Nothing, result: Nothing },
} as const
export type SuiteMethods = typeof SUITE_METHODS
