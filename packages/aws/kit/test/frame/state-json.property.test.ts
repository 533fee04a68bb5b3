import { fc, testProp } from '@fast-check/ava'
import test from 'ava'
import { reviveState, stringifyState } from '../../src/frame/state-json.ts'
import { isSortedMap, sortedMap } from '../../src/sorted-map.ts'

const name = fc.oneof(fc.string(), fc.constantFrom('__proto__', 'constructor', '0'))
const { value } = fc.letrec((tie) => {
  const entries = fc.array(fc.tuple(name, tie('value')), { maxLength: 4 })
  return {
    value: fc.oneof(
      { maxDepth: 4 },
      fc.oneof(fc.string({ unit: 'binary' }), fc.nat(4), fc.boolean(), fc.constant(null)),
      fc.array(tie('value'), { maxLength: 4 }),
      fc.array(name).map((items) => new Set(items)),
      entries.map((all) => Object.fromEntries(all)),
      entries.map((all) => new Map(all)),
      entries.map((all) => sortedMap(all)),
    ),
  }
})

/** Converts a value to nested lists of types and contents, for comparison. */
const described = (one: unknown): unknown => {
  if (typeof one !== 'object' || one === null) return one
  if (isSortedMap(one)) return ['sorted', one.toArray().map(described)]
  if (one instanceof Map || one instanceof Set || Array.isArray(one))
    return [one.constructor.name, [...one].map(described)]
  return ['object', Object.entries(one).map(described)]
}

testProp(
  'a state survives a round trip through its snapshot',
  [value],
  (t, state) => {
    t.deepEqual(described(reviveState(JSON.parse(stringifyState(state)))), described(state))
  },
  { numRuns: 300 },
)

test('a value that would not survive a round trip is refused', (t) => {
  for (const unfit of [new Uint8Array(1), new Date(0), Infinity]) t.throws(() => stringifyState({ unfit }))
})
