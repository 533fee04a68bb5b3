import { fc, testProp } from '@fast-check/ava'
import { sortedMap } from '@hsmlab/aws-kit'
import { walk } from '../../src/listing/walk.ts'
import { inByteOrder } from '../../src/state/key-order.ts'

const RUNS = { numRuns: 300 }

/** Short keys from a small alphabet share many prefixes. Characters above U+FFFF sort before U+FFEE in UTF-16, and after it in UTF-8. */
const key = fc.array(fc.constantFrom('a', 'b', '/', '//', '..', 'é', '\uffee', '😀'), { minLength: 1, maxLength: 5 })
const keys = fc.array(
  key.map((parts) => parts.join('')),
  { maxLength: 40, size: 'max' },
)
const prefix = fc.constantFrom('', 'a', 'a/', '/', 'é', '😀', 'aa')
const delimiter = fc.constantFrom('', '/', 'b', '//', '😀')

const byBytes = (a: string, b: string): number => Buffer.compare(Buffer.from(a), Buffer.from(b))

/** A simple, slow reference implementation of S3's documented listing. */
const listed = (all: ReadonlyArray<string>, start: string, cut: string): ReadonlyArray<string> => {
  const matching = [...new Set(all)].filter((each) => each.startsWith(start)).sort(byBytes)
  const lines = matching.map((each) => {
    const at = cut === '' ? -1 : each.indexOf(cut, start.length)
    return at < 0 ? `key ${each}` : `prefix ${each.slice(0, at + cut.length)}`
  })
  return [...new Set(lines)]
}

const treeOf = (all: ReadonlyArray<string>) => {
  const tree = sortedMap<string, boolean>()
  for (const each of all) tree.set(inByteOrder(each), true)
  return tree
}

testProp(
  'keys are listed in byte order, and each common prefix is listed once',
  [keys, prefix, delimiter],
  (t, all, start, cut) => {
    const found = [...walk(treeOf(all), { prefix: start, delimiter: cut, after: '' })]
    const lines = found.map((one) => ('key' in one ? `key ${one.key}` : `prefix ${one.commonPrefix}`))
    t.deepEqual(lines, listed(all, start, cut))
  },
  RUNS,
)

testProp(
  'the concatenated pages equal the full list, for any page size',
  [keys, prefix, delimiter, fc.integer({ min: 1, max: 4 })],
  (t, all, start, cut, size) => {
    const tree = treeOf(all)
    const pages: string[] = []
    for (let after = ''; ;) {
      const page = [...walk(tree, { prefix: start, delimiter: cut, after })].slice(0, size)
      if (page.length === 0) break
      pages.push(...page.map((one) => ('key' in one ? `key ${one.key}` : `prefix ${one.commonPrefix}`)))
      const last = page.at(-1)
      after = last === undefined ? '' : 'key' in last ? last.key : last.commonPrefix
    }
    t.deepEqual(pages, listed(all, start, cut))
  },
  RUNS,
)
