import { fc, testProp } from '@fast-check/ava'
import {
  newestOf,
  type Version,
  versionIn,
  type Versions,
  versionsAfter,
  versionsOf,
  withNewest,
  withoutVersion,
} from '../../src/state/versions.ts'

const steps = fc.array(fc.tuple(fc.boolean(), fc.constantFrom('a', 'b', 'c', 'null')), { maxLength: 30, size: 'max' })

testProp(
  'a version history behaves like a list with the newest version first',
  [steps],
  (t, all) => {
    let versions: Versions | undefined
    let list: ReadonlyArray<Version> = []
    for (const [at, [isPut, id]] of all.entries()) {
      const version: Version = { at, isMarker: true, ...(id !== 'null' && { versionId: id }) }
      const others = list.filter(({ versionId = 'null' }) => versionId !== id)
      list = isPut ? [version, ...others] : others
      versions = isPut ? withNewest(versions, version) : withoutVersion(versions, id)
    }
    t.deepEqual(versionsOf(versions), list)
    t.is(newestOf(versions), list[0])
    for (const [place, version] of list.entries()) {
      t.is(versionIn(versions, version.versionId), version)
      t.deepEqual(versions && [...versionsAfter(versions, version.versionId ?? 'null')], list.slice(place + 1))
    }
  },
  { numRuns: 200 },
)
