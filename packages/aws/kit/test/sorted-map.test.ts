import test from 'ava'
import { sortedMap } from '../src/sorted-map.ts'

test('keys are iterated in order from any starting key, regardless of insertion order', (t) => {
  const map = sortedMap<string, number>([
    ['b', 1],
    ['a', 2],
    ['c', 3],
    ['B', 4],
  ])
  t.deepEqual([...map.keys()], ['B', 'a', 'b', 'c'])
  t.deepEqual([...map.keys('aa')], ['b', 'c'])
})
