import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { memoryHistory, samplesOf } from '../src/index.ts'
import { runQueries } from '../src/math/queries.ts'
import { OWNER } from './world.ts'

/** The series of the examples in "Metric math syntax and functions" (Amazon CloudWatch User Guide). `-` is missing. */
const SERIES = { a: '30 20 0 0 -', b: '20 - 20 - -', m1: '1 1 0 0 -', m2: '30 - 0 0 30', m3: '0 0 20 - 20' }

const history = memoryHistory()
for (const [name, values] of Object.entries(SERIES)) {
  for (const [place, value] of values.split(' ').entries()) {
    const id = { ...OWNER, namespace: 'Shop', name, dimensions: [], unit: 'None' }
    if (value !== '-') history.add(id, place * 60, samplesOf([[Number(value), 1]]))
  }
}
const METRICS = Object.keys(SERIES).map((Id) => ({
  Id,
  ReturnData: false,
  MetricStat: { Metric: { Namespace: 'Shop', MetricName: Id }, Period: 60, Stat: 'Sum' },
}))

const resultOf = (Expression: string, to = 300): string => {
  const results = runQueries(history, OWNER, [...METRICS, { Id: 'e', Expression }], { from: 0, to })
  if (E.isLeft(results)) return results.left
  return results.right
    .map(({ points }) => [0, 60, 120, 180, 240].map((at) => points.get(at) ?? '-').join(' '))
    .join(', ')
}

for (const [expression, expected] of [
  ['(a < b)', '0 0 1 0 -'],
  ['(a >= 30)', '1 0 0 0 -'],
  ['(a > 15 AND b > 15)', '1 0 0 0 -'],
  ['IF(m1, m2, m3)', '30 0 20 - -'],
  ['IF(m1, 5, m3)', '5 5 20 - -'],
  ['IF(m1, m2, 5)', '30 0 5 5 -'],
  ['a + b', '50 20 20 0 -'],
  ['a / b', '1.5 - 0 - -'],
  ['1 + 2 * a - -2 ^ 2', '65 45 5 5 -'],
  ['SUM([a, b])', '50 20 20 0 -'],
  ['AVG([a, b])', '25 10 10 0 -'],
  ['MAX(METRICS("m")) - MIN(METRICS("m"))', '30 1 20 0 10'],
  ['a - MAX(a)', '0 -10 -30 -30 -'],
  ['FILL(b, 7)', '20 7 20 7 7'],
  ['FILL(m3, REPEAT)', '0 0 20 20 20'],
  ['FILL(m2, LINEAR)', '30 15 0 0 30'],
  ['DIFF(a)', '- -10 -20 0 -'],
  ['RATE(m2) * PERIOD(m2)', '- - -15 0 30'],
  ['[a, b] / 10', '3 2 0 0 -, 2 - 2 - -'],
  ['TIME_SERIES(SUM(a))', '50 50 50 50 50'],
] as const) {
  test(`${expression} gives ${expected}`, (t) => t.is(resultOf(expression), expected))
}

test('an invalid expression is rejected with the reason', (t) => {
  t.regex(resultOf('a +'), /^Error in expression 'e': it ends too early/)
  t.regex(resultOf('a b'), /b is not expected/)
  t.regex(resultOf('a + c'), /no query with the Id c/)
  t.regex(resultOf('e + 1'), /e refers to itself/)
  t.regex(resultOf('SUM(a)'), /must be a time series/)
  t.regex(resultOf('sum([a])'), /does not have the function sum\. It has ABS/)
  t.regex(resultOf('constructor(a)'), /does not have the function/)
  t.regex(resultOf(`${'('.repeat(900)}a${')'.repeat(900)}`), /nested too deeply/)
  t.regex(resultOf('FILL(a, 0)', 1e10), /more than 3000000 data points/)
  t.is(resultOf(Array.from({ length: 1000 }, () => 'a').join('+')), '30000 20000 0 0 -')
})
