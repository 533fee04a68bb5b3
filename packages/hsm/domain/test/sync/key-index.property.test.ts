import { fc, testProp } from '@fast-check/ava'
import { CERTIFICATE_CONSTANTS, type KeyEntry, keyTable, matches, type ObjectAttributes } from '../../src/hsm/index.ts'
import { entriesOfOneHandle, keyEntries } from '../arbitrary/index.ts'

const attributesOf = (entry: KeyEntry): ObjectAttributes | undefined => {
  if ('sealed' in entry) return { ...entry.fixed, ...entry.mutable }
  return 'certificate' in entry ? { ...CERTIFICATE_CONSTANTS, ...entry.certificate } : undefined
}

const SEARCHED = ['CKA_LABEL', 'CKA_ID', 'CKA_CLASS', 'CKA_KEY_TYPE'] as const

testProp(
  'a search by label, id, class or type finds every match without scanning all objects',
  [keyEntries(12), entriesOfOneHandle(3), fc.subarray([...SEARCHED])],
  (t, entries, versions, names) => {
    const table = keyTable([...entries, ...versions])
    const last = versions.slice(-1)
    const held = [...entries.filter(({ handle }) => handle !== last[0]?.handle), ...last]
    const objects = held.flatMap((entry) => {
      const attributes = attributesOf(entry)
      return attributes === undefined ? [] : [{ handle: entry.handle, attributes }]
    })
    t.deepEqual(
      table.candidates({}),
      objects.map(({ handle }) => handle).sort((a, b) => a - b),
    )
    for (const { attributes } of objects) {
      const filter = Object.fromEntries(names.map((name) => [name, attributes[name]])) as ObjectAttributes
      const candidates = table.candidates(filter)
      const wanted = objects.filter((object) => matches(filter, object.attributes)).map(({ handle }) => handle)
      t.true(wanted.every((handle) => candidates.includes(handle)))
      const [name, ...others] = names.filter((each) => filter[each] !== undefined)
      if (name !== undefined && others.length === 0) t.is(candidates.length, wanted.length)
    }
    t.deepEqual(table.candidates({ CKA_LABEL: 'bm9ib2R5' as never }), [])
  },
)
