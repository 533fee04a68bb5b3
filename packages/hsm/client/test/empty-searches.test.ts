import test from 'ava'
import type { KeyFilter, KeyView } from '@hsmlab/protocol'
import { emptySearches } from '../src/calls/empty-searches.ts'
import type { UseCounter } from '../src/use-counter.ts'
import { refuse } from './scripted/scripted-api.ts'
import { scriptedCluster } from './scripted/scripted-cluster.ts'
import { BYTES, keyView, script } from './scripted/scripts.ts'
import { makeKey } from './scripted/with-key.ts'

const BOB = { clusterId: 'cluster', program: 'app', user: 'bob' }
const key = (more: object = {}) =>
  ({ attributes: { CKA_LABEL: 'AQID', CKA_CLASS: 'CKO_PRIVATE_KEY', ...more } }) as KeyFilter

test('a search is forgotten only when its program finds the key, or its user creates it', (t) => {
  for (const [searcher, found, how, left] of [
    [BOB, key(), 'found', 0],
    [{ ...BOB, program: 'tool' }, key(), 'created', 0],
    [{ ...BOB, program: 'tool' }, key(), 'found', 1],
    [{ ...BOB, user: 'carol' }, key(), 'created', 1],
    [BOB, key({ CKA_CLASS: 'CKO_PUBLIC_KEY' }), 'found', 1],
  ] as const) {
    const { add, resolve, all } = emptySearches(() => 0)
    add(BOB, key())
    resolve(searcher, found, how)
    t.is(all().length, left)
  }
})

test('the list is bounded, and has no listings and no values that may be secret', (t) => {
  const { add, all } = emptySearches(() => 0)
  add(BOB, {})
  t.deepEqual(all(), [])
  for (let i = 0; i < 200; i++) add(BOB, key({ CKA_LABEL: String(i), CKA_VALUE: 'c2VjcmV0' }))
  t.is(all().length, 100)
  t.false(JSON.stringify(all()).includes('c2VjcmV0'))
})

test('an application reports its empty searches until it finds or creates the key, but no failed search', async (t) => {
  const nothing = () => () => undefined
  const uses: UseCounter = { of: nothing, missesOf: nothing, record: () => undefined, disclose: async () => undefined }
  const { hsms, loggedIn, settled, tracker } = scriptedCluster({ hsms: 2, tracksCalls: true, uses })
  const application = await loggedIn()
  const reported = () => tracker.callTracker.emptySearches?.all().map(({ user }) => user)
  const named = { CKA_LABEL: BYTES, CKA_CLASS: 'CKO_PRIVATE_KEY' } as const
  const found = keyView(7, { ...named, CKA_TOKEN: true })
  const search = async (attributes: KeyFilter['attributes'], keys: ReadonlyArray<KeyView> | 'fails') => {
    script(hsms, 'findKeys', () =>
      keys === 'fails'
        ? refuse('CKR_FUNCTION_FAILED')
        : { reply: { handles: keys.map(({ handle }) => handle), keys, more: false } },
    )
    await settled(application.findKeysIn({ ...(attributes && { attributes }) }, {}))
    return reported()
  }
  t.deepEqual([await search(named, 'fails'), await search(named, [])], [[], ['user1']])
  t.deepEqual([await search(undefined, [found]), await search(named, [found])], [['user1'], []])
  t.deepEqual(await search({ ...named, CKA_CLASS: 'CKO_PUBLIC_KEY' }, []), [], 'a relative of the found key')
  t.deepEqual(await search(named, []), ['user1'])
  script(hsms, 'generateKey', () => ({ reply: { key: keyView(8, { ...named, CKA_TOKEN: false }) } }))
  await settled(makeKey(application, false, 1))
  t.deepEqual(reported(), [])
})
