import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { faultNamesWith } from '@hsmlab/operator-api'
import { count, described, duration, type Field, field, listOf, object, word } from './codecs.ts'

/** Faults of single calls are left to the search, which tries them all. */
export const RANDOM_FAULTS = faultNamesWith('isRandom', true)
export type RandomFault = (typeof RANDOM_FAULTS)[number]

export const EVERY_MILLIS = 3000
export const OVERLAP = 2
export const STEPS_MAX = 5000

const kinds = listOf('faults', word('recoverable fault', RANDOM_FAULTS), RANDOM_FAULTS.length)
const KINDS = 'all, or a list of faults'

const random: Field<'all' | ReadonlyArray<RandomFault>> = field(
  new t.Type<'all' | ReadonlyArray<RandomFault>, unknown>(
    KINDS,
    (value): value is 'all' => value !== undefined,
    (value, context) => {
      if (value === 'all') return E.right('all')
      const list: unknown = typeof value === 'string' ? value.split(',').map((each) => each.trim()) : value
      return Array.isArray(list) && list.length > 0
        ? kinds.validate(list, context)
        : t.failure(value, context, `must be ${KINDS}`)
    },
    (value) => value,
  ),
  { anyOf: [{ type: 'string' }, { ...kinds.schema, minItems: 1 }], description: KINDS },
)

export const randomFaults = object(
  'random',
  {
    random: described(
      'The faults to choose from, until the end or as long as "for" says. Those that the instance does not support are left out. "all" kills or restarts the client proxy at least once, if it can.',
      random,
    ),
  },
  {
    every: described(
      `The mean time between two faults. A fault lasts from a third of this to twice as long. Default: ${EVERY_MILLIS / 1000}s.`,
      duration,
    ),
    overlap: described(
      `How many faults may be active at once. A zone or a service has one at a time. Default: ${OVERLAP}.`,
      count(1, 10),
    ),
  },
)
export type RandomFaults = t.TypeOf<typeof randomFaults>
