import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { isObject } from '@hsmlab/base'
import { yamlNumber } from '@hsmlab/user-files/yaml'
import {
  at,
  count,
  described,
  duration,
  type Field,
  field,
  listOf,
  name,
  object,
  schemasOf,
  share,
  text,
  username,
  word,
} from './codecs.ts'
import { RESOURCE_KINDS, type ResourceKind } from './resources.ts'

const window = { from: duration, to: duration }
const of = { of: name }

const ON_HSMS = 'all, none, or on how many HSMs at least'
const onHsms = field(
  new t.Type<'all' | 'none' | number, unknown>(
    ON_HSMS,
    (value): value is 'all' | 'none' | number => value !== undefined,
    (value, context) =>
      value === 'all' || value === 'none'
        ? t.success(value)
        : Number.isSafeInteger(yamlNumber(value)) && Number(value) > 0
          ? t.success(Number(value))
          : t.failure(value, context, `must be ${ON_HSMS}`),
    (value) => value,
  ),
  { anyOf: [{ enum: ['all', 'none'] }, { type: 'integer', minimum: 1 }], description: ON_HSMS },
)

const fixed = <Word extends string>(only: Word) => word(only, [only])

const limit = count(0, 1_000_000)
const limits = Object.fromEntries(RESOURCE_KINDS.map((kind) => [kind, limit])) as Record<ResourceKind, typeof limit>

/** The assertions by name. Without `of` they apply to all clients. `from` and `to` count from the start of the load. */
export const ASSERTIONS = {
  successRate: described(
    'At least this share of the calls returned the correct result.',
    object('successRate', { atLeast: share }, { ...of, ...window }),
  ),
  longestPause: described(
    'No client waited longer than this for a successful call, also during "pause-load" and "restart".',
    object('longestPause', { atMost: duration }, { ...of, ...window }),
  ),
  slowestCall: described(
    'No call took longer than this.',
    object('slowestCall', { atMost: duration }, { ...of, ...window }),
  ),
  p99: described(
    "99 % of each client's calls took at most this long. A call of the backlog has waited until the end.",
    object('p99', { atMost: duration }, { ...of, ...window }),
  ),
  errors: described(
    'Calls failed "only" with these codes, and got them "atLeast" this many times, counting retried attempts.',
    object('errors', {}, { ...of, ...window, only: listOf('codes', text, 50), atLeast: count(1, 1_000_000) }),
  ),
  key: described(
    'The key is "on" all HSMs, on none, or on at least this many.',
    object('key', { key: name, on: onHsms }, {}),
  ),
  user: described(
    'The user "is" everywhere, inconsistent or nowhere.',
    object('user', { user: username, is: word('state', ['everywhere', 'inconsistent', 'nowhere']) }, {}),
  ),
  hsms: described('This many HSMs are ACTIVE and responding at the end.', object('hsms', { active: count(0, 28) }, {})),
  leaves: described('The instance has at most this many resources at the end.', object('leaves', {}, limits)),
  audit: described(
    'The logs of the HSMs are complete, and "hsmlab audit verify" finds no new damage. Other logs may have gaps.',
    fixed('complete'),
  ),
  replay: described('"hsmlab replay --verify" finds no difference.', fixed('verifies')),
  converges: described(
    'All HSMs agree within this time after the load has ended and the faults are healed.',
    object('converges', { within: duration }, {}),
  ),
  recovers: described(
    'Within this time after the last heal, one more call of each thread succeeds, and "hsmlab status" finds no outage.',
    object('recovers', { within: duration }, {}),
  ),
  alarmFires: described(
    'The alarm with this name or ARN enters ALARM "within" this time after the step "after", by default the first fault. It leaves ALARM within "clearsWithin" after the step "healedBy", by default the end of that fault.',
    object('alarmFires', { name: text, within: duration }, { after: name, clearsWithin: duration, healedBy: name }),
  ),
  alarmQuiet: described(
    'The alarm, by default every alarm, fires only as "alarmFires" expects. Each cause lasts at least as long as "for", by default all evaluation periods.',
    object('alarmQuiet', {}, { name: text, for: duration }),
  ),
} as const
export type AssertionName = keyof typeof ASSERTIONS
export type Assertion = {
  [N in AssertionName]: Readonly<{ _tag: N; params: t.TypeOf<(typeof ASSERTIONS)[N]> }>
}[AssertionName]

export type ParamsOf<N extends AssertionName> = t.TypeOf<(typeof ASSERTIONS)[N]>

const OF_CALLS = ['successRate', 'longestPause', 'slowestCall', 'p99', 'errors'] as const

/** Whether an assertion is about single calls. Its limits and return codes then do not apply to a whole program. */
export const isAboutCalls = (
  each: Assertion,
): each is Extract<Assertion, Readonly<{ _tag: (typeof OF_CALLS)[number] }>> =>
  OF_CALLS.some((tag) => tag === each._tag)

const NAMES = Object.keys(ASSERTIONS) as ReadonlyArray<AssertionName>

const codec = new t.Type<Assertion, unknown>(
  'assertion',
  (value): value is Assertion => isObject(value),
  (value, context) => {
    const [key, ...others] = isObject(value) ? Object.keys(value) : []
    if (!isObject(value) || key === undefined || others.length > 0) {
      return t.failure(value, context, `an assertion has one key: ${NAMES.join(', ')}`)
    }
    const own = value[key]
    const here = at(context, key, own)
    const known = word('assertion', NAMES).validate(key, here)
    if (E.isLeft(known)) return known
    const read: t.Validation<unknown> = ASSERTIONS[known.right].validate(own, here)
    return E.isLeft(read) ? read : t.success({ _tag: known.right, params: read.right } as Assertion)
  },
  (value) => value,
)

/** An object with one key: the name of the assertion. */
export const assertion: Field<Assertion> = field(codec, {
  type: 'object',
  properties: schemasOf(ASSERTIONS),
  additionalProperties: false,
  minProperties: 1,
  maxProperties: 1,
})
